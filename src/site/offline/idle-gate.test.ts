import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { IDLE_MS, IdleGate } from './idle-gate.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

test.each([
  ['opens after the last activity', Infinity, 1000 + IDLE_MS],
  ['opens at the deadline despite activity', 2000, 2000],
])('%s', async (_, deadline, expected) => {
  const gate = new IdleGate();
  gate.recordActivity();
  const openedAt = gate.wait(deadline).then(() => Date.now());
  await vi.advanceTimersByTimeAsync(1000);
  gate.recordActivity();
  await vi.runAllTimersAsync();
  expect(await openedAt).toBe(expected);
});
