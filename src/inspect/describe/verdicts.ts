import { formatDuration } from '#lib/time.ts';
import { fireTime } from '#emq/scores.ts';
import { list, quantity } from '#ui/words.ts';
import type { PastedKey } from '../model/pasted-key.ts';
import type { PastedQueue } from '../model/pasted-queue.ts';
import { asCode, fromNow } from '../words.ts';
import type { Diagnosis } from '../diagnosis.ts';
import { decodePriority } from './element-checks.ts';
import type { Gap } from './gaps.ts';
import type { NextJob } from './next-job.ts';
import { formatDue, jobCode } from './phrases.ts';
import { RULES } from './run-order.ts';

interface Facts extends NextJob {
  readonly queue: PastedQueue;
  readonly now: number;
}

interface Verdict {
  readonly severity: Diagnosis['severity'];
  /** The key that contains the next job. */
  readonly part?: (typeof WAITING_PARTS)[number];
  readonly title: (facts: Facts) => string;
  readonly evidence: (facts: Facts) => readonly string[];
  readonly fix?: string;
}

const WAITING_PARTS = ['wait', 'prioritized', 'delayed'] as const;
const ORDER_GAPS: ReadonlySet<Gap> = new Set([...WAITING_PARTS, 'priority']);

const VERDICTS: Readonly<Record<keyof typeof RULES, Verdict>> = {
  paused: {
    severity: 'problem',
    title: () => 'The queue is paused.',
    evidence: ({ queue }) => [pauseEvidence(queue), 'No new jobs will start, even if you restart the workers.'],
    fix: 'Call `await queue.resume()`.',
  },
  concurrency: {
    severity: 'warning',
    title: () => 'The queue has reached its global concurrency limit.',
    evidence: ({ queue }) => [
      `It has ${quantity(queue.part('active')!.size!, 'active job')} and a limit of ${Number(queue.part('meta')!.field('concurrency'))}, so the next job has to wait for a free slot.`,
    ],
    fix: 'Check that active jobs are finishing. If the limit is too low, raise it with `queue.setGlobalConcurrency()`.',
  },
  'rate-limit': {
    severity: 'warning',
    title: ({ queue }) => {
      const remaining = queue.part('limiter')!.timeToLive;
      return `The queue is rate-limited${remaining ? ` for another ${formatDuration(remaining, 'coarse')}` : ''}.`;
    },
    evidence: ({ queue }) => {
      const max = queue.part('meta')?.field('max');
      return [
        max
          ? `The \`limiter\` counter has reached the queue’s limit of ${Number(max)}.`
          : 'Something called `queue.rateLimit()`, which stops every worker that has a `limiter` option.',
      ];
    },
    fix: 'Wait for the limit to reset, or clear it with `queue.removeRateLimitKey()`.',
  },
  wait: {
    severity: 'note',
    part: 'wait',
    title: (facts) => nextInLine(facts) ?? 'There are jobs in `wait`, but the paste doesn’t show which is next.',
    evidence: ({ queue }) => {
      const urgent = queue.part('prioritized')?.head;
      return [
        RULES.wait.title,
        ...(urgent
          ? [`Despite its priority, the job ${jobCode(urgent.member)} can’t start until that list is empty.`]
          : []),
      ];
    },
  },
  due: {
    severity: 'note',
    part: 'delayed',
    title: (facts) => nextInLine(facts)!,
    evidence: (facts) => [dueTime(facts), 'It stays in `delayed` until a worker asks for a job.'],
  },
  'due-prioritized': {
    severity: 'note',
    part: 'delayed',
    title: (facts) => nextInLine(facts)!,
    evidence: (facts) => [dueTime(facts), 'It has a priority, so a worker will promote it to `prioritized`.'],
  },
  prioritized: {
    severity: 'note',
    part: 'prioritized',
    title: (facts) =>
      nextInLine(facts) ?? 'Jobs are waiting in `prioritized`, but the paste doesn’t show which is first.',
    evidence: ({ entry }) => [
      ...(entry && Number.isFinite(entry.score) ? [`It has priority ${decodePriority(entry.score)}.`] : []),
      RULES.prioritized.title,
    ],
  },
  'not-due': {
    severity: 'note',
    part: 'delayed',
    title: ({ entry, now }) => `The job ${jobCode(entry!.member)} is due ${fromNow(fireTime(entry!.score) - now)}.`,
    evidence: (facts) => [dueTime(facts), 'No delayed job in the paste is due earlier.'],
  },
  empty: {
    severity: 'note',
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
  if (next.rule === 'unknown') return undefined;
  const { severity, title, evidence, fix } = VERDICTS[next.rule];
  const lesson = RULES[next.rule].href;
  const id = next.job ?? next.entry?.member;
  if (id !== undefined && !locateNextJob(next, queue)) {
    return {
      id: 'moved-on',
      severity,
      title: `The job ${jobCode(id)} was next in line, but it has since moved or finished.`,
      evidence: ['The queue changed between the commands, so the paste doesn’t show which job is next now.'],
      lesson,
    };
  }
  const facts = { ...next, queue, now };
  return { id: next.rule, severity, title: title(facts), evidence: evidence(facts), fix, lesson };
}

/** The next job and its key, unless a later reply shows that the job has left it. */
export function locateNextJob(
  { rule, job, entry }: NextJob,
  queue: PastedQueue,
): readonly [key: PastedKey, id: string] | undefined {
  const part = rule === 'unknown' ? undefined : VERDICTS[rule].part;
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

function pauseEvidence(queue: PastedQueue): string {
  if (queue.part('meta-paused')?.exists) return 'Bull’s `meta-paused` key exists.';
  if (typeof queue.part('meta')?.field('paused') === 'string') return 'Its `paused` flag is set.';
  return 'There are jobs in the `paused` list, where Bull and older BullMQ versions keep them during a pause.';
}
