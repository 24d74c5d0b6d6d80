import { fireTime } from '#engine/queue/index.ts';
import { list } from '#lib/words.ts';
import type { Diagnosis } from '../../diagnosis.ts';
import type { PastedKey } from '../../facts/model/pasted-key.ts';
import type { PastedQueue } from '../../facts/model/pasted-queue.ts';
import type { NextJob } from '../../facts/next-job.ts';
import { asCode, formatDue, fromNow, jobCode } from '../../format.ts';
import type { Gap } from '../../verdict/gaps.ts';
import { decodePriority } from '../score-formats.ts';
import { RUN_ORDER, type Rule } from './run-order.ts';

interface Facts extends NextJob {
  readonly queue: PastedQueue;
  readonly now: number;
}

interface Verdict {
  /** The key that contains the next job. */
  readonly part?: (typeof WAITING_PARTS)[number];
  readonly title: (facts: Facts) => string;
  readonly evidence: (facts: Facts) => readonly string[];
}

const WAITING_PARTS = ['wait', 'prioritized', 'delayed'] as const;
const ORDER_GAPS: ReadonlySet<Gap> = new Set([...WAITING_PARTS, 'priority']);

/** The rules report the settings that block a queue. */
const VERDICTS: Readonly<Partial<Record<Rule, Verdict>>> = {
  wait: {
    part: 'wait',
    title: (facts) => nextInLine(facts) ?? 'There are jobs in `wait`, but the paste doesn’t show which is next.',
    evidence: ({ queue }) => {
      const urgent = queue.part('prioritized')?.head;
      return [
        RUN_ORDER.wait.title,
        ...(urgent
          ? [`Despite its priority, the job ${jobCode(urgent.member)} can’t start until that list is empty.`]
          : []),
      ];
    },
  },
  due: {
    part: 'delayed',
    title: (facts) => nextInLine(facts)!,
    evidence: (facts) => [dueTime(facts), 'It stays in `delayed` until a worker asks for a job.'],
  },
  'due-prioritized': {
    part: 'delayed',
    title: (facts) => nextInLine(facts)!,
    evidence: (facts) => [dueTime(facts), 'It has a priority, so a worker will promote it to `prioritized`.'],
  },
  prioritized: {
    part: 'prioritized',
    title: (facts) =>
      nextInLine(facts) ?? 'Jobs are waiting in `prioritized`, but the paste doesn’t show which is first.',
    evidence: ({ entry }) => [
      ...(entry && Number.isFinite(entry.score) ? [`It has priority ${decodePriority(entry.score)}.`] : []),
      RUN_ORDER.prioritized.title,
    ],
  },
  'not-due': {
    part: 'delayed',
    title: ({ entry, now }) => `The job ${jobCode(entry!.member)} is due ${fromNow(fireTime(entry!.score) - now)}.`,
    evidence: (facts) => [dueTime(facts), 'No delayed job in the paste is due earlier.'],
  },
  empty: {
    title: () => 'The paste shows no jobs that are ready to run.',
    evidence: ({ queue }) => {
      const empty = WAITING_PARTS.filter((part) => queue.part(part)?.exists === false).map(asCode);
      const hasJobs = (['active', 'delayed', 'completed', 'failed'] as const).some((part) => queue.part(part)?.exists);
      return empty.length === 0
        ? []
        : [
            `The ${list(empty)} ${empty.length === 1 ? 'key is' : 'keys are'} empty.`,
            ...(hasJobs ? [] : ['A wrong queue name, prefix or database would give the same result.']),
          ];
    },
  },
};

/** Says which job is next, or why none is. Returns undefined if the paste does not show either. */
export function diagnoseNextJob(next: NextJob, queue: PastedQueue, now: number): Diagnosis | undefined {
  const verdict = VERDICTS[next.rule];
  if (!verdict || next.rule === 'unknown') return undefined;
  const lesson = RUN_ORDER[next.rule].href;
  const id = next.job ?? next.entry?.member;
  if (id !== undefined && !locateNextJob(next, queue)) {
    return {
      id: 'moved-on',
      severity: 'note',
      title: `The job ${jobCode(id)} was next in line, but it has since moved or finished.`,
      evidence: ['The queue changed between the commands, so the paste doesn’t show which job is next now.'],
      lesson,
    };
  }
  const facts = { ...next, queue, now };
  return { id: next.rule, severity: 'note', title: verdict.title(facts), evidence: verdict.evidence(facts), lesson };
}

/** The next job and its key, unless a later reply shows that the job has left it. */
export function locateNextJob(
  { rule, job, entry }: NextJob,
  queue: PastedQueue,
): readonly [key: PastedKey, id: string] | undefined {
  const part = VERDICTS[rule]?.part;
  const key = part && queue.part(part);
  const id = job ?? entry?.member;
  return key && id !== undefined && !queue.hasLeft(key, id) ? [key, id] : undefined;
}

function nextInLine({ job, gaps }: Facts): string | undefined {
  if (job === undefined) return undefined;
  return gaps.some((gap) => ORDER_GAPS.has(gap))
    ? `Of the jobs shown, ${jobCode(job)} is first in line.`
    : `The job ${jobCode(job)} is next in line.`;
}

function dueTime({ entry, queue, now }: Facts): string {
  // For a prioritized job, `entry` has the score that it will get after promotion.
  return `It ${formatDue(fireTime(queue.part('delayed')!.score(entry!.member)!), now)}.`;
}
