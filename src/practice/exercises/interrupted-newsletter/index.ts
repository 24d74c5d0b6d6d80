import { count as countOf } from '#lib/words.ts';
import { expectNone, formatSecondsUp, patch, SEEDS, type LessonExercise } from '../exercise.ts';
import harness from './provider.js?raw';
import starter from './worker.js?raw';

interface Report {
  readonly emails: readonly { readonly subscriber: number; readonly at: number }[];
  /** How many emails the provider refused because they came too fast. */
  readonly dropped: number;
  readonly failure?: string;
  /** How many jobs were still waiting or active at the end. */
  readonly unfinished: number;
}

const SUBSCRIBERS = Array.from({ length: 100 }, (_, index) => index + 1);
/**
 * Each run's two deploys, in ms. The second comes after a stalled job has been recovered. One deploy comes just after
 * the job starts, so that any batch that takes longer than the grace period is cut off.
 */
const DEPLOYS = [
  [400, 71_700],
  [21_300, 86_300],
  [33_600, 101_900],
];
const GRACE_PERIOD = 10_000;
const DEADLINE = 140_000;

export const exercise: LessonExercise<Report> = {
  title: 'Deploys interrupt the newsletter',
  symptom:
    'One job emails a newsletter to 100 subscribers. After a deploy, it starts again from the first subscriber. After a second deploy, it fails.',
  conditions: 'Two deploys can come at any time, and each kills the worker 10 s after sending `SIGTERM`.',
  goals: [
    'Send each subscriber exactly one email, within 140 s.',
    'Send no more than one email a second.',
    'Finish every job, without any of them failing.',
  ],
  hints: [
    '`worker.close()` waits for the handler, but this handler needs much longer than 10 s. How could it stop early?',
    'Set a flag on `SIGTERM` and check it before each email. You can save the next subscriber with `job.updateData()`.',
    'To hand the job back, call `await job.moveToWait(token)` and then throw a `WaitingError` (BullMQ 5.77 or later).',
  ],
  starter: { name: 'worker.js', source: starter },
  solution: patch(
    starter,
    ['\nasync function', 'let isStopping = false;\n\nasync function'],
    [
      '    await redis.rpush',
      `    if (isStopping) {
      await job.updateData({ first: subscriber, last });
      await job.moveToWait(token);
      throw new WaitingError();
    }
    await redis.rpush`,
    ],
    ['  process.exit', '  isStopping = true;\n  await worker.close();\n  process.exit'],
  ),
  explanation:
    'The handler saves its progress and hands the job back before the process exits. The job never stalls, so the next worker resumes it immediately. A crash gives no warning, so in production you would also save progress after each email.',
  harness: { name: 'provider.js', source: harness },
  trials: SEEDS.map((seed) => ({
    seed,
    duration: 240_000,
    faults: DEPLOYS[seed % DEPLOYS.length]!.flatMap((at) => [
      { kind: 'sigterm', process: 'worker.js', at },
      { kind: 'kill', process: 'worker.js', at: at + GRACE_PERIOD },
      { kind: 'start', process: 'worker.js', at: at + GRACE_PERIOD + 1000 },
    ]),
  })),
  coverage:
    'Two deploys in each run, at different points in a list of 100 subscribers. We didn’t try a crash, which gives no `SIGTERM`.',
  judge({ emails, dropped, failure, unfinished }) {
    const copies = (id: number): number => emails.filter(({ subscriber }) => subscriber === id).length;
    return [
      expectNone(
        SUBSCRIBERS.filter((id) => copies(id) > 1),
        'Nobody got a duplicate.',
        (_, count) => `${count} of 100 subscribers got the email more than once.`,
      ),
      expectNone(
        SUBSCRIBERS.filter((id) => copies(id) === 0),
        'Every subscriber got the email.',
        (_, count) =>
          `${count} of 100 subscribers never got the email.${dropped > 0 ? ` The provider dropped ${dropped} for coming too fast.` : ''}`,
      ),
      expectNone(
        emails.slice(-1).filter(({ at }) => at > DEADLINE),
        'No email was sent late.',
        ({ at }) => `The last email was sent after ${formatSecondsUp(at)}.`,
      ),
      expectNone(
        failure === undefined ? [] : [failure],
        'The job did not fail.',
        (reason) => `The job failed with “${reason}”.`,
      ),
      {
        passed: unfinished === 0,
        text: `The queue was left with ${countOf(unfinished, 'unfinished job')}.`,
      },
    ];
  },
};
