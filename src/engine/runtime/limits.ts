/** Limits are counted, not timed, so a run ends the same way on every machine. A turn is one event loop callback. */
export const LIMITS = {
  files: 8,
  nameLength: 100,
  /** Characters per file. */
  sourceLength: 100_000,
  faults: 100,
  /** In ms. */
  duration: 31 * 86_400_000,
  /** In ms, either way. */
  skew: 3650 * 86_400_000,
  jobs: 50_000,
  keys: 200_000,
  lines: 10_000,
  outputLength: 2_000_000,
  /** Pending timers and open connections, per process. */
  timers: 200_000,
  connections: 1000,
  turns: 1_000_000,
  /** Loop iterations and function calls in the reader's code. */
  stepsPerTurn: 20_000_000,
  promisesPerTurn: 500_000,
  commandsPerTurn: 200_000,
} as const;

const DESCRIPTIONS = {
  jobs: 'jobs.',
  keys: 'Redis keys.',
  lines: 'log lines.',
  outputLength: 'characters of output.',
  timers: 'pending timers.',
  connections: 'open connections.',
  turns: 'timer and network events. Try a shorter duration, or look for an endless loop.',
  stepsPerTurn: 'loop iterations and calls without a pause. Is there an endless loop?',
  promisesPerTurn: 'promise callbacks without a pause. Is there an endless promise chain or loop?',
  commandsPerTurn: 'Redis commands without a pause. Is there an endless loop?',
} as const;

/** A limit that can be reached while a program runs. */
export type RunLimit = keyof typeof DESCRIPTIONS;

export function limitMessage(limit: RunLimit): string {
  return `Stopped at the limit of ${LIMITS[limit].toLocaleString('en')} ${DESCRIPTIONS[limit]}`;
}
