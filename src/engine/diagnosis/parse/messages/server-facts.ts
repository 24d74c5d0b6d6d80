const NUMBER_FIELDS = [
  'uptime_in_seconds',
  'connected_clients',
  'blocked_clients',
  'maxclients',
  'rejected_connections',
  'used_memory',
  'maxmemory',
  'mem_not_counted_for_evict',
  'evicted_keys',
  'errorstat_OOM',
  'errorstat_MISCONF',
  'errorstat_NOREPLICAS',
  'errorstat_READONLY',
  'min_slaves_good_slaves',
  'loading',
  'aof_enabled',
  'cluster_enabled',
  // A summary of CLIENT LIST. These are not INFO fields, but shared copies write them the same way.
  'listed_clients',
  'listed_waiting_workers',
  'listed_longest_wait_seconds',
  // 1 if the paste has two different values for a field.
  'conflicting_values',
] as const;

const ENUM_FIELDS = {
  maxmemory_policy: [
    'noeviction',
    'allkeys-lru',
    'allkeys-lfu',
    'allkeys-lrm',
    'allkeys-random',
    'volatile-lru',
    'volatile-lfu',
    'volatile-lrm',
    'volatile-random',
    'volatile-ttl',
  ],
  redis_mode: ['standalone', 'cluster', 'sentinel'],
  role: ['master', 'slave', 'replica'],
  master_link_status: ['up', 'down'],
  rdb_last_bgsave_status: ['ok', 'err'],
  aof_last_write_status: ['ok', 'err'],
  /** Marks INFO output, which may have none of the other fields. */
  info_output: ['yes'],
} as const;

/** Allow-listed numbers and enums, named as in INFO. Sizes are in bytes. */
export type ServerFacts = { [Name in (typeof NUMBER_FIELDS)[number]]?: number } & {
  -readonly [Name in keyof typeof ENUM_FIELDS]?: (typeof ENUM_FIELDS)[Name][number];
} & { redis_version?: string };

const ALIASES: Readonly<Record<string, keyof ServerFacts>> = {
  'maxmemory-policy': 'maxmemory_policy',
  appendonly: 'aof_enabled',
  server_mode: 'redis_mode',
  used_memory_human: 'used_memory',
  maxmemory_human: 'maxmemory',
};

const FIELDS = ['redis_version', ...NUMBER_FIELDS, ...Object.keys(ENUM_FIELDS)] as readonly (keyof ServerFacts)[];
const NAMES = [...FIELDS, ...Object.keys(ALIASES)].join('|');
const FIELD = new RegExp(
  String.raw`(?:^|["'{,] ?)(${NAMES})["']?(?: ?(?:=>|[:=,]) ?|\s{1,40}(?:\d+\) )?)\n?["']?(?:count=)?([\w.-]{1,20})(?=$|["'}]|,(?!\d)| [}#])`,
  'gm',
);
const FIELD_NAME = new RegExp(String.raw`(?:${NAMES}|addr)\b`);
const CLIENT_FIELD = /\b(addr|idle|flags|cmd)(?:=|["']?: ?["']?)(\w*)/g;
const WORKER_COMMAND = /^(?:bzpopmin|brpoplpush)$/i;

/** A quick test that rules out most text. */
export const mayContainFacts = (text: string): boolean => FIELD_NAME.test(text);

function parseValue(name: keyof ServerFacts, text: string): ServerFacts[keyof ServerFacts] {
  if (name in ENUM_FIELDS) return ENUM_FIELDS[name as keyof typeof ENUM_FIELDS].find((value) => value === text);
  if (name === 'redis_version') return /^\d{1,3}(?:\.\d{1,3}){1,2}$/.exec(text)?.[0];
  if (name === 'aof_enabled' && /^(?:yes|no)$/.test(text)) return Number(text === 'yes');
  const [, digits, unit] = /^(\d+(?:\.\d+)?)([kmgt])?b?$/.exec(text.toLowerCase()) ?? [];
  const value = Math.round(Number(digits) * 1024 ** (unit ? 'kmgt'.indexOf(unit) + 1 : 0));
  return value < 1e14 ? value : undefined;
}

/** Keeps the known fields that have valid values. */
export function parseServerFields(fields: Readonly<Record<string, unknown>>): ServerFacts {
  const known = FIELDS.map((name) => [name, parseValue(name, String(fields[name]))] as const);
  return Object.fromEntries(known.filter(([, value]) => value !== undefined));
}

/**
 * Adds the INFO and CONFIG GET fields in a text to `facts`. A later value replaces an earlier one.
 * @returns the number of fields read
 */
export function collectFields(text: string, facts: ServerFacts): number {
  let count = 0;
  FIELD.lastIndex = 0;
  for (let match = FIELD.exec(text); match; match = FIELD.exec(text)) {
    const [whole, field = '', raw = ''] = match;
    // These two are common words, so they only count in INFO's own notation or after another field.
    if ((field === 'role' || field === 'loading') && count === 0 && whole !== `${field}:${raw}`) continue;
    const name = ALIASES[field] ?? (field as keyof ServerFacts);
    const value = parseValue(name, raw);
    if (value === undefined) continue;
    count += 1;
    const previous = facts[name];
    const isRounded = field.endsWith('_human') && Math.abs(Number(previous) - Number(value)) <= Number(value) / 100;
    if (isRounded) continue;
    if (previous !== undefined && previous !== value) facts.conflicting_values = 1;
    Object.assign(facts, { [name]: value });
  }
  return count;
}

/**
 * Adds the rows of CLIENT LIST or `queue.getWorkers()` in a text to the summary in `facts`.
 * @returns the number of connections read
 */
export function collectClients(text: string, facts: ServerFacts): number {
  const rows: Record<string, string>[] = [];
  for (let match = CLIENT_FIELD.exec(text); match; match = CLIENT_FIELD.exec(text)) {
    const [, name = '', value = ''] = match;
    if (rows.length === 0 || name in rows.at(-1)!) rows.push({});
    rows.at(-1)![name] = value;
  }
  const clients = rows.filter(({ idle = '', flags }) => flags && /^\d{1,9}$/.test(idle));
  for (const { idle, flags = '', cmd = '' } of clients) {
    facts.listed_clients = (facts.listed_clients ?? 0) + 1;
    if (!flags.includes('b') || !WORKER_COMMAND.test(cmd)) continue;
    facts.listed_waiting_workers = (facts.listed_waiting_workers ?? 0) + 1;
    facts.listed_longest_wait_seconds = Math.max(facts.listed_longest_wait_seconds ?? 0, Number(idle));
  }
  return clients.length;
}
