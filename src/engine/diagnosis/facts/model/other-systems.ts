import { hasQueuePrefix, meaningInQueue, scoreMeaning } from '#engine/queue/index.ts';
import { findLayout, type SystemName } from './other-layouts.ts';
import type { PastedKey } from './pasted-key.ts';

interface Signature {
  readonly system: SystemName;
  /** Key names specific to the system. Generic names such as `queue:emails` and `retry` prove nothing. */
  readonly key?: RegExp;
  /** JSON fields that together identify its jobs. */
  readonly fields?: readonly string[];
}

/** The first match wins. */
const SIGNATURES: readonly Signature[] = [
  { system: 'Faktory', fields: ['jid', 'jobtype'] },
  { system: 'Sidekiq', key: /(?:^|[:_{-])sidekiq[:_}-]/i, fields: ['jid', 'class'] },
  { system: 'resque-scheduler', key: /(?:^|:)delayed_queue_schedule$/ },
  { system: 'Resque', key: /(?:^|:)resque:/ },
  { system: 'rq-scheduler', key: /^rq:scheduler:scheduled_jobs$/ },
  { system: 'RQ', key: /^rq:/ },
  { system: 'arq', key: /^arq:/ },
  { system: 'asynq', key: /^asynq:/ },
  { system: 'bee-queue', key: /^bq:/ },
  { system: 'Laravel', key: /(?:laravel[:_-]|[_-]database[_-])queues:/, fields: ['displayName', 'uuid'] },
  { system: 'Celery', key: /^celery(?:\W{1,2}\d)?$|(?:^|[:_-])unacked_index$/, fields: ['delivery_tag'] },
  { system: 'dramatiq', key: /^dramatiq:|:__heartbeats__$/ },
  { system: 'Hangfire', key: /hangfire\}?:/i },
];

const BULLMQ_KEY = /^\{?(?:bull|bullmq|emq)\}?:|:(?:wait|prioritized|meta)$/;

const SIDEKIQ_REGISTRY = /^(?:queues|processes)$/;

const sampleOf = (key: PastedKey): string | undefined => key.entries[0]?.member ?? key.ids[0];

/** Searches the text of a serialised job instead of parsing it, because people often shorten payloads. */
export const identifyJob = (job: string): Signature | undefined =>
  SIGNATURES.find(({ fields }) => fields?.every((field) => job.includes(`"${field}"`)));

/** Finds the keys that belong to queue systems other than BullMQ. */
export function identifySystems(keys: readonly PastedKey[]): ReadonlyMap<PastedKey, SystemName> {
  const candidates = keys.filter(({ name }) => !BULLMQ_KEY.test(name));
  const systems = new Map<PastedKey, SystemName>();
  for (const key of candidates) {
    const signature =
      identifyJob(sampleOf(key) ?? '') ?? SIGNATURES.find(({ key: pattern }) => pattern?.test(key.name));
    if (signature) systems.set(key, signature.system);
  }
  // Generic names such as `queue:default` and `unacked` are explained by the other keys in the paste.
  const found = new Set(systems.values());
  const named = (name: string): PastedKey | undefined => candidates.find((key) => key.name === name);
  const unacked = named('unacked');
  if (unacked && found.has('Celery')) systems.set(unacked, 'Celery');
  if (found.has('Sidekiq') || (named('queues') && named('processes'))) {
    for (const key of candidates) {
      const isUnread = sampleOf(key) === undefined && findLayout('Sidekiq', key.name);
      if (!systems.has(key) && (isUnread || SIDEKIQ_REGISTRY.test(key.name))) systems.set(key, 'Sidekiq');
    }
  }
  return systems;
}

/** Keys that identify a BullMQ queue under any prefix. */
const DISTINCTIVE_PARTS = ['meta', 'pc', 'marker', 'stalled-check'];

/**
 * Whether a set is named like one of BullMQ’s keys, although its prefix, scores and neighbours show no sign of BullMQ.
 * @param names every key in the paste
 */
export function isHomeMadeSet({ name, entries }: PastedKey, names: ReadonlySet<string>): boolean {
  if (entries.length === 0 || hasQueuePrefix(name)) return false;
  const prefix = name.slice(0, name.lastIndexOf(':') + 1);
  if (DISTINCTIVE_PARTS.some((part) => names.has(prefix + part))) return false;
  const [expected, actual] = [meaningInQueue(name), scoreMeaning(name, entries)];
  // In BullMQ, `wait`, `active` and `paused` are lists.
  return expected ? actual !== expected : actual === 'seconds' || /:(?:wait|active|paused)$/.test(name);
}
