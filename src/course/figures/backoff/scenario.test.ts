import { MAIL } from '#engine/queue/keys.ts';
import { fireTime } from '#engine/queue/scores.ts';
import { Replay } from '#engine/replay/index.ts';
import { sum } from 'd3-array';
import { expect, test } from 'vitest';
import { OPENS } from '../shared/data/jobs.ts';
import { backoff, JOB, retriesOf, type BackoffState } from './scenario.ts';

const viewOf = async (link: string): Promise<ReturnType<Replay<unknown, never>['view']>> => {
  const replay = new Replay(backoff);
  await replay.open(link);
  return replay.view();
};
const sentenceAfter = async (link: string): Promise<string> => (await viewOf(link)).frame.sentence;

test('doubles each delay', () => {
  const retries = retriesOf({ delay: 1000, attempts: 6, isCapped: false });
  expect(retries.map(({ delay }) => delay)).toEqual([1000, 2000, 4000, 8000, 16_000]);
  expect(retries.map(({ at }) => at)).toEqual([1000, 3000, 7000, 15_000, 31_000]);
});

test('waits six days for attempt 21 without a cap', () => {
  const { delay, at } = retriesOf({ delay: 1000, attempts: 21, isCapped: false }).at(-1)!;
  expect(delay).toBe(524_288_000);
  expect(delay / 86_400_000).toBeCloseTo(6.07);
  expect(at / 86_400_000).toBeCloseTo(12.14);
});

test('stops doubling at the cap, and adds attempts to keep trying for just as long', () => {
  const retries = retriesOf({ delay: 1000, attempts: 6, isCapped: true });
  expect(retries.map(({ at }) => at / 1000)).toEqual([1, 3, 7, 11, 15, 19, 23, 27, 31]);
  for (let attempts = 2; attempts <= 21; attempts += 1) {
    const endOf = (isCapped: boolean): number => retriesOf({ delay: 1001, attempts, isCapped }).at(-1)!.at;
    expect(endOf(true)).toBe(endOf(false));
  }
});

test('starts a new run when the cap is switched on', async () => {
  const { moments } = await viewOf('1.run.cap-on');
  expect(moments[0]).toMatchObject({
    time: 0,
    state: { current: 1 },
    sentence: 'In this run, the delay stops doubling at 4 s, and `invoice` gets 10 attempts.',
  });
});

test('scores the job by the time of its next retry', async () => {
  const { keys, sentence } = (await viewOf('1.fail.fail')).frame;
  const [{ member, score } = { member: '', score: 0 }, ...others] = keys.sortedSet(MAIL.delayed);
  expect([member, fireTime(score), others]).toEqual([JOB, OPENS + 7000, []]);
  expect(sentence).toBe('`invoice` waits 4 s for attempt 4 of 6, and the service is still down.');
  expect(await sentenceAfter(`1.attempts-2.fail`)).toMatch(/^This is the last attempt/);
});

test('clamps the current retry when attempts are reduced', async () => {
  expect((await viewOf('1.fail.fail.fail.attempts-3')).frame.state).toMatchObject({ attempts: 3, current: 2 });
});

test('skips removed actions in old links', async () => {
  const { frame, problem } = await viewOf('1.jobs-1000.delay-2000.jitter-50.fail');
  expect(frame.state).toMatchObject({ delay: 2000, attempts: 6, current: 2 });
  expect(problem).toContain('this figure has no step “jobs”');
});

test.each([
  ['1.run', 'attempt 6 of 6, which runs 13 s after'],
  ['1.run.outage-7000', 'attempt 4 of 6, which runs just as'],
  ['1.cap-on', 'waits 4 s for attempt 7 of 10, which runs 1 s after'],
  ['1.cap-on.cap-off', 'attempt 6 of 6, which runs 13 s after'],
  ['1.cap-on.outage-32000', 'attempt 10 of 10. The service is still down, so the job fails'],
  ['1.cap-on.outage-32000.attempts-2', 'attempt 2 of 2'],
  ['1.outage-32000', 'the job fails'],
  ['1.attempts-20.outage-345600000', 'attempt 20 of 20, which runs 2 d 1 h after'],
])('%s reports "%s"', async (link, text) => {
  expect(await sentenceAfter(link)).toContain(text);
});

test('extends the outage to cover every failed attempt', async () => {
  expect((await viewOf('1.run.delay-2000')).frame.state).toMatchObject({ current: 5, outage: 34_000 });
});

test('rests after each failure, then plays the wait for twice as long as the last, with the job scored by its next retry', async () => {
  const { moments } = await viewOf('1.run');
  const waits = [1, 2, 3, 4, 5].map((retry) =>
    moments.filter(({ state }) => (state as BackoffState).current === retry),
  );
  for (const [rest, takeOff] of waits) expect(takeOff!.time).toBe(rest!.time);
  const lengths = waits.map((wait) => sum(wait.slice(1), ({ ms }) => ms));
  expect(lengths.map((ms) => Math.round(ms / lengths[0]!))).toEqual([1, 2, 4, 8, 16]);
  expect(waits.map(([first]) => fireTime(first!.keys.sortedSet(MAIL.delayed)[0]!.score) - OPENS)).toEqual([
    1000, 3000, 7000, 15_000, 31_000,
  ]);
  expect(moments.find(({ sentence }) => sentence.startsWith('The service is back'))?.time).toBe(18_000);
});

test('says when a longer base delay has extended the outage', async () => {
  expect(await sentenceAfter('1.run.delay-2000')).toBe(
    'The outage has been extended to 34 s, so that attempt 5 still fails.',
  );
  expect(await sentenceAfter('1.run.delay-1100')).toContain('after the service recovers');
});

test('gives a time of over a minute in minutes and seconds', () => {
  const { sentence } = new Replay(backoff, '1.run.delay-5000').view().frame;
  expect(sentence).toContain('extended to 1 min 25 s');
});

test.each([
  ['1.attempts-4.delay-300000', true],
  ['1.delay-30000', false],
  ['1.attempts-21.cap-on.delay-300000', false],
])('judges whether %s sets a base delay of 300000 ms without the cap', async (link, isReached) => {
  expect(backoff.goals[0].isReached((await viewOf(link)).frame)).toBe(isReached);
});
