import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { MAX_RUN_SECONDS, MAX_SILENT_SECONDS, MAX_START_SECONDS, startWatchdog } from './watchdog.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a slow start is not blamed on the program', () => {
  const controller = new AbortController();
  startWatchdog(controller.signal, (message) => controller.abort(message));
  vi.advanceTimersByTime(MAX_START_SECONDS * 1000);
  expect(controller.signal.reason).toContain('The lab did not start');
});

test.each([
  { isProgressing: false, limit: MAX_SILENT_SECONDS },
  { isProgressing: true, limit: MAX_RUN_SECONDS },
])('ends a run after $limit seconds (progressing: $isProgressing)', ({ isProgressing, limit }) => {
  const controller = new AbortController();
  const recordProgress = startWatchdog(controller.signal, (message) => controller.abort(message));
  vi.advanceTimersByTime((MAX_START_SECONDS - 1) * 1000);
  recordProgress();
  for (let second = 0; second < limit; second += 1) {
    expect(controller.signal.aborted).toBe(false);
    if (isProgressing) recordProgress();
    vi.advanceTimersByTime(1000);
  }
  expect(controller.signal.reason).toContain(`limit of ${limit} real seconds`);
  expect(vi.getTimerCount()).toBe(0);
});
