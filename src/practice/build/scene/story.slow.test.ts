import { readdirSync, readFileSync } from 'node:fs';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { checkQueue, recordDemo } from '#engine/checker/execution.ts';
import { demoSchema } from '#engine/checker/index.ts';
import { fileBefore } from '../steps/index.ts';
import { hidesFailure, tellStory } from './story.ts';

const FIXTURES = 'src/engine/checker/queue/fixtures/independent';
const fixture = (name) => ({ name, source: readFileSync(`${FIXTURES}/${name}`, 'utf8') });
const solution = (step, from = '', to = '') => ({
  name: 'queue.js',
  source: fileBefore(step + 1).source.replace(from, to),
});

async function play(file, step, replay?) {
  const story = tellStory(v.parse(demoSchema, await recordDemo({ file, step, replay })));
  return { ...story, outcome: story.moments.at(-1).sentence };
}

test.each([
  [1, 'A email 3, A invoice 6, A report 9'],
  [2, 'A email 3, B invoice 6, A report 9'],
  [3, 'A email 3, A invoice 6, A report 9'],
  [4, 'A reset 8, A backup 9, A alert 12'],
  [5, 'A reset 1, A zeta 2, A alpha 3, A mid 4'],
  [6, 'A invoice 8, B email 20, B invoice 38'],
])('records who gets each job, and when, from our solution to step %i', async (step, expected) => {
  const { deliveries, hasFault } = await play(solution(step), step);
  expect(deliveries.map(({ take }) => `${take.actor.at(-1)} ${take.id} ${take.at / 1000}`).join(', ')).toBe(expected);
  expect(hasFault).toBe(false);
});

// A fixture's name starts with the number of steps that it passes.
test.each(readdirSync(FIXTURES).filter((name) => !name.startsWith('0')))(
  'shows no fault in the steps that %s passes',
  async (name) => {
    const steps = Array.from({ length: Number(name[0]) }, (_, index) => index + 1);
    const stories = await Promise.all(steps.map((step) => play(fixture(name), step)));
    expect(stories.filter(({ hasFault }) => hasFault).map(({ step, outcome }) => `${step}: ${outcome}`)).toEqual([]);
  },
  60_000,
);

const TAKE = 'take(redis) {';
const NEXT_DUE = 'nextDue(redis) {';
test.each([
  ['stores nothing', fileBefore(1), 1, /never reached a worker/],
  [
    'ignores the due time',
    solution(1, TAKE, `${TAKE} return (await redis.zpopmin('delayed'))[0] ?? null;`),
    1,
    /`email` ran 2 s early/,
  ],
  ['adds too long a delay', solution(1, '+ delay', '+ delay + 2000'), 1, /`email` ran 2 s late/],
  ['never removes a job', solution(1, 'zrem', 'zscore'), 1, /more than once.*stopped the run early/],
  ['returns an array', solution(1, TAKE, `${TAKE} return [];`), 1, /`\[]`, which is not a job’s id/],
  ['throws', solution(1, TAKE, `${TAKE} oops();`), 1, /threw an error.*oops/],
  ['hangs', solution(1, TAKE, `${TAKE} await new Promise(() => {});`), 1, /never returns/],
  ['gives no due time', solution(3, NEXT_DUE, `${NEXT_DUE} return null;`), 3, /had to poll/],
  ['oversleeps', solution(3, NEXT_DUE, `${NEXT_DUE} return 1e300;`), 3, /never reached a worker/],
  ['wakes every millisecond', solution(3, NEXT_DUE, `${NEXT_DUE} return Date.now() + 1;`), 3, /stopped the run early/],
  ['ignores priorities', solution(3), 4, /`backup` ran before `reset`/],
  ['breaks ties by name', solution(4), 5, /`alpha` ran before `zeta`/],
  ['has no leases', solution(5), 6, /`invoice` did not come back/],
  ['has short leases', solution(6, '30_000', '5000'), 6, /came back after only 5 s/],
])('says what happened to a queue that %s', async (_, file, step, expected) => {
  expect(await play(file, step)).toMatchObject({ hasFault: true, outcome: expect.stringMatching(expected) });
});

test.each(['1-claim-deleted-too-soon.js', '1-loser-releases-lock.js', '5-removes-then-leases.js'])(
  'plays the order in which %s failed',
  async (name) => {
    const { failure } = await checkQueue({ file: fixture(name), lastStep: 6 });
    expect(await play(fixture(name), failure.step, failure.replay)).toMatchObject({
      isFailedCase: true,
      hasFault: true,
      failure: { job: failure.replay.jobs[0] },
    });
  },
  120_000,
);

async function playFailure(file) {
  const { failure } = await checkQueue({ file, lastStep: 6 });
  return play(file, failure.step, failure.replay);
}

test('plays a failed case that is not a race, and marks the job that overtook', async () => {
  const story = await playFailure(solution(6, 'transaction.exec', "transaction.expire('arrivals', 60).exec"));
  expect(hidesFailure(story)).toBe(false);
  expect(story.missing).toEqual(['zeta']);
  expect(story.deliveries).toMatchObject([{ take: { id: 'alpha' }, note: 'too soon' }]);
});

test.each([
  ['has too many jobs', solution(5, '0, 100', '0, 5')],
  ['is an error', solution(1, TAKE, `${TAKE} oops();`)],
  ['is a wrong due time', solution(3, 'Number(score)', 'score')],
])('draws no scene for a failure that %s', async (_, file) => {
  expect(hidesFailure(await playFailure(file))).toBe(true);
});

test('records the keys whenever they change', async () => {
  const { states } = await play(solution(1), 1);
  expect(states.map(({ keys }) => keys[0]?.size ?? 0)).toEqual([1, 2, 3, 2, 1, 0]);
});
