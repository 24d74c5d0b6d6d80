/** Rules about whether a snapshot could find and read the queue. */
import { list } from '#lib/words.ts';
import type { Facts, ObservedQueue } from '../facts/types.ts';
import { asCode, listJobs } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import { describeOtherQueues } from './evidence.ts';
import type { Finding } from './finding.ts';

const TIMING_COMMANDS = ['TIME', 'XREVRANGE'];
const OPTIONAL_COMMANDS = new Set(['INFO', 'SCAN', 'SRANDMEMBER', ...TIMING_COMMANDS]);

function refusedCommands({ lookup }: ObservedQueue): string[] {
  return [...new Set(lookup!.errors.filter(({ wrongType }) => !wrongType).map(({ command }) => command))];
}

export function unreadable(queue: ObservedQueue): Finding | undefined {
  const refused = refusedCommands(queue).filter((command) => !OPTIONAL_COMMANDS.has(command));
  if (refused.length === 0) return undefined;
  return {
    severity: 'warning',
    title: 'Redis refused to read some of the queue’s keys.',
    evidence: [`The script couldn’t run ${listJobs(refused, asCode)}, so its counts are unreliable.`],
    fix: `Connect as a user who can read ${asCode(`${queue.lookup!.queue}:*`)}. On a cluster, the name or prefix must include the queue’s hash tag, as in \`{mail}\`.`,
    lesson: LESSONS.connectionErrors,
  };
}

export function wrongKeyType({ lookup }: ObservedQueue): Finding | undefined {
  const keys = [...new Set(lookup!.errors.flatMap(({ wrongType }) => wrongType ?? []))];
  if (keys.length === 0) return undefined;
  return {
    severity: 'problem',
    title: 'A queue key has the wrong type.',
    evidence: [`Redis replied \`WRONGTYPE\` for ${listJobs(keys, asCode)}, and BullMQ would get the same error.`],
    fix: 'Check whether another program uses this prefix, or whether a custom job id matches a key name such as `wait`. Read the key to find out what wrote it.',
    lesson: LESSONS.noWorker,
  };
}

export function notFound(queue: ObservedQueue, server: Facts['server']): Finding | undefined {
  const { queue: name, hasMeta, hasIdCounter, scan, databases = [] } = queue.lookup!;
  const { hasStalledCheck } = queue.activity;
  if (hasIdCounter || queue.schedulers.length > 0 || Object.values(queue.keys).some(({ count }) => count > 0))
    return undefined;
  const exists = hasMeta || hasStalledCheck || !!queue.pause;
  return {
    severity: hasStalledCheck ? 'note' : exists ? 'warning' : 'problem',
    title: exists ? `No job has been added to ${asCode(name)}.` : `This database has no queue called ${asCode(name)}.`,
    evidence: [
      'There are no jobs under this prefix and name, and no `id` counter.',
      hasStalledCheck
        ? 'A worker was recently listening to this queue.'
        : hasMeta && 'The `meta` key exists, but `new Queue()` creates that key even for a mistyped name.',
      describeOtherQueues(queue),
      !!scan?.truncated && 'The search for other queues covered only part of the database.',
      databases.length > (exists || scan?.queues.length ? 1 : 0) &&
        `The server has keys in ${list(databases.map((db) => `database ${db}`))}. Choose a database with \`-n\`.`,
      server.cluster_enabled === 1 && 'Only one node of the cluster was searched.',
    ],
    fix: 'If you expected jobs, check that this command, the producer and the worker use the same server, database, prefix and queue name. Names are case-sensitive.',
    lesson: LESSONS.noWorker,
  };
}

export function infoDenied(queue: ObservedQueue): Finding | undefined {
  if (!refusedCommands(queue).includes('INFO')) return undefined;
  return {
    severity: 'note',
    isAside: true,
    title: 'The server’s memory, saves and replication weren’t checked.',
    evidence: ['The server refused `INFO`, so the snapshot can’t rule out refused writes or evicted keys.'],
    fix: 'Check them in your provider’s console, or connect as a user who can run `INFO`.',
    lesson: LESSONS.healthCheck,
  };
}

export function timingUnknown(queue: ObservedQueue): Finding | undefined {
  const refused = refusedCommands(queue).filter((command) => TIMING_COMMANDS.includes(command));
  if (refused.length === 0) return undefined;
  return {
    severity: 'note',
    title: 'The snapshot can’t reliably tell whether jobs are late.',
    evidence: [`The server refused ${listJobs(refused, asCode)}, so job ages are estimates.`],
    fix: 'Connect as a user who can run `TIME` and `XREVRANGE`.',
    lesson: LESSONS.healthCheck,
  };
}
