import { expect, onTestFinished, test, vi } from 'vitest';
import { DEFAULT_LOOP_LIMIT, LoopGuard } from './loop-guard.ts';

test.each([0, 500])(
  'finishes one reply’s promise callbacks before the next reply, after %i requests',
  async (requests) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const guard = new LoopGuard(DEFAULT_LOOP_LIMIT);
    for (let count = 0; count < requests; count += 1) guard.count('PING');
    let steps = 0;
    guard.deliver(async () => {
      for (; steps < 50; steps += 1) await Promise.resolve();
    });
    expect(await new Promise((resolve) => guard.deliver(() => resolve(steps)))).toBe(50);
  },
);
