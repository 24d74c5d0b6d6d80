import { formatTime, MINUTE } from '#lib/time.ts';
import { seededRandom } from '#engine/redis/index.ts';
import type { Fault } from '#engine/runtime/index.ts';
import { patch, SEEDS, type LessonExercise, type Finding } from '../exercise.ts';
import starter from './server.js?raw';
import harness from './worker.js?raw';

interface Report {
  /** In Unix ms, like the due times in `digests`. */
  readonly start: number;
  /** When each digest that ran was due. */
  readonly digests: readonly number[];
  /** The delayed digests at the end. `addedAfter` is in ms since the start. */
  readonly pending: readonly { readonly dueIn: number; readonly addedAfter: number; readonly hasEnd: boolean }[];
}

/** The minutes that are judged. Each has a deploy. */
const MINUTES = [1, 2, 3, 4, 5];
/** In ms since the start. The last deploy is over by then. */
const DEPLOYS_END = 375_000;
/** Two of the runs cross an hour, so that a pattern cannot just list the minutes. */
const START_TIMES = [Date.UTC(2024, 1, 29, 23, 57), Date.UTC(2024, 0, 30, 21), Date.UTC(2024, 5, 9, 8, 56)];

export const exercise: LessonExercise<Report> = {
  title: 'Every deploy adds a digest',
  symptom:
    'A digest should run once a minute. After the first deploy it runs twice, and each further deploy adds another copy.',
  conditions:
    'During the check, there is a deploy every minute, and the worker is often busy, so a digest may run late.',
  goals: [
    'Run exactly one `digest` job for each of five minutes in a row.',
    'End with the next digest already pending, and due within a minute.',
    'Let the schedule carry on indefinitely, with no `limit` or `endDate`.',
  ],
  hints: [
    'An upsert finds the existing schedule by its id. What is the id after a restart?',
    'Upserting a cron schedule replaces its pending job, even if that job is overdue. `getJobScheduler` can tell you whether you need to upsert at all.',
  ],
  starter: { name: 'server.js', source: starter, startAt: 1000 },
  solution: patch(
    starter,
    ['`digest-${Date.now()}`', "'digest'"],
    [
      'await queue.upsert',
      'const stored = await queue.getJobScheduler(id);\nif (stored?.pattern !== schedule.pattern) {\n  await queue.upsert',
    ],
    ["'digest' });", "'digest' });\n}"],
  ),
  explanation:
    'A fixed id stops the duplicates. Skipping the upsert when nothing has changed protects a digest that is overdue when the server restarts. Moving the schedule to another second would not, because a busy worker can leave a job overdue at any time. In production, you would also remove the old schedules with `removeJobScheduler`.',
  harness: { name: 'worker.js', source: harness },
  trials: SEEDS.map((seed) => ({
    seed,
    startTime: START_TIMES[seed % START_TIMES.length]!,
    duration: 452_000,
    faults: planDeploys(seededRandom(seed)),
  })),
  coverage:
    'Five deploys in each run, at random times and with a busy worker. Each run began with an empty Redis, so it had no old schedules to remove.',
  judge: ({ start, digests, pending }) => [
    ...MINUTES.map((minute) => {
      const runs = digests.filter((due) => Math.floor((due - start) / MINUTE) === minute).length;
      const time = formatTime(start + minute * MINUTE, 'minute');
      return {
        passed: runs === 1,
        text: `The ${time} digest ${['never ran', 'ran once', 'ran twice'][runs] ?? `ran ${runs} times`}.`,
      };
    }),
    judgeFuture(pending),
  ],
};

function planDeploys(random: () => number): Fault[] {
  return MINUTES.flatMap((minute): Fault[] => {
    const at = minute * MINUTE + Math.floor(random() * 50) * 1000;
    return [
      { kind: 'kill', process: 'server.js', at },
      { kind: 'start', process: 'server.js', at: at + 3500 + Math.floor(random() * 6) * 1000 },
    ];
  });
}

function judgeFuture(pending: Report['pending']): Finding {
  if (!pending.some(({ dueIn }) => dueIn <= MINUTE))
    return { passed: false, text: 'At the end, no digest was pending for the next minute.' };
  if (pending.some(({ hasEnd }) => hasEnd))
    return { passed: false, text: 'The schedule has a `limit` or an `endDate`, so the digests will stop.' };
  if (!pending.some(({ addedAfter }) => addedAfter > DEPLOYS_END))
    return { passed: false, text: 'No digest has been scheduled since the last deploy, so the digests will run out.' };
  return { passed: true, text: 'The next digest is pending.' };
}
