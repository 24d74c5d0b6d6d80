import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { CRASH_POINTS, crashPoint } from './scenario.ts';

const after = (link: string) => new Replay(crashPoint, link).view().frame;

test.each([
  ['zrem', 'off', ['1 done', '0 lost', '1 done', '1 done']],
  ['zrem', 'on', ['1 done', '0 lost', '1 done', '1 done']],
  ['lmove', 'off', ['1 done', '0 stuck', '1 stuck', '1 done']],
  ['lmove', 'on', ['1 done', '0 stuck', '1 stuck', '1 done']],
  ['lease', 'off', ['1 done', '1 done', '2 done', '1 done']],
  ['lease', 'on', ['1 done', '1 done', '1 done', '1 done']],
])('counts the charges at every crash point for %s with idempotency %s', (method, idempotent, expected) => {
  const states = CRASH_POINTS.map(
    (_, crash) => after(`1.method-${method}.idempotent-${idempotent}.crash-${crash}`).state,
  );
  expect(states.map(({ charges, outcome }) => `${charges} ${outcome}`)).toEqual(expected);
});

test.each(['zrem', 'lmove', 'lease'])('Redis sees the same commands on either side of the charge with %s', (method) => {
  expect(after(`1.method-${method}.crash-1`).exchanges).toEqual(after(`1.method-${method}.crash-2`).exchanges);
});

test('opens with the job waiting and nothing to play', () => {
  const { moments, frame } = new Replay(crashPoint).view();
  expect(moments).toEqual([]);
  expect(frame.keys.sortedSet('jobs')).toEqual([{ member: 'pay', score: 0 }]);
});

test('LMOVE leaves the job in the active list', () => {
  expect(after('1.method-lmove').keys.list('active')).toEqual(['pay']);
});

test('the crash point wraps around after the last step', () => {
  expect(after('1.next.next.next').state.crash).toBe(0);
});

test('the second charge comes after the crash, and the outcome comes last', () => {
  const { moments, frame } = new Replay(crashPoint, '1.next').view();
  expect(moments.map(({ state }) => `${state.phase} ${state.charges}`)).toEqual([
    'running 0',
    'running 0',
    'running 1',
    'crashed 1',
    'later 1',
    'later 1',
    'later 2',
  ]);
  expect(moments.at(-1)!.state.outcome).toBeUndefined();
  expect(frame.state.outcome).toBe('done');
});

test('the lease runs down after the crash, and then worker B looks for a job', () => {
  const { moments } = new Replay(crashPoint, '1.next').view();
  expect(moments.map(({ time }) => time)).toEqual([0, 0, 0, 0, 30, 30, 30]);
  expect(moments[4]!.exchanges.at(-1)!.command[0]).toBe('ZRANGE');
});

test.each(['try-lease-2', 'next', 'method-zrem', 'idempotent-on'])('after a crash, %s plays a new run', (action) => {
  const { moments, isProcess } = new Replay(crashPoint, `1.try-lease-2.${action}`).view();
  expect(isProcess).toBe(true);
  expect(moments[0]).toMatchObject({ sentence: expect.stringContaining('new run'), state: { charges: 0 } });
});
