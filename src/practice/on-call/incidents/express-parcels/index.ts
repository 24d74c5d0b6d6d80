import { formatTime, HOUR, MINUTE } from '#lib/time.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { expectNoJobs, type Subject } from '../../failure/subject.ts';
import { type Incident } from '../../incident.ts';
import starter from './dispatch.js?raw';
import harness from './warehouse.js?raw';

/** From the most urgent to the least. */
const SERVICES = ['express', 'standard', 'economy'] as const;

/** Times are in Unix ms. */
interface Parcel {
  readonly parcel: string;
  readonly service: (typeof SERVICES)[number];
  /** When it was ordered, or released if it was held. */
  readonly readyAt: number;
  readonly starts: readonly number[];
  /** When it was seen at the head of the wait list, during the last release. */
  readonly nextInWaitAt?: number;
}

const START = Date.UTC(2024, 1, 8, 8);
const CALLED_AT = 61 * MINUTE;
const DEADLINE = 30 * MINUTE;
/** How long a new order or a release may take to reach the queue, in ms. */
const GRACE = 2000;

/** The body of the starter's `releaseHeldParcels`. */
const RELEASE = /const held = .*\.exec\(\);/s.exec(starter)![0];

/** The old code had not put it in the wrong place. */
const isNew = ({ readyAt }: Parcel): boolean => readyAt > START + CALLED_AT;

const dueBy = ({ readyAt }: Parcel): number => Math.max(readyAt, START + CALLED_AT) + DEADLINE;

const describe = ({ parcel, service }: Parcel): string => `\`${parcel}\` (${service})`;

const identify = ({ parcel, service }: Parcel, at: number): Subject => ({
  name: parcel,
  at,
  ...(service === 'economy' && { action: 'release' }),
});

/** Each of a parcel's `times` at which a more urgent one was ready, earliest first. */
function findOvertakes(
  parcels: readonly Parcel[],
  times: (parcel: Parcel) => readonly number[],
): { at: number; taken: Parcel; skipped: Parcel }[] {
  const overtakes = parcels.filter(isNew).flatMap((taken) =>
    times(taken).flatMap((at) =>
      parcels
        .filter(({ service }) => SERVICES.indexOf(service) < SERVICES.indexOf(taken.service))
        .filter(({ readyAt, starts: [start = Infinity] }) => readyAt + GRACE < at && at < start)
        .map((skipped) => ({ at, taken, skipped })),
    ),
  );
  return overtakes.toSorted((a, b) => a.at - b.at);
}

/** The packer has nothing else to do at the first release after the call, so some parcel should start at once. */
function findIgnoredReleases(parcels: readonly Parcel[]): Parcel[] {
  const starts = parcels.flatMap((parcel) => parcel.starts);
  return parcels
    .filter((parcel) => parcel.service === 'economy' && isNew(parcel))
    .slice(0, 1)
    .filter(({ readyAt }) => !starts.some((at) => at >= readyAt && at <= readyAt + GRACE));
}

const RULES = {
  urgentFirst:
    'Once the parcels that are already in `wait` are done, the packer must always take the most urgent parcel that is ready, even if it becomes free in the middle of a release.',
  held: 'Economy parcels must be held until the supervisor’s next release.',
  released: 'The packer must be able to start on economy parcels as soon as they are released.',
  once: 'Every parcel must be packed once, within half an hour of its order or release.',
};

export const incident: Incident<readonly Parcel[]> = {
  queue: 'bull:packing',
  startTime: START,
  calledAt: CALLED_AT,
  duration: 3 * HOUR,
  list: 'requests',
  program: 'producer',
  cause: 'The economy jobs have the right priority, but they are stored where it has no effect.',
  wrongCauses: [
    {
      text: 'The economy jobs were added with no priority, so they outrank every job that has one.',
      feedback:
        'That would produce the same order, but look at the hash of an economy job such as `P-110`. Both its `priority` field and its original `opts` say 10.',
    },
    {
      text: 'The economy jobs lost their priority when released, so they outrank jobs that have one.',
      feedback: 'The hash of a released job such as `P-110` still has a `priority` of 10, and express jobs have 1.',
    },
    {
      text: 'The two express jobs were given the economy priority, so they joined the back of the queue.',
      feedback: 'The scores of `P-117` and `P-118` in `prioritized` both say priority 1.',
    },
    {
      text: 'The release raised the economy jobs to priority 1, and they win the tie by being older.',
      feedback:
        'If so, they would be at the front of the `prioritized` set. They are not in it at all, and their hashes still say priority 10.',
    },
  ],
  evidence: [
    {
      command: 'ZRANGE bull:packing:prioritized 0 -1 WITHSCORES',
      meaning: 'The express jobs are at the front of `prioritized`, as they should be. No economy job is in this set.',
    },
    {
      command: 'LRANGE bull:packing:wait 0 -1',
      meaning: 'The economy jobs are in `wait`, which a worker empties before it looks at `prioritized`.',
    },
    {
      command: 'HMGET bull:packing:P-110 name priority',
      meaning:
        'They do have a priority, so `add()` did not put them there. They were moved out of `delayed` by something that ignored it.',
    },
  ],
  reading: [
    { path: '/r4-01/promote-one-by-name/#run-a-delayed-job-now', title: 'Run a delayed job now' },
    { path: '/r4-03/zpopmin/#the-wait-list-comes-first', title: 'The wait list comes first' },
  ],
  rules: Object.values(RULES),
  exercise: {
    title: 'A hand-written release ignores priority',
    symptom:
      'The release pushed every held job onto the `wait` list, whatever its priority. A worker empties that list before it looks at `prioritized`.',
    goal: 'Release the economy parcels without letting them overtake more urgent ones.',
    hints: [
      'Adding the jobs works correctly. Can BullMQ move a job out of `delayed` for you?',
      '`job.promote()` respects the job’s priority, and `queue.getDelayed()` returns the jobs that are being held.',
    ],
    starter: { name: 'dispatch.js', source: starter },
    solution: patch(starter, [
      RELEASE,
      `for (const job of await queue.getDelayed()) {
    await job.promote().catch((error) => console.warn(job.id, error.message));
  }`,
    ]),
    explanation:
      '`job.promote()` puts a job that has a priority into `prioritized`, where more urgent jobs can overtake it. It throws if a job has left `delayed` in the meantime, so the loop should report that job and carry on. `queue.promoteJobs()` works here too, but in production the delayed set also holds retries and schedulers’ runs, which a loop lets you skip.',
    harness: { name: 'warehouse.js', source: harness },
    coverage:
      'We crashed your code after its writes during orders and releases, and held 120 parcels that were ordered in one millisecond. We didn’t judge the order of the parcels that were already in `wait`, or let a held parcel become due during a release.',
    judge: (parcels) => [
      expectNoJobs(
        RULES.urgentFirst,
        findOvertakes(parcels, ({ starts }) => starts),
        'The packer always took the most urgent parcel.',
        ({ at, taken, skipped }) =>
          `At ${formatTime(at, 'second')}, the packer took ${describe(taken)} while ${describe(skipped)} was waiting.`,
        ({ taken, at }) => identify(taken, at),
      ),
      expectNoJobs(
        RULES.urgentFirst,
        findOvertakes(parcels, ({ nextInWaitAt }) => (nextInWaitAt === undefined ? [] : [nextInWaitAt])),
        'The release never put an economy parcel ahead of a more urgent one.',
        ({ at, taken, skipped }) =>
          `During the release at ${formatTime(at, 'second')}, ${describe(taken)} was next in the \`wait\` list, ahead of ${describe(skipped)}. A packer that became free at that moment would have taken it, so it must not be in \`wait\` even briefly.`,
        ({ taken, at }) => identify(taken, at),
      ),
      expectNoJobs(
        RULES.held,
        parcels.filter(({ readyAt, starts }) => starts.some((at) => at < readyAt)),
        'Economy parcels were held until the release.',
        (parcel) => `${describe(parcel)} was packed before the release.`,
        (parcel) => identify(parcel, parcel.starts[0]!),
      ),
      expectNoJobs(
        RULES.released,
        findIgnoredReleases(parcels),
        'Packing began as soon as they were released.',
        ({ readyAt }) =>
          `The supervisor released the parcels at ${formatTime(readyAt, 'second')}, but the packer didn’t start one then.`,
        (parcel) => identify(parcel, parcel.readyAt + GRACE),
      ),
      expectNoJobs(
        RULES.once,
        parcels.filter((parcel) => parcel.starts.length !== 1 || parcel.starts[0]! > dueBy(parcel)),
        `All ${parcels.length} parcels were packed once.`,
        (parcel) =>
          parcel.starts.length > 1
            ? `${describe(parcel)} was packed more than once.`
            : `By ${formatTime(dueBy(parcel), 'minute')}, ${describe(parcel)} had not been packed.`,
        (parcel) => identify(parcel, parcel.starts[1] ?? dueBy(parcel)),
      ),
    ],
  },
};
