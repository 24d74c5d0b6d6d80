import { isBelievable, isTime, scoreMeaning, type PackedSet } from '#engine/queue/index.ts';
import { areCounts, countedPart } from '../../parse/fields.ts';
import type { Content } from '../../parse/index.ts';
import { parseOptions } from './job-fields.ts';
import type { PastedKey } from './pasted-key.ts';
import { JOB_FIELDS, UNNAMED_JOB, UNNAMED_PREFIX } from './pasted-queue.ts';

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
    return part ? [[part, Number(count)] as const] : [];
  });
  const isPaused = fields.get('isPaused');
  if (isPaused) keyOf(`${prefix}meta`).recordFields([['paused', isPaused === 'true' ? '1' : null]]);
  const isBareJob =
    fields.size === (fields.has('data') ? 3 : 2) && fields.has('name') && isBelievable(Number(fields.get('timestamp')));
  const isJob = isBareJob || (fields.has('timestamp') && JOB_FIELDS.some((name) => fields.has(name)));
  const delay = fields.has('delay') ? 0 : (parseOptions(fields.get('opts'))?.delay ?? 0);
  const job = delay ? new Map(fields).set('delay', String(delay)) : fields;
  // Options on their own only reveal a fault if the delay is a date.
  if (isJob || isBelievable(delay)) keyOf(prefix + (fields.get('id') ?? UNNAMED_JOB)).recordFields(job, isJob);
  else if (key !== undefined && next > 0) keyOf(`${prefix}repeat`).recordScores([{ member: key, score: next }]);
  else if (areCounts([...fields.keys()]) && counts.every(([, count]) => count >= 0)) {
    for (const [part, count] of counts) keyOf(prefix + part).recordSize(count);
  } else if (META_FIELDS.some((name) => fields.has(name))) {
    // `getMeta()` reports `paused: false` when the hash has no such field.
    const stored = [...fields].filter(([, value]) => value !== 'false');
    keyOf(`${prefix}meta`).recordFields(stored, true);
  }
}

/** Uses the queue named in the fields, if there is one. */
function prefixOf(fields: ReadonlyMap<string, string>, defaultPrefix: string): string {
  const qualified = fields.get('queueQualifiedName');
  if (qualified) return `${qualified}:`;
  const [, name] = [...fields].find(([field]) => /^queue(?:name)?$/i.test(field)) ?? [];
  const isOtherQueue = name && /^[\w.{}-]+$/.test(name) && !defaultPrefix.endsWith(`:${name}:`);
  return isOtherQueue ? `bull:${name}:` : defaultPrefix;
}

const META_FIELDS = ['paused', 'concurrency', 'max', 'opts.maxLenEvents'];
