import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { frameOf } from '../testing/frame-of.ts';
import { recoverySeconds, stalledJob } from './scenario.ts';
import { COMPLETED, FAULT_RANGE } from './simulation.ts';

test('recovers a killed worker’s job at the second check after its last renewal', async () => {
  const { state } = await frameOf(stalledJob, '1.kill');
  expect(state.run.attempts).toMatchObject([
    { from: 0, to: 25, lockedAt: [0, 14.9, 22.4], unlockedAt: 52.4 },
    { from: 78, to: 118 },
  ]);
  expect(state.run.marks).toContainEqual({ from: 48, to: 78 });
  expect(recoverySeconds(state)).toBe(53);
});

test.each([
  ['1.sigterm', 1, undefined],
  ['1.freeze', 2, 'Missing lock'],
  ['1.freeze.at-10', 2, 'Lock mismatch'],
  ['1.freeze.lock-60', 1, undefined],
  ['1.at-38.lock-60', 2, undefined],
  ['1.at-2.lock-10.interval-10', 2, undefined],
])('%s completes the job on run %i', async (link, runs, error) => {
  const { state, keys } = await frameOf(stalledJob, link);
  expect(state.run.attempts).toHaveLength(runs);
  if (runs === 2) expect(state.run.attempts[0].unlockedAt).toBeLessThan(state.run.attempts[1]!.from);
  expect(state.run.error).toBe(error);
  expect(keys.sortedSet(COMPLETED)).toMatchObject([{ member: 'invoice' }]);
});

test('recovers sooner with a short lock and frequent checks, and later with a long lock', async () => {
  expect(recoverySeconds((await frameOf(stalledJob, '1.kill.lock-10.interval-10')).state)).toBe(13);
  expect(recoverySeconds((await frameOf(stalledJob, '1.kill.lock-60')).state)).toBe(83);
});

test('the moments show the crash, the mark, the expiry and the recovery before the job completes', () => {
  const { moments } = new Replay(stalledJob, '1.kill').view();
  expect(moments.map(({ time }) => time)).toEqual([0, 25, 48, 52.4, 65, 78, 78]);
  expect(moments.flatMap(({ keys }) => keys.sortedSet(COMPLETED))).toEqual([]);
  const firstRecovery = moments.find(({ exchanges }) => exchanges.some(({ command }) => command[0] === 'RPUSH'));
  expect(firstRecovery?.time).toBe(78);
});

test.each(['kill', 'freeze'])('dragging after %s needs no BullMQ run', (fault) => {
  const replay = new Replay(stalledJob, `1.${fault}`);
  for (let at = FAULT_RANGE.min; at <= FAULT_RANGE.max; at++) {
    replay.act('at', at);
    expect(replay.view()).toMatchObject({ isBusy: false, frame: { state: { settings: { at } } } });
  }
});

test.each(['freeze', 'sigterm', 'lock-10', 'interval-10'])('after a crash, %s plays a new run', async (action) => {
  const replay = new Replay(stalledJob);
  await replay.open(`1.kill.${action}`);
  const { moments, isProcess } = replay.view();
  expect(isProcess).toBe(true);
  expect(moments[0]).toMatchObject({ sentence: expect.stringContaining('new run'), time: 0 });
});
