export const MAX_START_SECONDS = 60;
export const MAX_SILENT_SECONDS = 10;
export const MAX_RUN_SECONDS = 120;

/**
 * Catches what the runtime cannot count, such as a regular expression that backtracks for ever. It counts ticks
 * instead of reading the clock, so a suspended tab or a sleeping laptop does not trigger it.
 * @returns a function to call when the worker has started, and whenever the run shows progress
 */
export function startWatchdog(signal: AbortSignal, onTimeout: (message: string) => void): () => void {
  let seconds = 0;
  let lastProgress: number | undefined;
  const timer = setInterval(() => {
    seconds += 1;
    if (lastProgress === undefined) {
      if (seconds < MAX_START_SECONDS) return;
      onTimeout(
        `The lab did not start within ${MAX_START_SECONDS} seconds, so your program has not run. ` +
          'This device may be busy. Close other tabs or applications and try again.',
      );
    } else if (seconds - lastProgress >= MAX_SILENT_SECONDS) {
      onTimeout(
        `The run reached the limit of ${MAX_SILENT_SECONDS} real seconds without progress. ` +
          'Look for an endless loop or promise chain.',
      );
    } else if (seconds >= MAX_RUN_SECONDS) {
      onTimeout(`The run reached the limit of ${MAX_RUN_SECONDS} real seconds. Try fewer jobs or a shorter duration.`);
    }
  }, 1000);
  signal.addEventListener('abort', () => clearInterval(timer));
  return () => {
    // Start-up does not count towards the run's limits.
    if (lastProgress === undefined) seconds = 0;
    lastProgress = seconds;
  };
}
