/** Divides the input into subjects, and gathers everything that is known about each one before any rule runs. */
import { group, sort } from 'd3-array';
import type { PackedSet } from '#engine/queue/index.ts';
import { toText } from '#engine/redis/index.ts';
import type { ParsedInput } from '../parse/input.ts';
import type { Snapshot } from '../snapshot/schema.ts';
import { factsFromReplies } from './from-replies.ts';
import { factsFromSnapshot } from './from-snapshot.ts';
import type { KeyListing } from './model/key-listing.ts';
import { buildModel } from './model/paste-model.ts';
import { READY_PARTS, UNNAMED_PREFIX, type PastedQueue } from './model/pasted-queue.ts';
import { nextJob } from './next-job.ts';
import { MAX_DIAGNOSED, type PasteFacts, type SubjectFacts, type Topic } from './subject.ts';

/**
 * Returns the subjects in the order that decides between equally important findings.
 * @param pastedAt Unix time in ms, used if the input has no clock of its own
 * @param readAs how to read scores pasted without a command; guessed by default
 */
export function gatherFacts(
  input: ParsedInput,
  pastedAt: number,
  readAs?: PackedSet,
): { readonly paste: PasteFacts; readonly subjects: readonly SubjectFacts[] } {
  const model = buildModel(input.paste, readAs);
  const now = model.clock?.time ?? input.snapshots.at(-1)?.now ?? pastedAt;
  const paste = { ...input.paste, ...input.messages, ...model, numbers: model.numbers.slice(0, MAX_DIAGNOSED), now };
  const topicSubject = (topic: Topic, server = {}): SubjectFacts => ({
    kind: 'other',
    sources: [{ server, topic, paste }],
  });
  const subjects = [
    ...queueSubjects(input.snapshots, paste),
    topicSubject('prefixes'),
    topicSubject('fragments'),
    ...otherKeySubjects(paste),
    topicSubject('numbers'),
    topicSubject('commands'),
    topicSubject('messages', paste.server),
  ];
  return { paste, subjects };
}

/** Pasted server details can explain a queue’s state, so they join the first queue with replies, or the only one. */
function queueSubjects(snapshots: readonly Snapshot[], paste: PasteFacts): SubjectFacts[] {
  const subjects = new Map(snapshots.map((snapshot) => [`${snapshot.queue}:`, snapshotSubject(snapshot)]));
  // If some queues must be left out, those that may be stuck are kept.
  const queues =
    paste.queues.length > MAX_DIAGNOSED ? sort(paste.queues, (queue) => -suspicionOf(queue)) : paste.queues;
  for (const [index, queue] of queues.slice(0, MAX_DIAGNOSED).entries()) {
    const facts = factsFromReplies(queue, paste.now, paste.clock);
    const pasted = { queue, next: nextJob(queue, facts), now: paste.now };
    const key = toText(queue.keyPrefix);
    const subject = subjects.get(key) ?? { kind: 'bullmq', queue: nameOf(queue), sources: [] };
    const hasLock = facts.hasLock || !!subject.sources[0]?.queue?.hasLock;
    const source = { server: index === 0 ? paste.server : {}, queue: { ...facts, hasLock }, pasted };
    subjects.set(key, { ...subject, sources: [...subject.sources, source] });
  }
  const all = [...subjects.values()];
  if (all.length > 1 || paste.queues.length > 0) return all;
  return all.map((subject) => ({ ...subject, sources: [...subject.sources, { server: paste.server }] }));
}

/** Rates how likely a queue is to be stuck: 1 if jobs are waiting, and 2 if none is active either. */
function suspicionOf(queue: PastedQueue): number {
  const isWaiting = READY_PARTS.some((part) => queue.part(part)?.exists);
  return Number(isWaiting) + Number(isWaiting && !queue.part('active')?.exists);
}

function snapshotSubject(snapshot: Snapshot): SubjectFacts {
  const colon = snapshot.queue.lastIndexOf(':');
  const queue = { prefix: snapshot.queue.slice(0, Math.max(colon, 0)), name: snapshot.queue.slice(colon + 1) };
  return { kind: 'bullmq', queue, snapshot, sources: [factsFromSnapshot(snapshot)] };
}

function nameOf({ keyPrefix, name, prefix }: PastedQueue): SubjectFacts['queue'] {
  return keyPrefix === UNNAMED_PREFIX ? undefined : { name: toText(name), prefix: toText(prefix) };
}

/** Groups the keys outside BullMQ by system, keeping the most informative ones. */
function otherKeySubjects(paste: PasteFacts): SubjectFacts[] {
  const others = paste.listings.filter(({ queue }) => !queue).toSorted((a, b) => detailOf(b) - detailOf(a));
  return [...group(others, ({ system }) => system)].map(([system, keys]) => ({
    kind: 'other',
    system,
    sources: [{ server: {}, otherKeys: keys.slice(0, MAX_DIAGNOSED), paste }],
  }));
}

function detailOf(key: KeyListing): number {
  const holdsJobs = !key.system || key.set || key.list;
  if (key.elements.length > 0) return holdsJobs ? 4 : 2;
  if (key.source.size) return holdsJobs ? 3 : 2;
  return key.set || key.list || key.name.endsWith(':paused') ? 1 : 0;
}
