import { quantity } from '#ui/words.ts';
import { formatDuration } from '#lib/time.ts';
import { CLEAN_THEN_LIMIT, TURN_ON_AOF } from '../advice.ts';
import { formatBytes } from './phrases.ts';
import type { ServerFacts } from '../parse/messages/server-facts.ts';
import { MESSAGES, type MessageId } from '../rules/messages/table.ts';
import type { Diagnosis } from '../diagnosis.ts';
import { LESSONS } from '../lessons.ts';

type Rule = (facts: Readonly<ServerFacts>) => Diagnosis | undefined;

const NEARLY_FULL = 0.9;
/** Well above the 10 seconds for which a worker can block by default. */
const LONG_WAIT_SECONDS = 60;
const RECENT_START_SECONDS = 600;
const TAKE_SNAPSHOT = 'If you use BullMQ, run the snapshot command to check the queue itself.';

/** Reuses the advice for a known message. The shared id lets the two be merged. */
function fromTable(id: MessageId, evidence: string, overrides?: Partial<Diagnosis>): Diagnosis {
  const { severity, title, fix, lesson } = MESSAGES[id];
  return { id, severity, title, evidence: [evidence], fix, lesson, ...overrides };
}

const RULES: readonly Rule[] = [
  ({ used_memory: total, mem_not_counted_for_evict: buffers = 0, maxmemory: limit, maxmemory_policy: policy }) => {
    if (!total || !limit || total - buffers < limit * NEARLY_FULL) return undefined;
    const used = total - buffers;
    const effect = policy === 'noeviction' ? 'refuses new jobs' : 'evicts keys or refuses new jobs';
    return fromTable(
      'out-of-memory',
      `Redis is using ${formatBytes(used)} of its ${formatBytes(limit)} limit. At the limit, it ${effect}.`,
      used >= limit
        ? {}
        : {
            severity: 'warning',
            title: 'Redis is close to its memory limit.',
            fix: `Raise \`maxmemory\` or delete data. ${CLEAN_THEN_LIMIT}`,
          },
    );
  },
  ({ errorstat_OOM: errors }) => {
    if (!errors) return undefined;
    return fromTable(
      'out-of-memory',
      `Redis has refused ${quantity(errors, 'command')} for lack of memory. The counter doesn’t show when.`,
      { severity: 'warning' },
    );
  },
  ({ evicted_keys: evicted }) => {
    if (!evicted) return undefined;
    return {
      id: 'evicted-keys',
      severity: 'warning',
      title: `Redis has evicted ${quantity(evicted, 'key')}.`,
      evidence: ['The counter doesn’t show which keys were deleted or when, so the queue may have lost jobs or locks.'],
      fix: 'Make room in Redis, and only then switch to `noeviction` if you haven’t already. Add any lost jobs again from your own records.',
      lesson: MESSAGES['job-missing'].lesson,
    };
  },
  ({ maxmemory_policy: policy, maxmemory: limit }) => {
    if (!policy || policy === 'noeviction') return undefined;
    const victims = policy.startsWith('volatile')
      ? 'keys that have a TTL, including the locks of running jobs'
      : 'any key, including jobs that haven’t run';
    const caveat =
      limit === 0
        ? ' This server reports no memory limit, so the policy only applies if you or your provider set one.'
        : '';
    return fromTable('eviction-policy', `With \`${policy}\`, a full server can evict ${victims}.${caveat}`);
  },
  ({ rdb_last_bgsave_status: snapshot, aof_last_write_status: log }) => {
    if (snapshot !== 'err' && log !== 'err') return undefined;
    return fromTable(
      'save-failed',
      `The last ${log === 'err' ? 'write to the append-only file' : 'background save'} failed. By default, Redis then refuses writes.`,
    );
  },
  ({ role }) => {
    if (!role || role === 'master') return undefined;
    return fromTable(
      'replica',
      'This output comes from a replica, which is only a problem if your producers or workers connect to it too.',
      { severity: 'warning', title: 'This server is a replica.' },
    );
  },
  ({ redis_mode: mode }) => {
    if (mode !== 'sentinel') return undefined;
    return {
      id: 'sentinel',
      severity: 'warning',
      title: 'This server is a sentinel.',
      evidence: ['A sentinel monitors other Redis servers and stores no jobs.'],
      fix: 'Run `SENTINEL MASTERS` to find the primary, and inspect that server instead.',
      lesson: MESSAGES['sentinels-unreachable'].lesson,
    };
  },
  ({ loading }) => (loading === 1 ? fromTable('loading', MESSAGES.loading.cause) : undefined),
  ({ connected_clients: clients, maxclients: limit }) => {
    if (!clients || !limit || clients < limit * NEARLY_FULL) return undefined;
    return fromTable(
      'max-clients',
      `Redis has ${quantity(clients, 'client')} and allows ${quantity(limit, 'connection')}.`,
      clients >= limit ? {} : { severity: 'warning', title: 'Redis is close to its connection limit.' },
    );
  },
  ({ rejected_connections: rejected }) => {
    if (!rejected) return undefined;
    return fromTable(
      'max-clients',
      `Redis has rejected ${quantity(rejected, 'connection')}, which usually means that it reached \`maxclients\`. The counter doesn’t show when.`,
      { severity: 'warning', title: 'Redis has rejected connections.' },
    );
  },
  ({ redis_version: version }) => {
    if (!version) return undefined;
    const [major, minor] = version;
    if (major > 6 || (major === 6 && minor >= 2)) return undefined;
    const evidence = `The server reports version ${version.join('.')}. BullMQ needs 5.0 and recommends 6.2, although Bull runs on older versions.`;
    return fromTable(major < 5 ? 'version-unsupported' : 'version-old', evidence, { severity: 'warning' });
  },
  ({ listed_longest_wait_seconds: seconds = 0 }) => {
    if (seconds <= LONG_WAIT_SECONDS) return undefined;
    return {
      id: 'long-blocked-client',
      severity: 'warning',
      title: 'A worker may be stuck in a blocking command.',
      evidence: [
        `A connection has been waiting in \`BZPOPMIN\` or \`BRPOPLPUSH\` for ${formatDuration(seconds * 1000, 'coarse')}. By default, a BullMQ worker repeats that command at least every 10 seconds.`,
        'This is normal if you set a long `drainDelay`, or if the connection belongs to another program.',
      ],
      fix: 'If delayed jobs are overdue, restart the worker and upgrade BullMQ.',
      lesson: MESSAGES['reply-timeout'].lesson,
    };
  },
];

/** Background that is worth giving whether or not a rule fired. */
const NOTES: readonly Rule[] = [
  ({ listed_clients: clients, listed_waiting_workers: workers }) => {
    if (!clients) return undefined;
    return {
      id: 'client-list',
      severity: 'note',
      title: `The client list shows ${quantity(clients, 'connection')}.`,
      evidence: [
        workers
          ? `It includes ${quantity(workers, 'connection')} blocked in \`BZPOPMIN\` or \`BRPOPLPUSH\`, which is how idle BullMQ and Bull workers wait for jobs.`
          : 'No row shows a connection blocked in `BZPOPMIN` or `BRPOPLPUSH`, as an idle BullMQ or Bull worker would be. Your workers may be busy, disconnected or missing from these rows.',
        'A client list can’t show whether jobs are waiting, or whether the queue is paused or rate-limited.',
      ],
      fix: TAKE_SNAPSHOT,
      lesson: LESSONS.noWorker,
    };
  },
  ({ uptime_in_seconds: uptime = Infinity, aof_enabled: aof }) => {
    if (uptime > RECENT_START_SECONDS || aof !== 0) return undefined;
    return {
      id: 'recent-start',
      severity: 'note',
      title: 'Redis started recently and has no append-only file.',
      evidence: [
        `It had been running for ${formatDuration(uptime * 1000, 'coarse')}. If it crashed before that, it lost any jobs added since its last save.`,
      ],
      fix: TURN_ON_AOF,
      lesson: LESSONS.persistence,
    };
  },
  ({ conflicting_values: conflicting }) => {
    if (!conflicting) return undefined;
    return {
      id: 'conflicting-values',
      severity: 'note',
      title: 'Some server fields appear more than once.',
      evidence: ['Their values differ, and only the last value of each field was checked.'],
      fix: 'Paste one reading from one server at a time.',
      lesson: LESSONS.healthCheck,
    };
  },
];

function summarise(facts: Readonly<ServerFacts>): Diagnosis {
  const {
    redis_version: version,
    used_memory: used,
    maxmemory: limit,
    connected_clients: clients,
    blocked_clients: blocked,
  } = facts;
  const evidence = [
    version && `The server reports Redis version ${version.join('.')}.`,
    used !== undefined && `Redis is using ${formatBytes(used)} of memory.`,
    limit !== undefined && (limit === 0 ? 'No memory limit is set.' : `The memory limit is ${formatBytes(limit)}.`),
    facts.maxmemory_policy
      ? 'The eviction policy is `noeviction`, as BullMQ requires.'
      : 'The eviction policy wasn’t checked because it isn’t in the paste. To see it, run `INFO memory`.',
    clients !== undefined && `Redis has ${quantity(clients, 'connected client')}.`,
    blocked !== undefined &&
      (blocked === 0
        ? 'No client is in a blocking command, so no idle worker was waiting for a job at that moment.'
        : `Redis has ${quantity(blocked, 'blocked client')}, which is normal because idle workers wait in a blocking command.`),
    facts.aof_enabled === 0 && 'The append-only file is off, so a crash loses everything since the last save.',
    (facts.redis_mode === 'cluster' || facts.cluster_enabled === 1) &&
      'This is one node of a cluster, so each queue needs a hash tag in its name or prefix.',
    'Server statistics can’t show whether a queue is paused, rate-limited or falling behind.',
  ].filter((sentence) => typeof sentence === 'string');
  return {
    id: 'server-info',
    severity: 'note',
    title: 'These server details don’t point to a cause.',
    evidence,
    fix: TAKE_SNAPSHOT,
    lesson: LESSONS.healthCheck,
  };
}

/** Checks the output of INFO, CONFIG GET and CLIENT LIST. If nothing is wrong, it describes what the output shows. */
export function diagnoseServerFacts(facts: Readonly<ServerFacts>): Diagnosis[] {
  const findings = RULES.flatMap((rule) => rule(facts) ?? []);
  const hasInfo = Object.keys(facts).some((name) => !name.startsWith('listed_'));
  if (hasInfo && findings.length === 0) findings.push(summarise(facts));
  return [...findings, ...NOTES.flatMap((rule) => rule(facts) ?? [])];
}
