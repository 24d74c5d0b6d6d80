import { quantity } from '#lib/words.ts';
import type { PasteFacts } from '../facts/subject.ts';
import { formatBytes } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { ServerFacts } from '../parse/messages/server-facts.ts';
import type { Finding } from './finding.ts';

const TAKE_SNAPSHOT = 'If you use BullMQ, run the snapshot command to check the queue itself.';

const CONFLICT: Finding = {
  id: 'conflicting-values',
  severity: 'note',
  title: 'Some server fields appear more than once.',
  evidence: ['Their values differ, and only the last value of each field was checked.'],
  fix: 'Paste one reading from one server at a time.',
  lesson: LESSONS.healthCheck,
};

/** Describes the output of INFO, CONFIG GET and CLIENT LIST. */
export function describeServer({ server }: PasteFacts): Finding[] {
  const hasInfo = Object.keys(server).some((name) => !name.startsWith('listed_'));
  return [
    ...(hasInfo ? [summarise(server)] : []),
    ...(server.listed_clients ? [describeClients(server)] : []),
    ...(server.conflicting_values ? [CONFLICT] : []),
  ];
}

function describeClients({ listed_clients: clients = 0, listed_waiting_workers: workers }: ServerFacts): Finding {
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
}

function summarise(facts: ServerFacts): Finding {
  const {
    redis_version: version,
    used_memory: used,
    maxmemory: limit,
    connected_clients: clients,
    blocked_clients: blocked,
  } = facts;
  const evidence = [
    !!version && `The server reports Redis version ${version}.`,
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
  ];
  return {
    severity: 'note',
    title: 'These server details don’t point to a cause.',
    evidence,
    fix: TAKE_SNAPSHOT,
    lesson: LESSONS.healthCheck,
  };
}
