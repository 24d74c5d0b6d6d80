/** Describes parts of a job that are often pasted without the rest: its options and its list of children. */
import { formatDuration } from '#lib/time.ts';
import { list, quantity } from '#lib/words.ts';
import { parseJson, parseOptions } from '../../facts/model/job-fields.ts';
import type { PasteFacts } from '../../facts/subject.ts';
import { keyCode } from '../../format.ts';
import { LESSONS } from '../../lessons.ts';
import type { PastedReply } from '../../parse/index.ts';
import type { Finding } from '../finding.ts';

const MAX_NAMED = 3;

/** What the options that most often surprise people do. */
const EFFECTS: Readonly<Record<string, string>> = {
  priority: 'It has a `priority`, so it waits for every ready job that has none.',
  lifo: 'With `lifo`, it goes ahead of the jobs that are already waiting.',
  jobId: 'While a job with this `jobId` exists, even a finished one, adding another does nothing.',
  repeat: 'The `repeat` option shows that it belongs to a schedule.',
};

/** Describes the last fragment of each kind. */
export function describeFragments({ replies }: PasteFacts): Finding[] {
  return [describeChildren, describeOptions].flatMap((describe) => replies.map(describe).findLast(Boolean) ?? []);
}

function describeOptions({ command, content }: PastedReply): Finding | undefined {
  if (command || content.kind !== 'fields' || content.fields.has('timestamp')) return undefined;
  const json = content.fields.get('opts') ?? '';
  const options = parseOptions(json);
  if (!options) return undefined;
  const { delay, attempts } = options;
  const all = parseJson(json) as Record<string, unknown>;
  const start = delay > 0 ? `a delay of ${formatDuration(delay, 'coarse')}` : 'no delay';
  return {
    id: 'job-options',
    severity: 'note',
    title: `These options give the job ${start} and ${attempts > 1 ? `up to ${quantity(attempts, 'attempt')}` : 'no retries'}.`,
    evidence: Object.entries(EFFECTS)
      .flatMap(([name, effect]) => (all[name] && all[name] !== 'false' ? [effect] : []))
      .concat('Options don’t show whether the job has run.'),
    fix: 'Paste the whole job, including its `timestamp`, or call `job.getState()`.',
    lesson: LESSONS.lifecycle,
  };
}

function describeChildren(reply: PastedReply): Finding | undefined {
  const children = unfinishedChildren(reply);
  if (children === undefined) return undefined;
  const finding = { id: 'job-children', severity: 'note', lesson: LESSONS.stuckParent } as const;
  if (children?.length === 0)
    return {
      ...finding,
      title: 'This list shows no unfinished children.',
      evidence: ['If it is the whole list, the parent job is no longer waiting for a child.'],
      fix: 'Call `getState()` on the parent to find out where it is.',
    };
  const named = children?.slice(0, MAX_NAMED).map(keyCode);
  return {
    ...finding,
    title: children
      ? `The parent job is waiting for at least ${quantity(children.length, 'child job')}.`
      : 'This is a parent job’s list of dependencies.',
    evidence: [
      !!named && `The list includes ${list(named)}. Each key ends with the child’s queue and id.`,
      'A parent stays in `waiting-children` until all its children have completed. By default, a child that has failed stays on this list, so the parent waits forever.',
    ],
    fix: 'Call `getState()` on each child, and check that their queues have workers. If one has failed, the linked note gives your options.',
  };
}

/** Returns null if the list is there but can’t be read, as in a redacted copy. */
function unfinishedChildren({ command, content }: PastedReply): readonly string[] | null | undefined {
  if (command)
    return content.kind === 'members' && /^s(?:members|scan) .+:.+:dependencies\b/i.test(command.join(' '))
      ? content.members
      : undefined;
  const json = content.kind === 'fields' ? content.fields.get('unprocessed') : undefined;
  if (json === undefined) return undefined;
  const keys = parseJson(json);
  return Array.isArray(keys) ? keys.filter((key) => typeof key === 'string' && key.includes(':')) : null;
}
