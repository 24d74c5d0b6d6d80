import { isBelievable, isTime, scoreMeaning, type PackedSet } from '#engine/queue/index.ts';
import { areCounts, countedPart, isQueueName, readPausedFlag } from '../../parse/fields.ts';
import type { Content } from '../../parse/index.ts';
import { parseOptions } from './job-fields.ts';
import type { PastedKey } from './pasted-key.ts';
import { countStuck, JOB_FIELDS, UNNAMED_JOB, UNNAMED_PREFIX } from './pasted-queue.ts';

/** Assigns elements pasted without a command to the set that their scores suggest, or to a key with no name. */
export function applyUnnamedElements(
  content: Content,
  readAs: PackedSet | undefined,
  keyOf: (name: string) => PastedKey,
): void {
  if (content.kind === 'members') keyOf('').ids = content.members;
  if (content.kind !== 'scored') return;
  const { entries } = content;
  const meaning = readAs ?? scoreMeaning('', entries);
  const key = keyOf(meaning === 'delayed' || meaning === 'prioritized' ? UNNAMED_PREFIX + meaning : '');
  key.recordScores(entries);
  const steps = entries.slice(1).map(({ score }, index) => score - entries[index]!.score);
  if (steps.some((step) => step < 0) && steps.every((step) => step <= 0)) {
    // Times keep their run order, but points are a ranking.
    if (!isTime(meaning)) key.reverseRanks = new Map();
  }
  // An excerpt in ascending order normally starts at the head of the set.
  else key.completeUpTo = entries.reduce((highest, { score }) => Math.max(highest, score), key.completeUpTo);
}

/** Fields pasted without a command may be a job, a scheduler, job counts or the queue’s settings. */
export function applyUnnamedFields(
  fields: ReadonlyMap<string, string>,
  defaultPrefix: string,
  keyOf: (name: string) => PastedKey,
): void {
  const prefix = prefixOf(fields, defaultPrefix);
  const next = Number(fields.get('next'));
  const key = fields.get('key');
  const counts = [...fields].flatMap(([name, count]) => {
    const part = countedPart(name);
    return part && /^\d+$/.test(count) ? [[part, Number(count)] as const] : [];
  });
  // A queue's own flag comes after one that was copied from the object around it.
  const isPaused = [...fields].flatMap(([name, value]) => readPausedFlag(name, value) ?? []).at(-1);
  if (isPaused !== undefined) keyOf(`${prefix}meta`).recordFields([['paused', isPaused ? '1' : null]]);
  const isBareJob =
    fields.size === (fields.has('data') ? 3 : 2) && fields.has('name') && isBelievable(Number(fields.get('timestamp')));
  const isJob = isBareJob || (fields.has('timestamp') && JOB_FIELDS.some((name) => fields.has(name)));
  const delay = fields.has('delay') ? 0 : (parseOptions(fields.get('opts'))?.delay ?? 0);
  const job = delay ? new Map(fields).set('delay', String(delay)) : fields;
  // A health check can have fields that a job also has, such as `timestamp`, so counts come first.
  if (counts.length > 0 && areCounts([...fields.keys()])) {
    applyCounts(counts, (part) => keyOf(prefix + part));
  } else if (isJob || isBelievable(delay)) {
    // Options on their own only reveal a fault if the delay is a date.
    keyOf(prefix + (fields.get('id') ?? UNNAMED_JOB)).recordFields(job, isJob);
  } else if (key !== undefined && next > 0) keyOf(`${prefix}repeat`).recordScores([{ member: key, score: next }]);
  else if (META_FIELDS.some((name) => fields.has(name))) {
    // The hash has `paused: 1` or no such field, which `getMeta()` reports as `paused: false`.
    const stored = [...fields].filter(([name, value]) =>
      name === 'paused' ? isPaused || value === '1' : value !== 'false',
    );
    keyOf(`${prefix}meta`).recordFields(stored, true);
  }
}

/** Records a set of counts, and whether it or the set that it replaces shows a stuck queue. */
function applyCounts(counts: (readonly [part: string, size: number])[], keyOf: (part: string) => PastedKey): void {
  const replaced = counts.map(([part]) => [part, keyOf(part).size] as const);
  const stuck = [new Map(replaced), new Map(counts)].map((sizes) => countStuck((part) => sizes.get(part)));
  for (const [part, count] of counts) {
    const key = keyOf(part);
    key.recordSize(count, true);
    key.largestStuckBacklog = Math.max(key.largestStuckBacklog, ...stuck);
  }
}

/** Uses the queue named in the fields, if there is one. */
function prefixOf(fields: ReadonlyMap<string, string>, defaultPrefix: string): string {
  const qualified = fields.get('queueQualifiedName');
  if (qualified) return `${qualified}:`;
  const [, name] = [...fields].find(([field]) => /^queue(?:name)?$/i.test(field)) ?? [];
  const isOtherQueue = name && isQueueName(name) && !refersTo(name, defaultPrefix);
  return isOtherQueue ? `bull:${name}:` : defaultPrefix;
}

/** Whether a name that a program printed, such as `mail` or `Mail Queue`, stands for the queue with this key prefix. */
export function refersTo(printed: string, keyPrefix: string): boolean {
  const name = keyPrefix.split(':').at(-2)!.replaceAll(/[{}]/g, '').toLowerCase();
  return keyPrefix.endsWith(`:${printed}:`) || printed.toLowerCase().split(' ').includes(name);
}

const META_FIELDS = ['paused', 'concurrency', 'max', 'opts.maxLenEvents'];
