import { formatTime, HOUR, MINUTE } from '#lib/time.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { expectNoJobs } from '../../failure/subject.ts';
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

const START = Date.UTC(2024, 1, 10, 19);
const CALLED_AT = 80 * MINUTE;
const TOLERANCE = 2000;

const wasBrokenBefore = (lot: string): boolean => ['lot-17', 'lot-18'].includes(lot);

const describe = ({ lot, endsAt, closes: [closedAt] }: Lot): string =>
  `\`${lot}\` should have closed at ${formatTime(endsAt, 'second')}, but it ${closedAt === undefined ? 'was still open at the end' : `closed at ${formatTime(closedAt, 'second')}`}.` +
  (wasBrokenBefore(lot) ? ' It was extended before your fix was deployed.' : '');

const RULES = {
  onTime:
    'Every lot must close at most 2 seconds after its closing time, even while your code is down. That includes the lots that are already open, so lot 17 must close within 2 seconds of your deploy.',
  neverEarly: 'No lot may close before its closing time, which can be extended several times.',
  once: 'Every lot must close only once.',
};

export const incident: Incident<readonly Lot[]> = {
  queue: 'bull:auctions',
  startTime: START,
  calledAt: CALLED_AT,
  duration: 3 * HOUR,
  list: 'requests',
  program: 'producer',
  cause: 'The late bid rescheduled the job, but with a delay that was about an hour too long.',
  wrongCauses: [
    {
      text: 'The late bid rescheduled the job, but with a Unix timestamp in place of a duration.',
      feedback:
        'A Unix time used as a delay would put the job more than 50 years away. Its score in `delayed` says that it is due this evening.',
    },
    {
      text: 'The late bid was counted again and again, and each time it added two more minutes.',
      feedback: 'That would have moved the closing time in the job’s data too, and `endsAt` in `lot-17` is 20:02.',
    },
    {
      text: 'The late bid removed the job that closes the lot, and its replacement was never added.',
      feedback: '`lot-17` is still in `delayed`, and its `timestamp` shows that it is the job that was added at 19:00.',
    },
    {
      text: 'The job ran at 20:00, saw that the lot had been extended, and is waiting for a retry.',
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
    { path: '/field-notes/changed-delay/', title: 'A job runs late after changeDelay()' },
  ],
  rules: Object.values(RULES),
  exercise: {
    title: '`changeDelay()` counts from now',
    symptom:
      'The bid at 19:57 changed the delay from 60 minutes to 62. A new delay counts from the moment you change it, so the job is now due at 20:59.',
    goal: 'Make every lot close on time, and repair the lots that are already open.',
    hints: [
      '`changeDelay(ms)` makes the job due `ms` from now. It doesn’t matter when the job was added.',
      'You already know the new closing time. How long is it from now until then?',
      'The jobs that are already in `delayed` keep their wrong due times. When your code starts, it can get them with `queue.getDelayed()` and reschedule each one.',
    ],
    starter: { name: 'bids.js', source: starter },
    solution: patch(starter, [
      'await job.changeDelay(job.data.endsAt - job.timestamp);\n}\n',
      `await reschedule(job);
}

async function reschedule(job) {
  await job.changeDelay(Math.max(0, job.data.endsAt - Date.now()));
}

// Repair the lots that the old code extended.
for (const job of await queue.getDelayed()) {
  await reschedule(job).catch((error) => console.warn(job.id, error.message));
}
`,
    ]),
    explanation:
      'Keep the deadline as an absolute time, and work out the time remaining whenever you reschedule. That gives the same due time however often you do it, so the repair can run at every start. `changeDelay()` throws if a job has left `delayed` in the meantime, so the loop should report that job and carry on.',
    harness: { name: 'saleroom.js', source: harness },
    coverage:
      'We crashed your code after its writes while it started and handled requests, kept it down while a lot closed, and sent 160 bids on 40 lots in one millisecond. We didn’t run two copies of it, or keep it down for long in the middle of a bid.',
    judge: (lots) => [
      expectNoJobs(
        RULES.onTime,
        lots.filter(({ endsAt, closes: [at = Infinity] }) => at > Math.max(endsAt, START + CALLED_AT) + TOLERANCE),
        `All ${lots.length} lots closed, and your deploy left none overdue.`,
        describe,
        ({ lot, endsAt }) => ({ name: lot, at: endsAt }),
      ),
      expectNoJobs(
        RULES.neverEarly,
        lots.filter(({ endsAt, closes: [at = Infinity] }) => at < endsAt),
        'No lot closed early.',
        describe,
        ({ lot }) => ({ name: lot }),
      ),
      expectNoJobs(
        RULES.once,
        lots.filter(({ closes }) => closes.length > 1),
        'No lot closed twice.',
        ({ lot, closes }) => `\`${lot}\` closed ${closes.length} times.`,
        ({ lot }) => ({ name: lot }),
      ),
    ],
  },
};
