/** Decides what the drawing shows. It marks a fault only if the diagnosis reports it. */
import { MINUTE } from '#lib/time.ts';
import type { Tone } from '#ui/drawing/index.ts';
import type { CardState } from '#ui/keys/JobCard.tsx';
import { decodeScore } from '#ui/keys/cards.ts';
import { labelDueTime, shortDuration } from '#ui/keys/relative-time.ts';
import {
  factsFromSnapshot,
  isAlarm,
  duration,
  isExactWait,
  isLocked,
  memberName,
  readyJobs,
  type Diagnosis,
  type Job,
  type KeyFacts,
  type ObservedQueue,
  type Snapshot,
} from '#engine/diagnosis/index.ts';

export interface Card {
  readonly id: string;
  readonly detail: string;
  readonly state: CardState;
  /** The colour of the fault that names this job. */
  readonly faultTone?: Tone | undefined;
  /** Its waiting time as a fraction of the longest. */
  readonly wait?: number;
  /** The upper bound of a wait that isn’t known exactly. */
  readonly bound?: string | undefined;
  readonly lock?: { readonly text: string; readonly isHeld: boolean };
}

export interface Fault {
  readonly text: string;
  readonly tone: Tone;
}

export interface JobGroup {
  readonly label: string;
  /** Includes the jobs that were not sampled. */
  readonly count: number;
  readonly cards: readonly Card[];
  readonly fault?: Fault | undefined;
}

export interface Column {
  readonly title: string;
  readonly count: number;
  readonly groups: readonly JobGroup[];
  /** What keeps jobs from entering this column. */
  readonly barrier?: Fault | undefined;
}

/** Labels by diagnosis id. */
type Labels = Readonly<Record<string, string>>;

const BARRIERS: Labels = {
  paused: 'Paused',
  'left-in-paused': 'Left paused',
  'rate-limit': 'Rate limit',
  'worker-rate-limit': 'Worker rate limit',
  concurrency: 'Concurrency limit',
  'no-worker': 'No worker',
  'no-recent-worker': 'No worker',
};
const ACTIVE_FAULTS: Labels = { 'no-lock': 'stalled', 'lock-not-renewed': 'frozen', 'long-running': 'not finishing' };
const DELAYED_FAULTS: Labels = Object.fromEntries(
  ['timestamp-as-delay', 'seconds-as-delay', 'far-ahead', 'no-date', 'never-due'].map((id) => [id, 'wrong due time']),
);
const MAX_PRIORITIES = 3;

/** Returns the columns in the order that jobs pass through them. */
export function pictureQueue(snapshot: Snapshot, diagnoses: readonly Diagnosis[]): readonly Column[] {
  const { queue } = factsFromSnapshot(snapshot);
  const { now, keys } = queue;
  const { delayed, active, completed, failed, 'waiting-children': parents } = keys;
  const find = (labels: Labels): Fault | undefined => findFault(diagnoses, labels);
  const finished = (state: CardState) => (job: Job) => ({
    detail: job.finishedOn === undefined ? 'finished' : `${shortDuration(now - job.finishedOn)} ago`,
    state,
  });
  const dead = queue.schedulers.filter(({ id }) => findFault(diagnoses, { 'no-next-run': '' }, id));
  const columns: Column[] = [
    {
      title: 'Delayed',
      count: delayed.count,
      groups: [
        toGroup('By due time', delayed, diagnoses, DELAYED_FAULTS, ({ score = Infinity }) => {
          const { detail, isDue } = decodeScore(score, {
            meaning: 'delayed',
            now,
            labelTime: (time) => labelDueTime(time, now),
          });
          return { detail, state: isDue ? 'due' : 'waiting' };
        }),
        toGroup('Schedulers', { count: dead.length, jobs: dead }, diagnoses, { 'no-next-run': 'stopped' }, () => ({
          detail: 'no next job',
          state: 'lost',
        })),
      ],
    },
    {
      title: 'Waiting',
      count: queue.ready + parents.count,
      groups: waitingGroups(queue, diagnoses),
      barrier: find({ 'not-promoted': 'No worker', 'left-delayed': 'Not promoted' }),
    },
    {
      title: 'Active',
      count: active.count,
      groups: [
        toGroup('Taken by workers', active, diagnoses, ACTIVE_FAULTS, (job) => ({
          detail: job.processedOn === undefined ? 'active' : `active ${shortDuration(now - job.processedOn)}`,
          state: isLocked(job) ? 'running' : 'lost',
          lock: { isHeld: isLocked(job), text: describeLock(job) },
        })),
      ],
      barrier: find(BARRIERS),
    },
    {
      title: 'Finished',
      count: completed.count + failed.count,
      groups: [
        toGroup('Completed', completed, diagnoses, {}, finished('finished')),
        { ...toGroup('Failed', failed, diagnoses, {}, finished('lost')), fault: find({ failing: 'failing' }) },
      ],
      barrier:
        active.jobs.some(isLocked) || active.count > active.jobs.length ? undefined : find({ 'no-lock': 'Lock lost' }),
    },
  ];
  return columns.map((column) => ({ ...column, groups: column.groups.filter(({ count }) => count > 0) }));
}

/** Labels the most important of the given diagnoses, or of those that name a job. */
function findFault(diagnoses: readonly Diagnosis[], labels: Labels, jobId?: string): Fault | undefined {
  const found = diagnoses.find(({ id, jobIds }) => id in labels && (jobId === undefined || jobIds?.includes(jobId)));
  if (!found) return undefined;
  const text = labels[found.id]!;
  if (found.severity === 'problem') return { text, tone: 'lost' };
  // A limit that has been reached is a fact, however little harm it does.
  if (found.id === 'concurrency' || found.id === 'rate-limit')
    return { text, tone: isAlarm(found) ? 'warning' : 'muted' };
  return { text: `${text}?`, tone: 'warning' };
}

const waited = (job: Job): number => job.wait!.least;

function waitingGroups(queue: ObservedQueue, diagnoses: readonly Diagnosis[]): JobGroup[] {
  const { wait, paused, prioritized, 'waiting-children': parents } = queue.keys;
  const longest = Math.max(MINUTE, ...readyJobs(queue).map(waited));
  const toWaiting = (label: string, key: Sample): JobGroup =>
    toGroup(label, key, diagnoses, { starved: 'starved', overtaken: 'overtaken' }, (job) => ({
      detail: `${isExactWait(job.wait!) ? 'waited' : 'at least'} ${shortDuration(waited(job))}`,
      bound: isExactWait(job.wait!) || job.wait!.most === Infinity ? undefined : `up to ${duration(job.wait!.most)}`,
      state: 'waiting',
      wait: waited(job) / longest,
    }));

  const tiers = queue.activity.priorities.toReversed();
  const starvedTiers = tiers
    .filter(({ job }) => findFault(diagnoses, { starved: '' }, job.id))
    .toSorted((a, b) => waited(b.job) - waited(a.job));
  const byImportance = [...new Set([tiers[0], ...starvedTiers, ...tiers])];
  const tierGroups = tiers
    .filter((tier) => byImportance.indexOf(tier) < MAX_PRIORITIES)
    .map(({ job, count }) => {
      const { priority } = decodePrioritized(job);
      const jobs = prioritized.jobs.filter((other) => decodePrioritized(other).priority === priority);
      return toWaiting(`Priority ${priority}`, { count, jobs });
    });
  // The script samples priorities from the least urgent end, so it may not reach the head.
  const ahead = tiers[0]?.ahead ?? prioritized.count;
  return [
    toWaiting('Paused list', paused),
    toWaiting('No priority', wait),
    toWaiting('Most urgent', { count: ahead, jobs: prioritized.jobs.slice(0, ahead) }),
    ...tierGroups,
    {
      label: 'Other priorities',
      count: tierGroups.reduce((left, { count }) => left - count, prioritized.count - ahead),
      cards: [],
    },
    toGroup('Waiting for children', parents, diagnoses, { 'waiting-children': 'blocked' }, () => ({
      detail: 'parent',
      state: 'waiting',
    })),
  ];
}

function decodePrioritized({ score = Infinity }: Job): ReturnType<typeof decodeScore> {
  return decodeScore(score, { meaning: 'prioritized' });
}

function describeLock({ lockTtl = -2 }: Job): string {
  if (lockTtl >= 0) return `TTL ${shortDuration(lockTtl)}`;
  return lockTtl === -1 ? 'no expiry' : 'no lock';
}

type Sample = Pick<KeyFacts, 'count' | 'jobs'>;

/** Only a few cards fit, so the jobs that the labelled diagnoses name come first. */
function toGroup(
  label: string,
  { count, jobs }: Sample,
  diagnoses: readonly Diagnosis[],
  labels: Labels,
  describe: (job: Job) => Omit<Card, 'id'>,
): JobGroup {
  const marked = jobs
    .map((job) => ({ job, fault: findFault(diagnoses, labels, job.id) }))
    .toSorted((a, b) => Number(!a.fault) - Number(!b.fault));
  const cards = marked.map(({ job, fault }): Card => ({
    id: memberName(job.id),
    ...describe(job),
    faultTone: fault?.tone,
    ...(job.missing && { detail: 'no data', state: 'lost' }),
  }));
  return { label, count, cards, fault: marked[0]?.fault };
}
