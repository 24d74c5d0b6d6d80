import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileBefore } from '#practice/build/steps/index.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { checkQueue } from './check-queue.ts';
import { RULES, type RuleName } from './rules.ts';
import { STEP_COUNT } from './steps.ts';

const fixture = (name: string): string => readFileSync(new URL(`fixtures/${name}.js`, import.meta.url), 'utf8');
const edit = (step: number, before: string, after: string): string =>
  patch(fileBefore(step + 1).source, [before, after]);

const MISTAKES: readonly [mistake: string, source: string, rules: RuleName[]][] = [
  ['a job that is early', fixture('independent/0-rounds-to-seconds'), ['neverEarly']],
  ['a job that never comes', fileBefore(1).source, ['delivery']],
  ['jobs out of order', fixture('independent/0-due-jobs-in-added-order'), ['dueOrder']],
  ['a job that is not removed', edit(1, 'redis.zrem(', 'redis.zscore('), ['once']],
  ['a changed id', fixture('independent/0-splits-id-at-colon'), ['ids']],
  ['a lost race', fileBefore(2).source, ['oneWorker']],
  ['a wrong due time', fixture('independent/2-clamps-to-now'), ['nextDue']],
  ['a due time for an empty queue', edit(3, 'Number(score) : null', 'Number(score) : 0'), ['emptyQueue']],
  ['priorities out of order', fixture('independent/3-compares-priorities-as-text'), ['priority']],
  ['a blocked queue', fixture('independent/3-urgent-future-job-blocks'), ['delivery', 'notDue']],
  ['a tie out of order', fixture('independent/4-ties-sort-by-id'), ['arrival']],
  [
    'a counter that expires',
    edit(5, "incr('arrivals');", "incr('arrivals'); await redis.expire('arrivals', 60);"),
    ['arrival', 'idle'],
  ],
  ['a counter that overflows', fixture('independent/4-sequence-overflows-band'), ['priority', 'overflow']],
  ['a short lease', fixture('independent/5-lease-counts-from-due-time'), ['lease']],
  ['a lease that never ends', fixture('independent/5-returns-only-once'), ['lease']],
  ['a returned job that is overtaken', fixture('independent/5-reclaims-only-when-idle'), ['keepsPriority']],
  [
    'a finished job that returns',
    edit(6, ".zrem('active', id).zrem('ready', id).hdel('priorities', id)", ''),
    ['finished'],
  ],
  ['a crash in take()', fixture('independent/5-removes-then-leases'), ['lease', 'crashInTake']],
  ['a crash in add()', fixture('independent/5-visible-before-priority'), ['crashInWrite']],
  ['a crash in finish()', fixture('two-command-finish'), ['crashInWrite']],
  [
    'a job that is added during another add()',
    edit(
      6,
      '  await transaction.exec();',
      "  const isBusy = !(await redis.set('lock', 1, 'PX', 5000, 'NX')); if (isBusy) return; await transaction.del('lock').exec();",
    ),
    ['priority', 'overlap'],
  ],
  ['an error', edit(1, 'redis.zadd(', 'redis.store('), []],
];

test.each(MISTAKES)('quotes the rules broken by %s', async (_, source, rules) => {
  const { failure } = await checkQueue({ file: { name: 'queue.js', source }, lastStep: STEP_COUNT });
  expect(failure?.rules, failure?.message).toEqual(rules);
});

test('every rule is quoted by some failure, apart from the one that only permits something', () => {
  const quoted = new Set<string>(MISTAKES.flatMap(([, , rules]) => rules));
  expect(Object.keys(RULES).filter((name) => !quoted.has(name))).toEqual(['loser']);
});
