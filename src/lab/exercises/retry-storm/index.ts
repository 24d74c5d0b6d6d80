import { expectNone, formatSeconds, patch, type Exercise } from '../exercise.ts';
import starter from './orders.js?raw';
import harness from './warehouse.js?raw';

interface Report {
  /** In ms since the start. */
  readonly crashes: readonly number[];
  /** The most calls in one second while the service was up. */
  readonly peak: number;
  readonly unshipped: number;
}

export const exercise: Exercise<Report> = {
  title: 'Retries flatten a service',
  symptom:
    'The warehouse service is down for a few seconds, so 100 orders fail. Each time it recovers, your retries knock it over again.',
  goal: 'Ship all 100 orders within 2 minutes without crashing the warehouse. It can handle 40 calls in any one second.',
  hints: [
    'Look at when the retries start in the timeline. Would a longer delay move them further apart from each other?',
    'You can spread the retries out with the backoff’s `jitter` option, or slow the worker down with a `limiter`. At 40 calls a second, how long do 100 calls need?',
  ],
  starter: { name: 'orders.js', source: starter, startAt: 100 },
  solution: patch(starter, ['delay: 10_000', 'delay: 10_000, jitter: 0.5']),
  explanation:
    'Jobs that fail together retry together, however long the delay is. With a jitter of 0.5, each first retry waits between 5 and 10 seconds, so the warehouse gets about 20 calls a second.',
  harness: { name: 'warehouse.js', source: harness },
  settings: () => ({ duration: 121_000 }),
  judge: ({ crashes, peak, unshipped }) => [
    expectNone(
      crashes,
      `The warehouse stayed up. Calls peaked at ${peak} a second.`,
      (at, count) =>
        `More than 40 calls in a second crashed the warehouse ${count > 1 ? `${count} times, first ` : ''}at ${formatSeconds(at)}.`,
    ),
    { passed: unshipped === 0, text: `${100 - unshipped} of 100 orders shipped within 2 minutes.` },
  ],
};
