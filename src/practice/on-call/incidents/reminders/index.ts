import { formatDay, formatTime, HOUR, MINUTE } from '#lib/time.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { expectNoJobs } from '../../failure/subject.ts';
import { type Incident } from '../../incident.ts';
import starter from './api.js?raw';
import harness from './clinic.js?raw';

/** Times are in Unix ms. */
interface Report {
  readonly reminders: readonly number[];
  /** A sample of the next year's hours, each with up to two runs from every scheduler that has no end. */
  readonly planned: readonly Hour[];
  /** Whether a scheduler of reminders has a `limit` or an `endDate`. */
  readonly hasEnd: boolean;
  readonly campaigns: readonly Campaign[];
  /** Hashes of jobs that are in none of the queue's lists or sets, apart from those that the old code left. */
  readonly leftovers: readonly string[];
}

interface Hour {
  readonly hour: number;
  readonly runs: readonly number[];
}

interface Campaign {
  readonly campaign: string;
  readonly sendAt: number;
  readonly patients: readonly string[];
  readonly isCancelled: boolean;
  readonly sent: readonly { readonly patient: string; readonly at: number }[];
}

const START = Date.UTC(2024, 0, 30, 7, 30);
const CALLED_AT = 7 * HOUR;
/** 15:00 to 17:00. */
const HOURS = [0.5, 1.5, 2.5].map((hours) => START + CALLED_AT + hours * HOUR);

const isOnTime = (at: number, due: number): boolean => at >= due && at < due + MINUTE;

const isWrong = ({ hour, runs }: Hour): boolean => runs.length !== 1 || !isOnTime(runs[0]!, hour);

function describePlan({ hour, runs }: Hour, hasEnd: boolean): string {
  const reminders = `the ${formatTime(hour, 'minute')} reminders on ${formatDay(hour)}`;
  if (runs.length > 0) return `Your schedule will send ${reminders} ${runs.length > 1 ? 'more than once' : 'late'}.`;
  return hasEnd
    ? 'The scheduler has a `limit` or an `endDate`, so the reminders will stop.'
    : `No scheduler will send ${reminders}.`;
}

const wasDelivered = ({ patients, sent, sendAt }: Campaign): boolean =>
  sent.length === patients.length &&
  patients.every((name) => sent.some(({ patient, at }) => patient === name && isOnTime(at, sendAt)));

const RULES = {
  hourly:
    'From 15:00, a scheduler must send the reminders on the hour, every hour of every day, even while your code is down.',
  catchUp: 'Before 15:00, you may send at most one batch of reminders to catch up.',
  cancelled:
    'From now on, a cancelled campaign must send nothing and leave no job hashes behind, even if the old code scheduled it.',
  others: 'A campaign that isn’t cancelled must reach each of its patients once, on time.',
};

export const incident: Incident<Report> = {
  queue: 'bull:texts',
  startTime: START,
  calledAt: CALLED_AT,
  duration: 11 * HOUR,
  list: 'requests',
  program: 'producer',
  cause: 'The scheduler created the 11:00 job, but it was deleted before a worker took it.',
  wrongCauses: [
    {
      text: 'The worker never came back after the deploy, so nothing is promoting the due jobs.',
      feedback:
        'Without a worker, the 11:00 job would be sitting overdue in `delayed`. Nothing in that set is overdue, and the `stalled-check` key, which only a running worker sets, has not expired.',
    },
    {
      text: 'A clean-up deleted the scheduler itself, so nothing is left to create the hourly jobs.',
      feedback: 'Removing a scheduler takes it out of the `repeat` set, and `reminders` is still listed there.',
    },
    {
      text: 'The queue was paused for the deploy, and nobody remembered to resume it afterwards.',
      feedback: 'A paused queue has a `paused` field in `bull:texts:meta`, and this one does not.',
    },
    {
      text: 'The deploy interrupted the 10:00 job, so the scheduler never created the next one.',
      feedback:
        'The 10:00 job completed, and there is a hash for an 11:00 job. An interruption wouldn’t stop a schedule anyway, because the next job is created before the handler runs.',
    },
  ],
  evidence: [
    {
      command: 'ZRANGE bull:texts:repeat 0 -1 WITHSCORES',
      meaning: 'The scheduler still exists, but its next run was due hours ago.',
    },
    {
      command: 'ZRANGE bull:texts:delayed 0 -1 WITHSCORES',
      meaning: 'That run should be in `delayed`, with an id that starts with `repeat:`. Only campaign jobs are there.',
    },
    {
      command: `HMGET bull:texts:repeat:reminders:${START + 3.5 * HOUR} name processedOn`,
      meaning:
        'The job’s hash exists, and it never started. BullMQ would have deleted the hash too, so other code removed the id. The jobs of the cancelled `whitening` campaign were due at the same time and were left in the same state.',
    },
  ],
  reading: [
    { path: '/r4-02/', title: 'Schedulers and repeatable jobs' },
    { path: '/field-notes/zrem-kills-schedule/', title: 'How to revive a stopped schedule' },
  ],
  rules: Object.values(RULES),
  exercise: {
    title: 'Removing one run ends a schedule',
    symptom:
      'Cancelling the 11:00 campaign also took the 11:00 reminder job out of `delayed`. Each run is created when a worker takes the previous one, so the chain ended there.',
    goal: 'Get the hourly reminders going again, and make cancelling a campaign remove only that campaign’s jobs.',
    hints: [
      'A score only says when a job is due. What else could be due at the same time as a campaign?',
      '`queue.getDelayed()` returns jobs with their `data`, and `job.remove()` deletes both the id and the hash.',
      'The scheduler exists, so this code never upserts it, and only an upsert creates its next job.',
    ],
    starter: { name: 'api.js', source: starter },
    solution: patch(
      starter,
      [
        starter.slice(starter.indexOf('  // One command'), starter.indexOf('}\n\n// Requests')),
        `  for (const job of await queue.getDelayed()) {
    if (job.data.campaign !== campaign) continue;
    await job.remove().catch((error) => console.warn(job.id, error.message));
  }
`,
      ],
      [
        'if (!scheduler) {',
        "const next = `repeat:reminders:${scheduler?.next}`;\nif ((await queue.getJobState(next)) === 'unknown') {",
      ],
    ),
    explanation:
      'Choose jobs by what they are rather than when they are due, and remove them through BullMQ, which deletes their hashes and refuses to delete a scheduler’s next run. On a large queue, record each campaign’s job ids so that you don’t have to load every job. The repair upserts the scheduler only if its next job is missing, so it is safe at every start.',
    harness: { name: 'clinic.js', source: harness },
    coverage:
      'We crashed your code after its writes, kept it down at 16:00, and scheduled four campaigns of 120 patients in one millisecond. We watched three hours of reminders, and checked the schedule for a sample of hours in the next year. We didn’t cancel a campaign while it was being sent, or ask you to delete the hashes that the old code left.',
    judge: ({ reminders, planned, hasEnd, campaigns, leftovers }) => [
      expectNoJobs(
        RULES.hourly,
        HOURS.map((hour) => ({ hour, runs: reminders.filter((at) => at >= hour && at < hour + HOUR) })).filter(isWrong),
        'Reminders went out once on every hour from 15:00.',
        ({ hour, runs }) =>
          `The ${formatTime(hour, 'minute')} reminders ${['never went out', 'were late'][runs.length] ?? `went out ${runs.length} times`}.`,
        ({ hour }) => ({ at: hour }),
      ),
      expectNoJobs(
        RULES.catchUp,
        reminders.filter((at) => at > START + CALLED_AT && at < HOURS[0]!).slice(1),
        'At most one batch went out before then.',
        (_, count) => `Before 15:00, the reminders went out ${count + 1} times.`,
        (at) => ({ at }),
      ),
      expectNoJobs(
        RULES.hourly,
        planned.filter(isWrong),
        'They are scheduled to continue, with no limit or end date.',
        (hour) => describePlan(hour, hasEnd),
        ({ hour }) => ({ at: hour }),
      ),
      expectNoJobs(
        RULES.cancelled,
        campaigns.filter(({ isCancelled, sent }) => isCancelled && sent.length > 0),
        'The cancelled campaigns sent nothing.',
        ({ campaign }) => `\`${campaign}\` was cancelled, but it still went out.`,
        ({ campaign }) => ({ name: campaign }),
      ),
      expectNoJobs(
        RULES.others,
        campaigns.filter((campaign) => !campaign.isCancelled && !wasDelivered(campaign)),
        'The other campaigns went out on time.',
        ({ campaign }) => `\`${campaign}\` was not cancelled, but it didn’t reach each patient once and on time.`,
        ({ campaign }) => ({ name: campaign }),
      ),
      expectNoJobs(
        RULES.cancelled,
        leftovers.toSorted(),
        'No job hashes were left behind.',
        (key) => `The hash \`${key}\` was left behind after its job was removed.`,
        (key) => ({ name: key.slice('bull:texts:'.length) }),
      ),
    ],
  },
};
