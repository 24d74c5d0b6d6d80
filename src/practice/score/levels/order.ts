/** Judges the levels whose goal is an order, and stages the jobs that show the result. */
import { code } from '#lib/words.ts';
import { cross } from 'd3-array';
import { exactScore } from '../formula/exact.ts';
import { scoreOf, type Formula } from '../formula/formula.ts';
import { findCause, type Cause } from '../search/cause.ts';
import { findPair } from '../search/find-pair.ts';
import { variableOf, type Ordering, type Pair } from '../search/ordering.ts';
import { describeVariable, sumOf, type Job } from './facts.ts';
import type { LinePicture, Outcome, Sum } from './outcome.ts';
import { ScoredSet } from './scored-set.ts';

export interface OrderRules {
  readonly ordering: Ordering;
  readonly jobs: readonly Job[];
  /** Why a job should run first, for each key, as in “is more urgent”. */
  readonly claims: Readonly<Record<string, string>>;
  /** Names for a pair from the variables' whole ranges. Without them, only `jobs` are tried. */
  readonly pairNames?: readonly [first: string, second: string];
}

const findKey = ({ keys }: Ordering, a: Job, b: Job): Ordering['keys'][number] | undefined =>
  keys.find(({ name }) => a.values.get(name) !== b.values.get(name));

function compare(ordering: Ordering, a: Job, b: Job): number {
  const key = findKey(ordering, a, b);
  return key ? (a.values.get(key.name)! - b.values.get(key.name)!) * (key.isDescending ? -1 : 1) : 0;
}

/** Adds the jobs to a sorted set. Returns it, with a function that builds a picture of its current state. */
function enqueue(formula: Formula, ordering: Ordering, jobs: readonly Job[]): [ScoredSet, () => LinePicture] {
  const redis = new ScoredSet();
  for (const { name, values } of jobs) redis.add(name, scoreOf(formula, values, name));
  const variables = ordering.keys.map(({ name }) => variableOf(ordering, name));
  // A pair's arrival numbers can be too long for a stamp.
  const stamped = jobs.length > 2 ? variables.find(({ kind }) => kind === 'counter') : undefined;
  const listed = variables.filter((variable) => variable !== stamped);
  const { isHighestFirst } = ordering;
  const jobOf = (member: string): Job => jobs.find(({ name }) => name === member)!;

  function capture(): LinePicture {
    const state = redis.capture();
    const set = (isHighestFirst ? state.set.toReversed() : state.set).map(({ member, score }, rank, line) => ({
      member,
      score,
      facts: listed.map((variable) => describeVariable(variable, jobOf(member), jobs)),
      stamp: stamped && jobOf(member).values.get(stamped.name),
      isWronged: line.slice(0, rank).some((ahead) => compare(ordering, jobOf(member), jobOf(ahead.member)) < 0),
    }));
    return { ...state, scene: 'line', set, sums: [], capacity: jobs.length, factRows: listed.length, isHighestFirst };
  }
  return [redis, capture];
}

function listSums(formula: Formula, cause: Cause, jobs: readonly Job[]): Sum[] {
  return jobs.map((job) => ({
    ...sumOf(formula, job),
    exact: cause.kind === 'rounding' ? exactScore(formula, job.values) : undefined,
  }));
}

/**
 * Builds the picture of a pair.
 * @param names for the first and second job; in a tie, Redis must pop the second first
 * @param cause why the pair is in the wrong order, if it is. The picture then has an arrow and the arithmetic.
 */
export function stagePair(
  formula: Formula,
  ordering: Ordering,
  pair: Pair,
  names: readonly [string, string],
  cause?: Cause,
): LinePicture {
  const jobs = [
    { name: names[1], values: pair.second },
    { name: names[0], values: pair.first },
  ];
  const [, capture] = enqueue(formula, ordering, jobs);
  if (!cause) return capture();
  return { ...capture(), focus: names[0], overtaker: names[1], sums: listSums(formula, cause, jobs) };
}

function describeFault(claim: string, cause: Cause, { sums: [second, first] }: LinePicture): string {
  const opening = `${code(first!.name)} ${claim}, but`;
  if (cause.kind === 'rounding' || cause.kind === 'wrap')
    return `${opening} runs after ${code(second!.name)}. ${cause.text}`;
  if (first!.score === second!.score)
    return `${opening} ${code(second!.name)} has the same score, and Redis sorts a tie by name.`;
  return `${opening} ${code(second!.name)} has the lower score.`;
}

/** Tries the level's own jobs, and then searches the ranges for a pair. @throws {NotFiniteError} */
export function judgeOrder({ ordering, jobs, claims, pairNames }: OrderRules, formula: Formula): Outcome {
  const [redis, capture] = enqueue(formula, ordering, jobs);
  const picture = capture();
  const rankOf = ({ name }: Job): number => picture.set.findIndex(({ member }) => member === name);
  const wanted = jobs.toSorted((a, b) => compare(ordering, a, b));
  const couples = cross(wanted, wanted.toReversed()).filter(([a, b]) => compare(ordering, a, b) < 0);
  const swapped = couples.find(([a, b]) => rankOf(a) > rankOf(b));
  const wrong = swapped ?? couples.find(([a, b]) => picture.set[rankOf(a)]!.score === picture.set[rankOf(b)]!.score);
  if (wrong) {
    const [first, second] = wrong;
    const pair = { first: first.values, second: second.values, key: findKey(ordering, first, second)!.name };
    const cause = findCause(formula, ordering, pair);
    const sums = listSums(formula, cause, [second, first]);
    const exchanges = picture.exchanges.filter(({ command }) => command.at(-1) === first.name);
    const blamed = { ...picture, exchanges, sums, focus: first.name, overtaker: swapped && second.name };
    const luck = `${code(first.name)} and ${code(second.name)} have the same score. They are only in order because of their names.`;
    return { fault: swapped ? describeFault(claims[pair.key]!, cause, blamed) : luck, pictures: [blamed] };
  }

  const pair = pairNames && findPair(formula, ordering).pair;
  if (pair) {
    const cause = findCause(formula, ordering, pair);
    const later = stagePair(formula, ordering, pair, pairNames, cause);
    return {
      fault: `In a later pair, ${describeFault(claims[pair.key]!, cause, later)}`,
      pictures: [later],
    };
  }
  const pictures = [picture];
  while (redis.pop()) pictures.push(capture());
  return { fault: undefined, pictures };
}
