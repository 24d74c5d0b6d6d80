/** Diagnoses keys outside BullMQ: other queue systems, home-made queues and leaderboards. */
import { quantity } from '#lib/words.ts';
import { isBelievable, isTime, meaningOf, timeOf } from '#engine/queue/index.ts';
import { formatScore } from '#engine/redis/index.ts';
import { factsOfKey } from '../../facts/from-replies.ts';
import { positionAt, type KeyListing } from '../../facts/model/key-listing.ts';
import type { SystemName } from '../../facts/model/other-layouts.ts';
import type { PasteFacts } from '../../facts/subject.ts';
import { formatDue, formatMoment, jobCode, keyCode } from '../../format.ts';
import { LESSONS } from '../../lessons.ts';
import { offerPackedReading } from '../../pitfalls/packed-reading.ts';
import type { Finding } from '../finding.ts';
import { checkScores } from '../scores.ts';
import { MEANINGS } from './number.ts';

type Description = Pick<Finding, 'title'> & Partial<Finding>;

const SYSTEM_LESSONS: Partial<Record<SystemName, string>> = {
  Sidekiq: '/field-notes/sidekiq/',
  RQ: '/field-notes/an-rq-job/',
};

/** What a key’s name suggests when its layout is unknown. */
const NAME_HINTS: readonly (readonly [name: RegExp, hint: string])[] = [
  [
    /(?:^|[:_-])(?:processing|in[_-]?(?:progress|flight))(?::|$)/,
    'If workers move jobs here while they run, a crash leaves those jobs behind until your code requeues them.',
  ],
  [/^queue:[^:]+$/, 'If this is a Sidekiq queue, workers take jobs from its right-hand end.'],
  [/^queues:[^:]+$/, 'If this is a Laravel queue, workers take jobs from its left-hand end.'],
  [/^unacked$/, 'In Celery, it holds the tasks that workers have reserved, including those waiting for an ETA.'],
];

const RQ_STATUSES: ReadonlyMap<string, string> = new Map([
  ['queued', 'It needs a free worker that listens to the queue named in `origin`.'],
  ['scheduled', 'It will only be enqueued if a scheduler is running, as with `rq worker --with-scheduler`.'],
  ['deferred', 'It is waiting for the jobs that it depends on.'],
  ['failed', 'Call `job.latest_result()` to see the error.'],
]);

const PASTE_COMMAND = 'Paste the command together with its reply.';

const lessonFor = ({ system }: KeyListing): string => (system ? LESSONS.otherSystems : LESSONS.sortedSets);

/** Runs the score checks that make sense outside BullMQ. */
export function checkOtherKeys(keys: readonly KeyListing[], { now, clock }: PasteFacts): Finding[] {
  return keys.flatMap((key) => {
    const { system, set } = key;
    const context = { now, scope: set?.overdueFix ? 'due-times' : undefined, noun: system ? 'job' : 'member' } as const;
    const lesson = (system && SYSTEM_LESSONS[system]) ?? lessonFor(key);
    return checkScores(factsOfKey(key, clock), context).map((finding) => {
      if (finding.id !== 'overdue') return { ...finding, key, lesson };
      const evidence = finding.evidence!.with(1, `${system} normally moves a due job out of this set promptly.`);
      return { ...finding, key, lesson, evidence, fix: set?.overdueFix };
    });
  });
}

export function describeOtherKeys(keys: readonly KeyListing[], { now }: PasteFacts): Finding[] {
  return keys
    .toSorted((a, b) => celeryList(a).priority - celeryList(b).priority)
    .map((key) => {
      const words = followUp(key);
      const command = words && { words, purpose: `Shows the front of ${keyCode(key.name)}.` };
      return { severity: 'note', lesson: lessonFor(key), command, ...describeKey(key, keys, now) };
    });
}

/** The job that a worker takes next from another system’s list, if the paste shows it. */
export function nextInList(key: KeyListing, others: readonly KeyListing[]): string | undefined {
  if (!key.list?.end || moreUrgentList(key, others)) return undefined;
  return (key.list.end === 'left' ? key.source.first : key.source.last) ?? undefined;
}

function describeKey(key: KeyListing, others: readonly KeyListing[], now: number): Description {
  const { name, system, source, elements, set } = key;
  const label = `${system ? `${system} ` : ''}key ${keyCode(name)}`;
  if (source.exists === false) return { id: 'empty-key', title: `The ${label} is empty or doesn’t exist.` };
  if (system === 'asynq' && name.endsWith(':paused') && source.exists) {
    return {
      id: 'paused',
      severity: 'problem',
      title: 'The asynq queue is paused.',
      evidence: [`The ${label} exists.`],
      fix: 'Find out who paused it and why. The pause is stored in Redis, so restarting workers doesn’t end it.',
    };
  }
  const status = system === 'RQ' && source.field('status');
  if (status && RQ_STATUSES.has(status))
    return {
      id: 'other-job',
      title: `The RQ job has the status ${keyCode(status)}.`,
      evidence: [RQ_STATUSES.get(status)!],
    };
  if (key.meaning) return describeScores(key, now);
  if (name === '') {
    const title = `The paste lists ${quantity(elements.length, 'value')} without a key name.`;
    return { id: 'unnamed-values', title, fix: PASTE_COMMAND };
  }
  if (key.list && source.exists) return describeList(key, others);
  if (set && source.first)
    return {
      id: 'other-set',
      title: `The job ${jobCode(source.first)} is first in the ${label}.`,
      evidence: [`Each score is ${set.score}.`],
    };
  const size = source.size ?? elements.length;
  const hint = NAME_HINTS.find(([pattern]) => pattern.test(name))?.[1];
  const caveat = !system && 'The paste doesn’t show which library, if any, uses this key.';
  return {
    id: 'other-key',
    title:
      size > 0
        ? `The ${label} has ${source.size ? '' : 'at least '}${quantity(size, 'element')}.`
        : `The key ${keyCode(name)} belongs to ${system}.`,
    evidence: set ? [`Each score is ${set.score}.`] : [caveat, hint ?? false],
  };
}

function describeList(key: KeyListing, others: readonly KeyListing[]): Description {
  const { name, system, source, list } = key;
  const id = 'other-list';
  const label = `${system} list ${keyCode(name)}`;
  if (!list?.end)
    return {
      id,
      title: `The ${label} holds ${list?.holds}.`,
      evidence: source.size ? [`It has ${quantity(source.size, 'element')}.`] : [],
    };
  const evidence = [`Workers take jobs from its ${list.end}-hand end.`];
  if (system === 'Celery')
    evidence.push('Celery keeps a list for each priority step, and empties the lowest-numbered one first.');
  const urgent = moreUrgentList(key, others);
  if (urgent) return { id, title: `Jobs in the ${label} wait until ${keyCode(urgent.name)} is empty.`, evidence };
  const next = nextInList(key, others);
  if (next !== undefined) return { id, title: `The job ${jobCode(next)} is next in the ${label}.`, evidence };
  const title = source.size
    ? `The ${label} has ${quantity(source.size, 'waiting job')}.`
    : `The paste doesn’t show which job is next in the ${label}.`;
  return { id, title, evidence };
}

function describeScores(key: KeyListing, now: number): Description {
  const { name, elements, meaning = 'number', source, set, system } = key;
  const id = 'other-set';
  const index = source.reverseRanks ? elements.length - 1 : 0;
  const member = jobCode(elements[index]!.member);
  const score = elements[index]!.score!;
  const evidence = set ? [`In the ${system} set ${keyCode(name)}, each score is ${set.score}.`] : [];
  if (meaning !== 'number') evidence.push(`A typical score here looks like ${MEANINGS[meaning]}.`);
  // The meaning is that of most scores, which may not include this one.
  if (!isTime(meaning) || (!set && !isBelievable(timeOf(score, meaning)))) {
    if (name === '') return { id, title: describeUnnamedNumbers(key), fix: PASTE_COMMAND };
    const isLeader = source.reverseRanks && positionAt(key, index) === 1;
    const standing = isLeader
      ? 'leads with a score of'
      : `has the ${source.reverseRanks ? 'highest' : 'lowest'} score shown,`;
    // JavaScript would round the last digits of a large integer.
    const exact = Number.isInteger(score) && Math.abs(score) < 1e21 ? BigInt(score) : score;
    return { id, title: `The member ${member} ${standing} ${exact}.`, evidence: [...evidence, ...explainScores(key)] };
  }
  const time = timeOf(score, meaning);
  if (set?.overdueFix) return { id, title: `The ${system} job ${member} ${formatDue(time, now)}.`, evidence };
  // A set that is read from the top is often a leaderboard, whose points can resemble timestamps.
  if (!system && source.reverseRanks)
    return {
      id,
      title: `The member ${member} has the highest score shown, ${formatScore(score)}.`,
      evidence: [`If the scores are times, this one is ${formatMoment(time, now)}.`, ...explainScores(key)],
    };
  if (!set && time < now)
    evidence.push('If the scores are due times and the output is recent, this member is overdue.');
  return {
    id,
    title: `The member ${member} has the ${source.reverseRanks ? 'latest' : 'earliest'} time shown, ${formatMoment(time, now)}.`,
    evidence: system ? evidence : [...evidence, ...explainScores(key)],
  };
}

/** Without a command, pairs may not be a sorted set at all, so this only says what the numbers look like. */
function describeUnnamedNumbers({ source }: KeyListing): string {
  for (const { member, score } of source.entries) {
    const meaning = meaningOf(score);
    if (meaning !== 'number') return `The number beside ${jobCode(member)} looks like ${MEANINGS[meaning]}.`;
  }
  return 'These numbers don’t look like timestamps or BullMQ scores.';
}

/** Explains the scores that most often surprise people. */
function explainScores({ source: { entries } }: KeyListing): readonly (string | false)[] {
  const scores = entries.map(({ score }) => score).filter(Number.isFinite);
  return [
    scores.some((score) => Math.abs(score) > Number.MAX_SAFE_INTEGER) &&
      'Scores are 64-bit floats, so integers above 2⁵³ may be rounded. Use smaller scores, or keep the exact values in a hash.',
    scores.some((score) => !Number.isInteger(score)) &&
      'Most decimal fractions have no exact binary form, so Redis may print extra digits.',
    new Set(scores).size < scores.length &&
      'Members with equal scores are sorted lexicographically. A reversed range also reverses that order.',
    offerPackedReading(entries[0]!.score) ?? false,
  ];
}

/** Celery appends a separator and the priority step to a queue’s name, except for step 0. */
function celeryList({ name, system }: KeyListing): { readonly queue: string; readonly priority: number } {
  const suffix = system === 'Celery' ? /(?:\p{Cc}{2}|:)(\d)$/u.exec(name) : null;
  return { queue: name.slice(0, suffix?.index), priority: Number(suffix?.[1] ?? 0) };
}

function moreUrgentList(key: KeyListing, others: readonly KeyListing[]): KeyListing | undefined {
  const { queue, priority } = celeryList(key);
  return others.find(
    (other) => other.source.exists && celeryList(other).queue === queue && celeryList(other).priority < priority,
  );
}

/** A bounded read of the front of a key, unless the paste already shows it. */
function followUp({ name, source, set, list }: KeyListing): readonly string[] | undefined {
  if (name === '') return undefined;
  if (set && source.head === undefined) return ['ZRANGE', name, '0', '9', 'WITHSCORES'];
  if (list?.end === 'right') return source.last === undefined ? ['LRANGE', name, '-10', '-1'] : undefined;
  return list && source.first === undefined ? ['LRANGE', name, '0', '9'] : undefined;
}
