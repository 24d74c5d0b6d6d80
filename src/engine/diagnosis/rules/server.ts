/** Rules about the server. They reuse the id and advice of the matching error message, so that the two can merge. */
import { MINUTE, SECOND } from '#lib/time.ts';
import { quantity } from '#lib/words.ts';
import { RAISE_MAXMEMORY, TURN_ON_AOF } from '../advice.ts';
import { lostJobs } from '../facts/jobs.ts';
import { memoryUse } from '../facts/server.ts';
import type { Facts, QueueFacts } from '../facts/types.ts';
import { duration, formatBytes, names } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import { MESSAGES, type MessageId } from '../messages/table.ts';
import type { Finding } from './finding.ts';
import { fromMessage } from './messages.ts';

type Server = Facts['server'];
type ServerRule = (server: Server, queue?: QueueFacts) => Finding | undefined;

const NEARLY_FULL = 0.9;
const FULL = 0.99;
const CLIENT_BUFFERS = 2 * 2 ** 20;
/** Well above the 10 seconds for which a worker can block by default. */
const LONG_BLOCK = MINUTE;
const RECENT_START = 10 * MINUTE;
const RECENT_WRITE = 5 * SECOND;

function hasRecentWrite(queue: QueueFacts | undefined): boolean {
  return !!queue && queue.now - (queue.activity?.events.newest ?? 0) < RECENT_WRITE;
}

export const memoryFull: ServerRule = (server, queue) => {
  const use = memoryUse(server) ?? 0;
  if (use < NEARLY_FULL) return undefined;
  // Usage drops below the limit again when a refused client’s buffers are freed.
  const isFull = use >= FULL || (!!server.errorstat_OOM && (1 - use) * server.maxmemory! < CLIENT_BUFFERS);
  const policy = server.maxmemory_policy ?? 'noeviction';
  const usage = `Redis is using ${formatBytes(use * server.maxmemory!)}, and \`maxmemory\` is ${formatBytes(server.maxmemory!)}.`;
  const value = `Memory is ${Math.round(100 * use)}% full`;
  // Eviction keeps usage just under the limit, and writes succeed as long as there is something to evict.
  if (policy !== 'noeviction' && server.evicted_keys && !server.errorstat_OOM) {
    const lost = queue ? lostJobs(queue) : [];
    return fromMessage('eviction-policy', {
      severity: isFull || lost.length > 0 ? 'problem' : 'warning',
      title: `Redis is evicting keys, ${lost.length > 0 ? 'and jobs have lost their data' : 'so jobs or their locks can be lost'}.`,
      value,
      evidence: [
        `${usage} It has evicted ${quantity(server.evicted_keys, 'key')}.`,
        lost.length > 0 && `There is no job hash for ${names(lost)}.`,
      ],
      explains: ['evicted-keys', 'server-info'],
    });
  }
  return fromMessage('out-of-memory', {
    severity: isFull ? 'problem' : 'warning',
    title: `Redis ${isFull ? 'has reached' : 'is close to'} its memory limit.`,
    value,
    evidence: [
      usage,
      server.maxmemory_policy === 'noeviction'
        ? 'At the limit, Redis refuses new jobs. In BullMQ, idle workers can’t take waiting ones either.'
        : 'At the limit, Redis evicts keys, and refuses writes when it has none left to evict.',
    ],
    fix: `${RAISE_MAXMEMORY} The linked lesson also shows how to clean up finished jobs, which frees their ids and deduplication keys.`,
  });
};

export const saveFailed: ServerRule = (server, queue) => {
  const { rdb_last_bgsave_status: snapshot, aof_last_write_status: log, errorstat_MISCONF: refused } = server;
  if (snapshot !== 'err' && log !== 'err') return undefined;
  const what = log === 'err' ? 'write to the append-only file' : 'background save';
  const mayBeWriting = !refused && hasRecentWrite(queue);
  return fromMessage('save-failed', {
    severity: mayBeWriting ? 'warning' : 'problem',
    value: `The last ${what} failed`,
    evidence: [
      `The last ${what} failed. By default, Redis then refuses writes.`,
      mayBeWriting &&
        'None has been refused yet. If `stop-writes-on-bgsave-error` is off, a restart will lose everything since the last successful save.',
    ],
    // A running worker would have had a write refused, so this doesn’t explain a queue that has stopped.
    ...(!refused && { explains: ['server-info'] }),
  });
};

export const noReplicas: ServerRule = ({ min_slaves_good_slaves: available, role = 'master' }) => {
  // INFO only has this field while `min-replicas-to-write` is at least 1.
  if (available !== 0 || role !== 'master') return undefined;
  return fromMessage('too-few-replicas', {
    title: 'Redis is refusing writes because no replica is available.',
    value: 'No replica is available',
    evidence: [`${MESSAGES['too-few-replicas'].cause} None is responding now.`],
  });
};

export const replica: ServerRule = ({ role = 'master', master_link_status: link }) => {
  if (role === 'master') return undefined;
  return fromMessage('replica', {
    severity: link === 'down' ? 'problem' : 'warning',
    title: `This server is a ${link === 'down' ? 'disconnected ' : ''}replica.`,
    value: 'This server is a replica',
    evidence: ['A replica’s data can be out of date, and producers and workers that connect to it can’t write.'],
    fix: 'Run the command on the primary, and check that your producers and workers connect to the primary too.',
  });
};

export const loading: ServerRule = (server) =>
  server.loading === 1 ? fromMessage('loading', { value: 'Still loading its data' }) : undefined;

/** The counters don’t show when a write was refused, so they only warn if the cause may still be there. */
function refusals(
  counter: keyof Server & `errorstat_${string}`,
  id: MessageId,
  reason: string,
  isOver: (server: Server, queue?: QueueFacts) => boolean,
): ServerRule {
  return (server, queue) => {
    const count = server[counter];
    if (!count) return undefined;
    const evidence = `Redis has refused ${quantity(count, 'command')} ${reason} since its statistics were last reset.`;
    const title = `Redis has refused writes ${reason}.`;
    if (!isOver(server, queue))
      return fromMessage(id, {
        severity: 'warning',
        title,
        value: `${quantity(count, 'command')} refused`,
        evidence: [evidence],
      });
    return fromMessage(id, {
      severity: 'note',
      isAside: true,
      title,
      evidence: [evidence, 'The counter doesn’t show when, but the cause has gone.'],
      fix: 'If jobs are missing, check your producers’ logs for these errors.',
    });
  };
}

export const PAST_REFUSALS: readonly ServerRule[] = [
  refusals('errorstat_OOM', 'out-of-memory', 'for lack of memory', (server) => (memoryUse(server) ?? 1) < NEARLY_FULL),
  refusals(
    'errorstat_MISCONF',
    'save-failed',
    'after a failed save',
    (server) => server.rdb_last_bgsave_status === 'ok' && !saveFailed(server),
  ),
  refusals('errorstat_READONLY', 'replica', 'while it was a replica', ({ role }) => role === 'master'),
  // INFO doesn’t say how many replicas are required, so only a recent write shows that there are enough.
  refusals(
    'errorstat_NOREPLICAS',
    'too-few-replicas',
    'because too few replicas were available',
    ({ role, min_slaves_good_slaves: available }, queue) =>
      available === undefined ? role !== undefined : available > 0 && hasRecentWrite(queue),
  ),
];

export const evictedKeys: ServerRule = ({ evicted_keys: evicted }) => {
  if (!evicted) return undefined;
  return {
    id: 'evicted-keys',
    severity: 'warning',
    title: `Redis has evicted ${quantity(evicted, 'key')}.`,
    evidence: ['The counter doesn’t show which keys were deleted or when, so the queue may have lost jobs or locks.'],
    fix: 'Check `maxmemory-policy` and what is filling Redis, and compare the queue with your own records to see whether any job is missing.',
    lesson: LESSONS.evicted,
  };
};

export const evictionPolicy: ServerRule = ({ maxmemory_policy: policy = 'noeviction', maxmemory: limit }) => {
  if (policy === 'noeviction') return undefined;
  const victims = policy.startsWith('volatile')
    ? 'keys that have a TTL, including the locks of running jobs'
    : 'any key, including jobs that haven’t run';
  return fromMessage('eviction-policy', {
    evidence: [
      `With \`${policy}\`, a full server can evict ${victims}.`,
      limit === 0 && 'This server reports no memory limit, so the policy only applies if you or your provider set one.',
    ],
  });
};

export const sentinel: ServerRule = ({ redis_mode: mode }) => {
  if (mode !== 'sentinel') return undefined;
  return {
    id: 'sentinel',
    severity: 'warning',
    title: 'This server is a sentinel.',
    evidence: ['A sentinel monitors other Redis servers and stores no jobs.'],
    fix: 'Run `SENTINEL MASTERS` to find the primary, and inspect that server instead.',
    lesson: MESSAGES['sentinels-unreachable'].lesson,
  };
};

export const connectionLimit: ServerRule = ({ connected_clients: clients, maxclients: limit }) => {
  if (!clients || !limit || clients < limit * NEARLY_FULL) return undefined;
  return fromMessage('max-clients', {
    ...(clients < limit && { severity: 'warning', title: 'Redis is close to its connection limit.' }),
    evidence: [`Redis has ${quantity(clients, 'client')} and allows ${quantity(limit, 'connection')}.`],
  });
};

export const rejectedConnections: ServerRule = ({
  rejected_connections: rejected,
  connected_clients: clients,
  maxclients: limit,
}) => {
  if (!rejected) return undefined;
  return fromMessage('max-clients', {
    severity: clients && limit && clients < limit / 2 ? 'note' : 'warning',
    isAside: true,
    title: 'Redis has rejected connections.',
    evidence: [
      `Redis has rejected ${quantity(rejected, 'connection')}, which usually means that it reached \`maxclients\`. The counter doesn’t show when.`,
    ],
  });
};

export const oldVersion: ServerRule = ({ redis_version: version }) => {
  const [major = Infinity, minor = 0] = version?.split('.').map(Number) ?? [];
  if (major > 6 || (major === 6 && minor >= 2)) return undefined;
  return fromMessage(major < 5 ? 'version-unsupported' : 'version-old', {
    severity: 'warning',
    evidence: [
      `The server reports version ${version}. BullMQ needs 5.0 and recommends 6.2, although Bull runs on older versions.`,
    ],
  });
};

export const longBlockedClient: ServerRule = ({ listed_longest_wait_seconds: seconds = 0 }) => {
  if (seconds * SECOND <= LONG_BLOCK) return undefined;
  return {
    id: 'long-blocked-client',
    severity: 'warning',
    title: 'A worker may be stuck in a blocking command.',
    evidence: [
      `A connection has been waiting in \`BZPOPMIN\` or \`BRPOPLPUSH\` for ${duration(seconds * SECOND)}. By default, a BullMQ worker repeats that command at least every 10 seconds.`,
      'This is normal if you set a long `drainDelay`, or if the connection belongs to another program.',
    ],
    fix: 'If delayed jobs are overdue, restart the worker and upgrade BullMQ.',
    lesson: MESSAGES['reply-timeout'].lesson,
  };
};

export const recentStart: ServerRule = ({ uptime_in_seconds: uptime = Infinity, aof_enabled: aof }) => {
  if (uptime * SECOND > RECENT_START || aof !== 0) return undefined;
  return {
    id: 'recent-start',
    severity: 'note',
    isAside: true,
    title: 'Redis started recently and has no append-only file.',
    evidence: [
      `It had been running for ${duration(uptime * SECOND)}. If it crashed before that, it lost any jobs added since its last save.`,
    ],
    fix: TURN_ON_AOF,
    lesson: LESSONS.persistence,
  };
};
