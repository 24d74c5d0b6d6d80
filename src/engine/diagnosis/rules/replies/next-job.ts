/** Says which job is next, or why none is. The rules in `limits.ts` report the settings that block a queue. */
import { fireTime } from '#engine/queue/index.ts';
import { list } from '#lib/words.ts';
import type { PastedKey } from '../../facts/model/pasted-key.ts';
import type { Gap, NextJob, Reason } from '../../facts/next-job.ts';
import type { QueueReplies } from '../../facts/subject.ts';
import { asCode, formatDue, fromNow, jobCode } from '../../format.ts';
import type { Finding } from '../finding.ts';
import { decodePriority } from '../score-formats.ts';
import { describeKeyPurpose } from './queue.ts';
import { RUN_ORDER } from './run-order.ts';

const WAITING_PARTS = ['wait', 'prioritized', 'delayed'] as const;
const ORDER_GAPS: ReadonlySet<Gap> = new Set([...WAITING_PARTS, 'priority']);

/** The key that contains the next job. */
const PARTS: Readonly<Partial<Record<Reason, (typeof WAITING_PARTS)[number]>>> = {
  wait: 'wait',
  due: 'delayed',
  'due-prioritized': 'delayed',
  prioritized: 'prioritized',
  'not-due': 'delayed',
};

const idOf = ({ job, entry }: NextJob): string | undefined => job ?? entry?.member;

/** The next job and its key, unless a later reply shows that the job has left it. */
export function locateNextJob({ queue, next }: QueueReplies): readonly [key: PastedKey, id: string] | undefined {
  const [part, id] = [PARTS[next.rule], idOf(next)];
  const key = part && queue.part(part);
  return key && id !== undefined && !queue.hasLeft(key, id) ? [key, id] : undefined;
}

export function describeNextJob(replies: QueueReplies): Finding | undefined {
  const { rule } = replies.next;
  const id = idOf(replies.next);
  if (id === undefined || rule === 'unknown') return undefined;
  if (locateNextJob(replies)) return explainOrder(replies);
  return {
    id: 'moved-on',
    severity: 'note',
    title: `The job ${jobCode(id)} was next in line, but it has since moved or finished.`,
    evidence: ['The queue changed between the commands, so the paste doesn’t show which job is next now.'],
    lesson: RUN_ORDER[rule].href,
  };
}

/** Says what little a paste shows if it doesn’t name the next job. */
export function describeWithoutNextJob(replies: QueueReplies): Finding | undefined {
  if (idOf(replies.next) !== undefined) return undefined;
  return explainOrder(replies) ?? describeKeyPurpose(replies.queue);
}

function explainOrder(replies: QueueReplies): Finding | undefined {
  const { rule } = replies.next;
  const wording = orderWording(replies);
  if (!wording || rule === 'unknown') return undefined;
  return { id: rule, severity: 'note', ...wording, lesson: RUN_ORDER[rule].href };
}

function orderWording({ queue, next, now }: QueueReplies): Pick<Finding, 'title' | 'evidence'> | undefined {
  const { entry } = next;
  const title = nextInLine(next);
  // For a prioritized job, `entry` has the score that it will get after promotion.
  const describeDueTime = (): string => `It ${formatDue(fireTime(queue.part('delayed')!.score(entry!.member)!), now)}.`;
  switch (next.rule) {
    case 'wait': {
      const urgent = queue.part('prioritized')?.head;
      return {
        title: title ?? 'There are jobs in `wait`, but the paste doesn’t show which is next.',
        evidence: [
          RUN_ORDER.wait.title,
          !!urgent && `Despite its priority, the job ${jobCode(urgent.member)} can’t start until that list is empty.`,
        ],
      };
    }
    case 'due':
      return { title: title!, evidence: [describeDueTime(), 'It stays in `delayed` until a worker asks for a job.'] };
    case 'due-prioritized':
      return {
        title: title!,
        evidence: [describeDueTime(), 'It has a priority, so a worker will promote it to `prioritized`.'],
      };
    case 'prioritized':
      return {
        title: title ?? 'Jobs are waiting in `prioritized`, but the paste doesn’t show which is first.',
        evidence: [
          !!entry && Number.isFinite(entry.score) && `It has priority ${decodePriority(entry.score)}.`,
          RUN_ORDER.prioritized.title,
        ],
      };
    case 'not-due':
      return {
        title: `The job ${jobCode(entry!.member)} is due ${fromNow(fireTime(entry!.score) - now)}.`,
        evidence: [describeDueTime(), 'No delayed job in the paste is due earlier.'],
      };
    case 'empty': {
      const empty = WAITING_PARTS.filter((part) => queue.part(part)?.exists === false).map(asCode);
      const hasJobs = (['active', 'delayed', 'completed', 'failed'] as const).some((part) => queue.part(part)?.exists);
      return {
        title: 'The paste shows no jobs that are ready to run.',
        evidence: [
          empty.length > 0 && `The ${list(empty)} ${empty.length === 1 ? 'key is' : 'keys are'} empty.`,
          empty.length > 0 && !hasJobs && 'A wrong queue name, prefix or database would give the same result.',
        ],
      };
    }
    default:
      return undefined;
  }
}

function nextInLine({ job, gaps }: NextJob): string | undefined {
  if (job === undefined) return undefined;
  return gaps.some((gap) => ORDER_GAPS.has(gap))
    ? `Of the jobs shown, ${jobCode(job)} is first in line.`
    : `The job ${jobCode(job)} is next in line.`;
}
