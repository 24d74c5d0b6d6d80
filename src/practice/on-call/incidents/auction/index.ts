import { HOUR, MINUTE } from '#lib/time.ts';
import { expectNone, patch } from '#practice/exercises/exercise.ts';
import { formatTime } from '#lib/format-time.ts';
import { type Incident } from '../../incident.ts';
import starter from './bids.js?raw';
import harness from './saleroom.js?raw';

/** Times are in Unix ms. */
interface Lot {
  readonly lot: string;
  /** After any extensions. */
  readonly endsAt: number;
  readonly closes: readonly number[];
}

const TOLERANCE = 2000;

const describe = ({ lot, endsAt, closes: [closedAt] }: Lot): string =>
  `\`${lot}\` should have closed at ${formatTime(endsAt)}, but it ${closedAt === undefined ? 'was still open at the end' : `closed at ${formatTime(closedAt)}`}.`;

export const incident: Incident<readonly Lot[]> = {
  queue: 'bull:auctions',
  calledAt: 80 * MINUTE,
  cause: 'The countdown started again, and it is now running for the whole length of the auction.',
  wrongCauses: [
    {
      text: 'A Unix timestamp was passed to BullMQ where it expects a duration in milliseconds.',
      feedback:
        'A Unix time used as a delay would put the job more than 50 years away. Its score in `delayed` says that it is due this evening.',
    },
    {
      text: 'One of the website’s servers has a clock that is nearly an hour ahead of the others.',
      feedback:
        'A fast clock would shift the due time without making the delay any longer. Look at the `delay` field of `lot-17`, and remember that there were under five minutes to go.',
    },
    {
      text: 'The job became due at 20:02, but no worker has asked the queue for a job since then.',
      feedback: 'The job is not overdue, because its score in `delayed` is still in the future.',
    },
    {
      text: 'The handler threw an error on its first attempt, and the retry has a long backoff.',
      feedback: 'The hash of `lot-17` has no `processedOn`, `atm` or `failedReason`, so the job has never started.',
    },
  ],
  evidence: [
    {
      command: 'ZSCORE bull:auctions:delayed lot-17',
      meaning: 'The job is not stuck or overdue. It has been scheduled for the wrong time.',
    },
    {
      command: 'HGETALL bull:auctions:lot-17',
      meaning:
        '`endsAt` is right, and `delay` is the 62 minutes from when the lot opened until then. But the due time is 62 minutes after the bid at 19:57.',
    },
  ],
  reading: [
    {
      path: '/r4-01/promote-one-by-name/#cancel-or-reschedule-a-delayed-job',
      title: 'Cancel or reschedule a delayed job',
    },
    { path: '/field-notes/#changed-delay', title: 'A job runs late after changeDelay()' },
  ],
  exercise: {
    title: '`changeDelay()` counts from now',
    symptom:
      'The bid at 19:57 changed the delay from 60 minutes to 62. A new delay counts from the moment you change it, so the job is now due at 20:59.',
    goal: 'Close every lot once, no earlier than its closing time and at most 2 seconds after it. A lot can be extended several times.',
    hints: [
      '`changeDelay(ms)` makes the job due `ms` from now. It doesn’t matter when the job was added.',
      'You already know the new closing time. How long is it from now until then?',
    ],
    starter: { name: 'bids.js', source: starter },
    solution: patch(starter, ['job.delay + 2 * MINUTE', 'endsAt - Date.now()']),
    explanation:
      'Keep the deadline as an absolute time, and work out the time remaining whenever you reschedule. A job’s `delay` only records the last value that it was given, so it doesn’t tell you how long is left.',
    harness: { name: 'saleroom.js', source: harness },
    settings: () => ({ startTime: Date.UTC(2024, 1, 10, 19), duration: 3 * HOUR }),
    judge: (lots) => [
      expectNone(
        lots.filter(({ endsAt, closes: [at = Infinity] }) => at > endsAt + TOLERANCE),
        `All ${lots.length} lots closed, and none was late.`,
        describe,
      ),
      expectNone(
        lots.filter(({ endsAt, closes: [at = Infinity] }) => at < endsAt),
        'No lot closed early.',
        describe,
      ),
      expectNone(
        lots.filter(({ closes }) => closes.length > 1),
        'No lot closed twice.',
        ({ lot, closes }) => `\`${lot}\` closed ${closes.length} times.`,
      ),
    ],
  },
};
