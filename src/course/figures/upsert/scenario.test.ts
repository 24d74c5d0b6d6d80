import * as fc from 'fast-check';
import { formatTime, HOUR, MINUTE } from '#lib/time.ts';
import { MAIL } from '#engine/queue/keys.ts';
import { dueBound } from '#engine/queue/scores.ts';
import type { Taken } from '#engine/queue/queue.ts';
import { Replay } from '#engine/replay/index.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Both, nextSlot, START } from '#engine/queue/testing/both.ts';
import { FIRST, nextAtMinute, slotOf } from '../shared/data/hours.ts';
import { CODES, hasLostRun, type CodeName } from '../shared/scenarios/declare-digest.ts';
import { EARLIEST, upsert } from './scenario.ts';

const frameAfter = (link: string) => new Replay(upsert, link).view().frame;

test('nextAtMinute matches cron-parser', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(0, 30), fc.integer({ min: -HOUR, max: 24 * HOUR }), (minute, ms) => {
      expect(nextAtMinute(minute, START + ms)).toBe(nextSlot(`${minute} * * * *`, START + ms, 'UTC'));
    }),
  );
  expect(nextAtMinute(0, START)).toBe(START + HOUR);
});

test.each([
  ['1.boot', 'replaces the 21:00 job instead of adding a duplicate'],
  ['1.clock-45.boot', 'The 21:15 boot replaced the overdue 21:00 job with one for 22:00'],
  ['1.deploy', 'The 21:03 boot replaced the overdue 21:00 job with one for 22:00'],
  ['1.clock-33', 'At 21:03, `digest` is due, but the worker is busy'],
  ['1.code-past.boot', 'replaces the 21:00 job with one for 21:30'],
  ['1.code-hour.boot', 'replaces the 21:00 job with one for 20:45'],
  ['1.code-hour.boot.clock-45.boot', 'the run survives'],
  ['1.clock-45.ask.boot', 'replaces the 22:00 job instead'],
  ['1.pause-paused.clock-45.ask.boot', 'misses the waiting job and adds another for 22:00'],
  ['1.clock-33.boot.ask.pause-paused.clock-80', 'At 21:50, no delayed job is due.'],
  ['1.clock-33.boot.ask.pause-paused.clock-200', 'By 23:50, the idle worker has moved `digest` to the wait list'],
  ['1.clock-33.boot.ask.pause-paused.clock-95.boot', 'misses the waiting job and adds another for 23:00'],
  ['1.clock-33.boot.pause-paused.clock-95.boot', 'so a run is lost'],
  ['1.pause-paused.pause-running', 'The queue has resumed.'],
  ['1.pause-paused.clock-45.ask.pause-running', 'and the worker takes another job'],
])('%s: %s', (link, sentence) => {
  expect(frameAfter(link).sentence).toContain(sentence);
});

test('deploys four servers six minutes apart', () => {
  expect(frameAfter('1.deploy').state).toEqual(
    frameAfter('1.clock-21.boot.clock-27.boot.clock-33.boot.clock-39.boot').state,
  );
});

test.each(['deploy', 'deploy._pause-3.boot'])('an idle worker also sweeps a paused queue during %s', (actions) => {
  const { keys, state } = frameAfter(`1.pause-paused.ask.${actions}`);
  expect(keys.list(MAIL.wait).map(slotOf)).toEqual([FIRST]);
  expect(state.history.some(hasLostRun)).toBe(false);
});

test('offers only the challenge of two pending jobs while an idle worker sweeps a paused queue', () => {
  const frame = frameAfter('1.pause-paused.ask');
  expect(upsert.goals!.filter(({ needsReset }) => !needsReset?.(frame))).toMatchObject([{ name: 'duplicate' }]);
});

test('deploying again and again wins no challenge', () => {
  const frame = frameAfter(`1.fleet${'.deploy'.repeat(16)}`);
  expect(upsert.goals!.filter(({ isReached }) => isReached(frame))).toEqual([]);
});

test('shows the job pending, then due, and only then lost', () => {
  const replay = new Replay(upsert);
  replay.act('deploy');
  expect(
    replay
      .view()
      .moments.map(({ time, state, keys }) => [
        formatTime(time!, 'minute'),
        keys.sortedSet(MAIL.delayed).map(({ member }) => formatTime(slotOf(member), 'minute')),
        state.history.some(hasLostRun),
      ]),
  ).toEqual([
    ['20:45', ['21:00'], false],
    ['20:51', ['21:00'], false],
    ['20:57', ['21:00'], false],
    ['21:00', ['21:00'], false],
    ['21:03', ['22:00'], true],
  ]);
});

let both: Both;
beforeAll(async () => {
  both = await Both.start();
});
afterAll(() => both.stop());

const declared = (name: CodeName) => {
  const code = CODES[name];
  return 'every' in code ? { every: code.every } : { pattern: `${code.minute} * * * *`, tz: 'UTC' };
};

/** A reader's action. A number advances the clock by that many minutes. */
const move: fc.Arbitrary<string | number> = fc.constantFrom(
  ...Array.from({ length: 4 }, () => 'boot'),
  ...Array.from({ length: 3 }, () => 'ask'),
  15,
  45,
  60,
  90,
  ...Object.keys(CODES).map((name) => `code-${name}`),
  'pause-paused',
  'pause-running',
);

/** The real application's state, tracked independently of the figure's. */
interface App {
  minutes: number;
  code: CodeName;
  isIdle: boolean;
}

/** Runs an action on both servers and returns its link text. */
async function act(done: string | number, state: App): Promise<string> {
  if (typeof done === 'number') {
    const minutes = Math.min(state.minutes + done, 360);
    await both.advance((minutes - state.minutes) * MINUTE);
    state.minutes = minutes;
    return `clock-${minutes}`;
  }
  const [action, argument] = done.split('-');
  if (action === 'code') state.code = argument as CodeName;
  if (action === 'pause') await both.must(argument === 'paused' ? 'pause' : 'resume');
  if (action === 'boot') await both.run('upsertJobScheduler', 'digest', declared(state.code));
  if (action === 'ask') {
    for (const id of (await both.call('LRANGE', MAIL.active, '0', '-1')) as string[]) {
      // The worker has kept its lock meanwhile.
      await both.call('SET', `${MAIL['']}${id}:lock`, 'token');
      await both.must('complete', id, 'token');
    }
    const { job } = (await both.must('moveToActive', 'token')) as Taken;
    if (job) await both.must('updateJobScheduler', job.id);
    state.isIdle = !job;
  }
  return done;
}

/** Polls the queue if it is paused. Otherwise, marks the worker as busy once time has passed or a job is ready. */
async function runIdleWorker(state: App, hasTimePassed: boolean): Promise<void> {
  if (await both.call('HEXISTS', MAIL.meta, 'paused')) {
    expect(((await both.must('moveToActive', 'token')) as Taken).job).toBeUndefined();
    return;
  }
  const due = await both.call('ZCOUNT', MAIL.delayed, '0', String(dueBound(EARLIEST + state.minutes * MINUTE)));
  state.isIdle = !hasTimePassed && due === 0 && (await both.call('LLEN', MAIL.wait)) === 0;
}

test('matches BullMQ on a real server for random actions', async () => {
  await fc.assert(
    fc.property(fc.array(move, { minLength: 4, maxLength: 12 }), async (moves) => {
      await both.reset();
      const state: App = { minutes: 15, code: 'full', isIdle: false };
      await both.advance(EARLIEST + state.minutes * MINUTE - START);
      await act('boot', state);
      let link = '1';
      for (const done of moves) {
        link += `.${await act(done, state)}`;
        if (state.isIdle) await runIdleWorker(state, typeof done === 'number');
        const { keys, state: drawn } = frameAfter(link);
        expect(drawn.isIdle ?? false, link).toBe(state.isIdle);
        for (const key of [MAIL.repeat, MAIL.delayed])
          expect(keys.sortedSet(key), link).toEqual(await both.scored(key));
        for (const key of [MAIL.wait, MAIL.active]) {
          expect(keys.list(key), link).toEqual(await both.call('LRANGE', key, '0', '-1'));
        }
      }
    }),
    // The example, which counts as a run, moves the clock while a paused queue's worker is idle.
    { numRuns: 41, examples: [[[18, 'boot', 'ask', 'pause-paused', 62, 'boot']]] },
  );
});

test('leaves the worker idle when it finds nothing due, until time passes', () => {
  const links = ['1.clock-33.ask', '1.clock-33.boot.ask', '1.clock-33.boot.ask.boot', '1.clock-33.boot.ask.clock-95'];
  expect(links.map((link) => frameAfter(link).state.isIdle)).toEqual([undefined, true, true, undefined]);
});

test.each([
  ['pause-paused', false],
  ['pause-paused.clock-50.boot', false],
  ['ask.pause-paused', false],
  ['pause-paused.ask', true],
  ['pause-paused.ask.clock-95', true],
  ['pause-paused.ask.code-hour.boot', true],
  ['pause-paused.ask.pause-running', false],
  ['boot.ask.pause-paused', true],
  ['boot.ask.pause-paused.pause-running', true],
  ['boot.ask.pause-paused.clock-95.pause-running', false],
])('a pause lets the running job finish and starts no other: after %s, idle is %s', (actions, isIdle) => {
  expect(frameAfter(`1.clock-33.${actions}`).state.isIdle ?? false).toBe(isIdle);
});
