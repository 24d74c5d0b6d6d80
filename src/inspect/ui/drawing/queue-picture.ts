/** Decides what the drawing shows. It marks a fault only if the diagnosis reports it. */
import type { Tone } from '#ui/drawing/tone.ts';
import { decodeScore } from '#ui/keys/cards.ts';
import { labelDueTime, shortDuration } from '#ui/keys/relative-time.ts';
import type { Diagnosis } from '../../diagnosis.ts';
import { deriveFacts, isLocked, readyJobs, readySince, type Facts } from '../../rules/facts.ts';
import { deadScheduler } from '../../rules/schedulers.ts';
import { starved } from '../../rules/starvation.ts';
import { lockNotRenewed, stalled } from '../../rules/workers.ts';
import type { Snapshot, SnapshotJob } from '../../snapshot/schema.ts';

export interface Card {
  readonly id: string;
  readonly detail: string;
  readonly tone: Tone;
  readonly look?: 'filled' | 'ghost' | 'crossed' | undefined;
  /** Its waiting time as a fraction of the longest. */
  readonly wait?: number;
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

/** Returns the label of the most important diagnosis among the given ids. */
type FindFault = (labels: Readonly<Record<string, string>>) => Fault | undefined;

const BARRIERS = {
  paused: 'Paused',
  'left-in-paused': 'Left paused',
  'manual-rate-limit': 'Rate limit',
  'global-rate-limit': 'Global rate limit',
  'worker-rate-limit': 'Worker rate limit',
  concurrency: 'Concurrency limit',
  'no-worker': 'No worker',
  'no-recent-worker': 'No worker',
};
const MAX_PRIORITIES = 3;

/** Returns the columns in the order that jobs pass through them. */
export function pictureQueue(snapshot: Snapshot, diagnoses: readonly Diagnosis[]): readonly Column[] {
  const facts = deriveFacts(snapshot);
  const { delayed, active, completed, failed, 'waiting-children': parents } = facts.keys;
  const findFault: FindFault = (labels) => {
    const found = diagnoses.find(({ id }) => id in labels);
    if (!found) return undefined;
    return found.severity === 'problem'
      ? { text: labels[found.id]!, tone: 'lost' }
      : { text: `${labels[found.id]}?`, tone: 'arrival' };
  };
  const columns: Column[] = [
    { title: 'Delayed', count: delayed.count, groups: delayedGroups(facts, findFault) },
    {
      title: 'Waiting',
      count: facts.ready + parents.count,
      groups: waitingGroups(facts, findFault),
      barrier: findFault({ overdue: 'No worker', 'not-promoted': 'Not promoted' }),
    },
    { title: 'Active', count: active.count, groups: [activeGroup(facts, findFault)], barrier: findFault(BARRIERS) },
    {
      title: 'Finished',
      count: completed.count + failed.count,
      groups: finishedGroups(facts, findFault),
      barrier: active.jobs.some(isLocked) || active.truncated ? undefined : findFault({ stalled: 'Lock lost' }),
    },
  ];
  return columns.map((column) => ({ ...column, groups: column.groups.filter(({ count }) => count > 0) }));
}

function delayedGroups(facts: Facts, findFault: FindFault): JobGroup[] {
  const dead = facts.schedulers.filter((scheduler) => deadScheduler({ ...facts, schedulers: [scheduler] }));
  return [
    toGroup('By due time', facts.keys.delayed, (job) => {
      const { now } = facts;
      const labelTime = (time: number): string => labelDueTime(time, now);
      const { detail, isDue } = decodeScore(scoreOf(job), { meaning: 'delayed', now, labelTime });
      return { detail, tone: 'due', look: isDue ? 'filled' : undefined };
    }),
    {
      label: 'Schedulers',
      count: dead.length,
      cards: dead.map(({ id }) => ({ id, detail: 'no next job', tone: 'lost', look: 'crossed' })),
      fault: findFault({ 'dead-scheduler': 'stopped' }),
    },
  ];
}

const scoreOf = ({ score = 'inf' }: SnapshotJob): number => Number(score.replace('inf', 'Infinity'));

function waitingGroups(facts: Facts, findFault: FindFault): JobGroup[] {
  const { wait, paused, prioritized, 'waiting-children': parents } = facts.keys;
  const waited = (job: SnapshotJob): number => Math.max(0, facts.now - readySince(job, facts));
  const longest = Math.max(60_000, ...readyJobs(facts).map(waited));
  const describe = (tone: Tone) => (job: SnapshotJob) => ({
    detail: `waited ${shortDuration(waited(job))}`,
    tone,
    wait: waited(job) / longest,
  });

  const tiers = facts.priorities.toReversed();
  const starvedTiers = tiers
    .filter((tier) => starved({ ...facts, priorities: [tier] }))
    .toSorted((a, b) => waited(b.job) - waited(a.job));
  const byImportance = [...new Set([tiers[0], ...starvedTiers, ...tiers])];
  const tierGroups = tiers
    .filter((tier) => byImportance.indexOf(tier) < MAX_PRIORITIES)
    .map((tier): JobGroup => {
      const { priority, tone = 'priority' } = decodeScore(scoreOf(tier.job), { meaning: 'prioritized' });
      const jobs = [tier.job, ...prioritized.jobs.slice(tier.ahead + 1, tier.ahead + tier.count)];
      const finding = starved({ ...facts, priorities: [tier] });
      const fault = finding && findFault({ starved: 'starved' });
      return {
        ...toGroup(`Priority ${priority}`, { count: tier.count, jobs }, describe(tone)),
        fault: fault && finding.severity !== 'problem' ? { text: 'starved?', tone: 'arrival' } : fault,
      };
    });
  // The script samples priorities from the least urgent end, so it may not reach the head.
  const ahead = tiers[0]?.ahead ?? prioritized.count;
  return [
    toGroup('Paused list', paused, describe('ink')),
    toGroup('No priority', wait, describe('ink')),
    toGroup('Most urgent', { count: ahead, jobs: prioritized.jobs.slice(0, ahead) }, describe('priority')),
    ...tierGroups,
    {
      label: 'Other priorities',
      count: tierGroups.reduce((left, { count }) => left - count, prioritized.count - ahead),
      cards: [],
    },
    toGroup('Waiting for children', parents, () => ({ detail: 'parent', tone: 'muted', look: 'ghost' })),
  ];
}

function activeGroup(facts: Facts, findFault: FindFault): JobGroup {
  const { active } = facts.keys;
  const alone = (job: SnapshotJob): Facts => ({
    ...facts,
    keys: { ...facts.keys, active: { ...active, jobs: [job] } },
  });
  const toneOf = (job: SnapshotJob): Tone =>
    stalled(alone(job)) ? 'lost' : lockNotRenewed(alone(job)) ? 'arrival' : 'ink';
  // Only a few cards fit, so the ones in trouble come first.
  const jobs = ['lost', 'arrival', 'ink'].flatMap((tone) => active.jobs.filter((job) => toneOf(job) === tone));
  return {
    ...toGroup('Taken by workers', { ...active, jobs }, (job) => ({
      detail: job.processedOn === undefined ? 'active' : `active ${shortDuration(facts.now - job.processedOn)}`,
      tone: toneOf(job),
      look: isLocked(job) ? 'filled' : 'ghost',
      lock: { isHeld: isLocked(job), text: describeLock(job) },
    })),
    fault: findFault({ stalled: 'stalled', 'lock-not-renewed': 'frozen', 'long-running': 'slow' }),
  };
}

function describeLock({ lockTtl = -2 }: SnapshotJob): string {
  if (lockTtl >= 0) return `TTL ${shortDuration(lockTtl)}`;
  return lockTtl === -1 ? 'no expiry' : 'no lock';
}

function finishedGroups({ keys, now }: Facts, findFault: FindFault): JobGroup[] {
  const describe =
    (tone: Tone) =>
    ({ finishedOn }: SnapshotJob) => ({
      detail: finishedOn === undefined ? 'finished' : `${shortDuration(now - finishedOn)} ago`,
      tone,
    });
  return [
    toGroup('Completed', keys.completed, describe('success')),
    { ...toGroup('Failed', keys.failed, describe('lost')), fault: findFault({ failing: 'all failing' }) },
  ];
}

function toGroup(
  label: string,
  { count, jobs }: { readonly count: number; readonly jobs: readonly SnapshotJob[] },
  describe: (job: SnapshotJob) => Omit<Card, 'id'>,
): JobGroup {
  const cards = jobs.map((job): Card => ({
    id: job.id,
    ...describe(job),
    ...(job.missing && { detail: 'no data', tone: 'lost', look: 'crossed' }),
  }));
  return { label, count, cards };
}
