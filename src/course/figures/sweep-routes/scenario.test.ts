import { jobKey, MAIL } from '#engine/queue/keys.ts';
import { Queue } from '#engine/queue/queue.ts';
import { loadScripts } from '#engine/queue/scripts.ts';
import { Scripting } from '#engine/lua/index.ts';
import { Redis } from '#engine/redis/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { DELAYED, RANKED, WAITING } from '../shared/scenarios/delayed-jobs.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { DELAY, sweepRoutes } from './scenario.ts';

const frameAfter = (link: string) => new Replay(sweepRoutes, link).view().frame;
const delayedAfter = (link: string) =>
  frameAfter(link)
    .keys.sortedSet(MAIL.delayed)
    .map(({ member }) => member);

test('routes jobs by priority in due order, ignoring lifo', () => {
  const { keys, sentence } = frameAfter('1.clock-11.sweep');
  expect(keys.list(MAIL.wait)).toEqual(['resize', 'digest', 'bill']);
  expect(keys.sortedSet(MAIL.prioritized)).toEqual([
    { member: 'alert', score: 2 ** 32 + 3 },
    { member: 'audit', score: 2 * 2 ** 32 + 1 },
    { member: 'report', score: 2 * 2 ** 32 + 2 },
  ]);
  expect(sentence).toBe('The worker swept 2 jobs to the wait list and 2 jobs to the prioritized set.');
});

test('names the destination of a single job', () => {
  expect(frameAfter('1.sweep').sentence).toBe('The worker swept `report` to the prioritized set.');
});

test('changing a delayed job’s priority only writes its hash', () => {
  const { sentence, exchanges } = frameAfter('1.prioritize-digest-3');
  expect(exchanges.map(({ command }) => command)).toEqual([['HSET', 'emq:mail:digest', 'priority', '3']]);
  expect(sentence).toBe('`digest` now has priority 3. That is stored in its hash, so its score is unchanged.');
  expect(delayedAfter('1.prioritize-digest-3')).toEqual(delayedAfter(''));
  expect(frameAfter('1.prioritize-digest-3.clock-8.sweep').keys.sortedSet(MAIL.prioritized)).toContainEqual({
    member: 'digest',
    score: 3 * 2 ** 32 + 3,
  });
  expect(frameAfter('1.sweep.prioritize-report-0').sentence).toMatch(/^`report` is not delayed/);
});

test('time alone moves nothing, and a sweep takes only what is due', () => {
  expect(delayedAfter('1.clock-20')).toHaveLength(4);
  expect(delayedAfter('1.clock-4.sweep')).toHaveLength(4);
  expect(delayedAfter('1.clock-8.sweep')).toEqual(['resize']);
});

test('refuses a fifth added job', () => {
  expect(delayedAfter('1.add-0-fifo.add-1-lifo')).toContain('refund');
  expect(frameAfter(`1${'.add-0-fifo'.repeat(5)}`).sentence).toMatch(/no room/);
});

test('matches BullMQ’s script', async () => {
  const scripting = new Scripting();
  const redis = new Redis({ commands: scripting.commands });
  let now = OPENS;
  const scripts = await loadScripts('addStandardJob', 'addPrioritizedJob', 'addDelayedJob', 'pause', 'moveToActive');
  const queue = new Queue(redis, 'mail', { scripts, now: () => now });
  queue.add('send', {}, { jobId: WAITING });
  queue.add('send', {}, { jobId: RANKED.id, priority: RANKED.tier });
  const added = { id: 'export', priority: 3, lifo: false, due: OPENS + 5_000 + DELAY };
  for (const { id, priority, lifo, due } of [...DELAYED, added]) {
    queue.add('send', {}, { jobId: id, priority, lifo, delay: due - OPENS });
  }
  // A worker that asks while the queue is paused sweeps and takes nothing.
  expect(redis.call('EXISTS', MAIL.marker)).toBe(1);
  queue.pause();
  // As the lesson says: the pause deletes the marker, and a sweep sets none while it lasts.
  expect(redis.call('EXISTS', MAIL.marker)).toBe(0);
  now = OPENS + 9_000;
  queue.moveToActive('token');
  expect(redis.call('EXISTS', MAIL.marker)).toBe(0);

  const { keys } = frameAfter('1.clock-5.add-3-fifo.clock-9.sweep');
  for (const key of [MAIL.delayed, MAIL.prioritized]) {
    const members = keys.sortedSet(key).flatMap(({ member, score }) => [member, String(score)]);
    expect(redis.call('ZRANGE', key, '0', '-1', 'WITHSCORES')).toEqual(members);
  }
  expect(redis.call('LRANGE', MAIL.wait, '0', '-1')).toEqual(keys.list(MAIL.wait));
  expect(redis.call('GET', MAIL.pc)).toBe(keys.string(MAIL.pc));
  expect(redis.call('HGET', jobKey(MAIL, 'alert'), 'delay')).toBe('0');
  expect(redis.call('HGET', jobKey(MAIL, 'resize'), 'delay')).toBe('11000');
});

test('nothing moves until the worker calls, and then each job passes through the fork', () => {
  const { moments, frame } = new Replay(sweepRoutes, '1.finish').view();
  const busy = moments.filter(({ state }) => state.worker === 'busy');
  expect(busy.map(({ keys }) => keys.sortedSet(MAIL.delayed).length)).toEqual([4, 4, 4, 4]);
  expect(moments.flatMap(({ state }) => state.held ?? [])).toEqual(['report', 'digest', 'alert']);
  expect(frame.keys.sortedSet(MAIL.prioritized)).toEqual(
    frameAfter('1.clock-8.sweep').keys.sortedSet(MAIL.prioritized),
  );
  expect(delayedAfter('1.finish.again')).toEqual(delayedAfter(''));
});

test('Finish job sweeps only after the running job is done, and then takes the job that was waiting', () => {
  const { moments, frame } = new Replay(sweepRoutes, '1.clock-12.next').view();
  expect(moments[0].state.worker).toBe('finishing');
  expect(moments[0].keys.sortedSet(MAIL.delayed)).toHaveLength(4);
  expect(moments.slice(1).filter(({ state }) => state.worker !== 'calling')).toEqual([]);
  expect(frame.state).toMatchObject({ worker: 'busy', finished: 'long job' });
  expect(frame.keys.list(MAIL.active)).toEqual(['bill']);
  expect(frame.sentence).toBe('The worker swept 4 jobs and took `bill` from the wait list.');
});

test('each further press finishes one job, until the worker is idle', () => {
  const finished = [2, 3, 4, 5, 6, 7].map((presses) => frameAfter(`1.clock-12${'.next'.repeat(presses)}`).state);
  expect(finished.map((state) => state.finished)).toEqual(['bill', 'digest', 'resize', 'alert', 'audit', 'report']);
  expect(finished.at(-1).worker).toBe('idle');
});

test('starts again with all four jobs stuck behind the long job', () => {
  const { state, keys } = frameAfter('1.clock-12.next.next.restart');
  expect(state).toEqual(frameAfter('1.clock-12').state);
  expect(keys.list(MAIL.active)).toEqual([]);
});

const [allWait] = sweepRoutes.goals;
const REMOVE_BOTH = 'prioritize-report-0.prioritize-alert-0';

test.each([0, 4, 5, 7, 8, 10, 11, 20])(
  'removing both priorities and finishing meets the challenge at %i s',
  (second) => {
    expect(allWait.isReached(frameAfter(`1.clock-${second}.${REMOVE_BOTH}`))).toBe(false);
    expect(allWait.isReached(frameAfter(`1.clock-${second}.${REMOVE_BOTH}.next`))).toBe(true);
  },
);

test.each([
  ['1.clock-5.prioritize-report-0.next', false],
  ['1.clock-5.prioritize-report-0.next.prioritize-alert-0.next', true],
  [`1.clock-0.next.next.next.${REMOVE_BOTH}.next`, true],
  [`1.clock-0.next.${REMOVE_BOTH}`, false],
  [`1.clock-12.${REMOVE_BOTH}.prioritize-digest-1.next`, false],
])('judges whether %s meets the challenge', (link, isReached) => {
  expect(allWait.isReached(frameAfter(link))).toBe(isReached);
});

test.each([
  ['1.clock-4.next', false],
  ['1.clock-5.prioritize-report-0.next', false],
  ['1.clock-5.next', true],
  ['1.clock-5.add-0-fifo.next', true],
])('judges whether %s has swept a priority that had to be removed', (link, needsReset) => {
  expect(allWait.needsReset(frameAfter(link))).toBe(needsReset);
});
