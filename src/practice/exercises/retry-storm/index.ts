import { expectNone, formatSecondsUp, patch, SEEDS, type LessonExercise } from '../exercise.ts';
import starter from './orders.js?raw';
import harness from './warehouse.js?raw';

interface Order {
  readonly id: string;
  readonly shipments: number;
  readonly refusalCount: number;
  /** `at` is in ms since the start. */
  readonly lastRefusal?: { readonly at: number; readonly wasDown: boolean };
  /** Whether its job ended in the failed set. */
  readonly hasFailed: boolean;
}

interface Report {
  /** In ms since the start. */
  readonly crashes: readonly number[];
  /** The most calls in one second while the service was up. */
  readonly peak: number;
  readonly orders: readonly Order[];
}

export const exercise: LessonExercise<Report> = {
  title: 'Retries flatten a service',
  symptom:
    'The warehouse service is down for a few seconds, so 100 orders fail. Each time it recovers, your retries knock it over again.',
  conditions:
    'The warehouse goes down for up to 5 seconds at your first call. After that, an occasional call still fails.',
  goals: [
    'Ship each of the 100 orders exactly once, within 2 minutes.',
    'Don’t crash the warehouse, which can handle 40 calls in any one second.',
  ],
  hints: [
    'Look at when the retries start in the timeline. Would a longer delay move them further apart from each other?',
    'You can spread the retries out with the backoff’s `jitter` option, or slow the worker down with a `limiter`. At 40 calls a second, how long do 100 calls need?',
  ],
  starter: { name: 'orders.js', source: starter, startAt: 100 },
  solution: patch(starter, ['delay: 10_000', 'delay: 10_000, jitter: 0.5']),
  explanation:
    'Jobs that fail together retry together, however long the delay is. With a jitter of 0.5, each first retry waits between 5 and 10 seconds, so the warehouse gets about 20 calls a second. More jitter is not always better: with a jitter of 1, a retry can come almost immediately, and a job can use up its attempts before the outage ends.',
  harness: { name: 'warehouse.js', source: harness },
  trials: SEEDS.map((seed) => ({ seed, duration: 121_000 })),
  coverage:
    'Three outages of 4 to 5 seconds, each with 100 orders. We didn’t restart your code or add more orders, which would need more jitter or a limiter.',
  judge: ({ crashes, peak, orders }) => [
    expectNone(
      crashes,
      `The warehouse stayed up. Calls peaked at ${peak} a second.`,
      (at, count) =>
        `More than 40 calls in a second crashed the warehouse ${count > 1 ? `${count} times, first ` : ''}at ${formatSecondsUp(at)}.`,
    ),
    expectNone(
      orders.filter(({ shipments }) => shipments === 0),
      'All 100 orders shipped within 2 minutes.',
      (order, count) => `${100 - count} of 100 orders shipped within 2 minutes. ${explainLoss(order)}`,
    ),
    expectNone(
      orders.filter(({ shipments }) => shipments > 1),
      'No order shipped twice.',
      ({ id }, count) => `${count} of 100 orders shipped more than once, starting with \`${id}\`.`,
    ),
  ],
};

function explainLoss({ id, refusalCount, lastRefusal, hasFailed }: Order): string {
  if (!lastRefusal) return `The warehouse never got a call for \`${id}\`.`;
  const calls = refusalCount === 1 ? `The only call for \`${id}\`` : `The last of ${refusalCount} calls for \`${id}\``;
  const cause = lastRefusal.wasDown ? 'while the warehouse was down' : 'with one of the warehouse’s occasional errors';
  const outcome = hasFailed ? 'Its job had no attempts left.' : 'It was not tried again in time.';
  return `${calls} failed at ${formatSecondsUp(lastRefusal.at)}, ${cause}. ${outcome}`;
}
