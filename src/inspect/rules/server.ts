/** Rules about the server, and about whether the snapshot found the queue. */
import { list } from '#ui/words.ts';
import { CLEAN_THEN_LIMIT, SWITCH_TO_NOEVICTION } from '../advice.ts';
import { asCode } from '../words.ts';
import { LESSONS } from '../lessons.ts';
import { formatBytes } from '../describe/phrases.ts';
import type { Facts, Finding } from './facts.ts';
import { describeOtherQueues, jobs, names } from './phrases.ts';

const NEARLY_FULL = 0.9;
const FULL = 0.99;
const MANY_FINISHED_JOBS = 10_000;
const OPTIONAL_COMMANDS = new Set(['INFO', 'SCAN', 'TIME', 'XREVRANGE']);

export function unreadable({ errors, queue }: Facts): Finding | undefined {
  const refused = errors.filter(({ command, wrongType }) => !wrongType && !OPTIONAL_COMMANDS.has(command));
  if (refused.length === 0) return undefined;
  return {
    severity: 'warning',
    title: 'Redis refused to read some of the queue’s keys.',
    evidence: [
      `The script couldn’t run ${names(refused.map(({ command }) => command))}, so its counts are unreliable.`,
    ],
    fix: `Connect as a user who can read ${asCode(`${queue}:*`)}. On a cluster, the name or prefix must include the queue’s hash tag, as in \`{mail}\`.`,
    lesson: '/field-notes/#connection-errors',
  };
}

export function wrongKeyType({ errors }: Facts): Finding | undefined {
  const keys = errors.flatMap((error) => error.wrongType ?? []);
  if (keys.length === 0) return undefined;
  return {
    severity: 'problem',
    title: 'A queue key has the wrong type.',
    evidence: [`Redis replied \`WRONGTYPE\` for ${names(keys)}, and BullMQ would get the same error.`],
    fix: 'Check whether another program uses this prefix, or whether a custom job id matches a key name such as `wait`. Then rename the conflicting key.',
    lesson: LESSONS.noWorker,
  };
}

export function notFound(facts: Facts): Finding | undefined {
  const { queue, hasMeta, hasStalledCheck, scan, server } = facts;
  const isInUse =
    facts.hasIdCounter || facts.schedulers.length > 0 || Object.values(facts.keys).some(({ count }) => count > 0);
  if (isInUse) return undefined;
  const exists = hasMeta || hasStalledCheck || facts.bullPaused;
  const databases = server?.databases ?? [];
  return {
    severity: hasStalledCheck ? 'note' : exists ? 'warning' : 'problem',
    title: exists
      ? `No job has been added to ${asCode(queue)}.`
      : `This database has no queue called ${asCode(queue)}.`,
    evidence: [
      'There are no jobs under this prefix and name, and no `id` counter.',
      hasStalledCheck
        ? 'A worker was recently listening to this queue.'
        : hasMeta && 'The `meta` key exists, but `new Queue()` creates that key even for a mistyped name.',
      describeOtherQueues(facts),
      !!scan?.truncated && 'The search for other queues covered only part of the database.',
      databases.length > (exists || scan?.queues.length ? 1 : 0) &&
        `The server has keys in ${list(databases.map((db) => `database ${db}`))}. Choose a database with \`-n\`.`,
      !!server?.cluster && 'Only one node of the cluster was searched.',
    ],
    fix: 'If you expected jobs, check that this command, the producer and the worker use the same server, database, prefix and queue name. Names are case-sensitive.',
    lesson: LESSONS.noWorker,
  };
}

export function memoryFull({ server, keys }: Facts): Finding | undefined {
  const { usedMemory = 0, exemptMemory = 0, maxMemory, oomErrors = 0, policy } = server ?? {};
  const used = usedMemory - exemptMemory;
  if (!maxMemory || used < NEARLY_FULL * maxMemory) return undefined;
  // Usage drops below the limit again when a refused client’s buffers are freed.
  const isFull = used >= FULL * maxMemory || oomErrors > 0;
  const finished = keys.completed.count + keys.failed.count;
  return {
    severity: isFull ? 'problem' : 'warning',
    title: isFull ? 'Redis has reached its memory limit.' : 'Redis is close to its memory limit.',
    evidence: [
      `It is using ${formatBytes(used)}, and \`maxmemory\` is ${formatBytes(maxMemory)}.`,
      policy === 'noeviction'
        ? 'At the limit, Redis refuses new jobs, and idle workers can’t take waiting ones.'
        : 'At the limit, Redis evicts keys, and refuses writes when it has none left to evict.',
      oomErrors > 0 && 'It has returned OOM errors since its statistics were last reset.',
      finished > 0 && `This queue keeps ${jobs(finished)} in \`completed\` and \`failed\`.`,
    ],
    fix: `Raise \`maxmemory\` or delete data, then add any refused jobs again. ${CLEAN_THEN_LIMIT}`,
    lesson: '/production/memory/#oom-command-not-allowed-how-to-recover',
  };
}

export function evictionPolicy({ server }: Facts): Finding | undefined {
  if (!server?.policy || server.policy === 'noeviction') return undefined;
  return {
    severity: 'warning',
    title: 'The eviction policy lets Redis delete queue keys.',
    evidence: [
      `With ${asCode(server.policy)}, a full server can delete ${server.policy.startsWith('volatile') ? 'the locks of running jobs' : 'jobs, or whole sets of jobs'}.`,
      server.maxMemory === 0 && 'Nothing is evicted while `maxmemory` stays at 0.',
      !!server.evictedKeys && `The server’s count of evicted keys is ${server.evictedKeys.toLocaleString('en')}.`,
    ],
    fix: SWITCH_TO_NOEVICTION,
    lesson: '/production/memory/#important-eviction-policy-is-volatile-lru',
  };
}

export function finishedJobs({ keys: { completed, failed } }: Facts): Finding | undefined {
  const total = completed.count + failed.count;
  if (total < MANY_FINISHED_JOBS) return undefined;
  return {
    severity: total < 10 * MANY_FINISHED_JOBS ? 'note' : 'warning',
    title: 'Finished jobs may be piling up.',
    evidence: [
      `The queue keeps ${jobs(completed.count)} in \`completed\` and ${jobs(failed.count)} in \`failed\`. By default, BullMQ never removes them.`,
    ],
    fix: CLEAN_THEN_LIMIT,
    lesson: '/production/memory/#why-redis-memory-keeps-growing',
  };
}

export function replica({ server }: Facts): Finding | undefined {
  if (!server?.replicaLink) return undefined;
  const isConnected = server.replicaLink === 'up';
  return {
    severity: isConnected ? 'note' : 'problem',
    title: `This snapshot comes from a ${isConnected ? '' : 'disconnected '}replica.`,
    evidence: ['A replica’s data can be out of date, and workers can’t take jobs from a read-only server.'],
    fix: 'Run the command on the primary, and check that your workers connect to the primary too.',
    lesson: '/field-notes/#readonly',
  };
}

export function infoDenied({ server }: Facts): Finding | undefined {
  if (server) return undefined;
  return {
    severity: 'note',
    title: 'Memory and the eviction policy weren’t checked.',
    evidence: ['The server refused `INFO`, so the snapshot can’t rule out a full server or evicted keys.'],
    fix: 'Check both in your provider’s console, or connect as a user who can run `INFO`.',
    lesson: LESSONS.healthCheck,
  };
}

export function timingUnknown({ errors }: Facts): Finding | undefined {
  const refused = errors.filter((error) => !error.wrongType && ['TIME', 'XREVRANGE'].includes(error.command));
  if (refused.length === 0) return undefined;
  return {
    severity: 'warning',
    title: 'The snapshot can’t reliably tell whether jobs are late.',
    evidence: [`The server refused ${names(refused.map(({ command }) => command))}, so job ages are estimates.`],
    fix: 'Connect as a user who can run `TIME` and `XREVRANGE`.',
    lesson: LESSONS.healthCheck,
  };
}
