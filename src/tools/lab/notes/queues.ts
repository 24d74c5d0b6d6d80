import { group } from 'd3-array';
import { code, list, quantity } from '#lib/words.ts';
import { LESSONS, type JobRecord, type Run, type RunRecord, type RunResult } from '#engine/runtime/index.ts';
import { resolve } from '#workbench/analysis/ast/resolve.ts';
import { textOf } from '#workbench/analysis/ast/source.ts';
import { methodCallsIn, type MethodCall } from '#workbench/analysis/ast/tree.ts';
import { findOnlyLine } from './find-line.ts';
import { findAdds, hasRun, placeOfCall } from './not-run.ts';
import type { Note, ParsedRun } from './note.ts';
import { describeQueue, differingParts, parseQueue, withoutDatabase } from './queue-address.ts';

type Worker = RunRecord['workers'][number];
type WorkerState = NonNullable<RunRecord['workerStates']>[number];

const MAX_NAMES = 3;
const ADDS = /^(?:add|addBulk|upsertJobScheduler)$/;
/** What a stand-in from “Complete this program” prints when it is asked to add a job. */
const STAND_IN_CALL = /^called (\S+\.(?:add|addBulk|upsertJobScheduler)\(\))$/;

export const hasStarted = ({ spans }: JobRecord): boolean => spans.some(({ state }) => state === 'active');

/** Notes on jobs without a worker, and workers without a job. */
export function noteQueues(run: ParsedRun): Note[] {
  const { jobs, workers, workerStates = [], jobsEndAt } = run.result.record;
  // A worker may have started after the record stopped.
  if (jobsEndAt !== undefined) return [];
  // The record cannot follow jobs whose keys have different prefixes.
  if (run.result.notices?.some(({ mistake }) => mistake === 'key-prefix')) return [];
  if (jobs.length === 0) return noteNoJobs(run);
  // After a crash, the error already explains why half of the program is missing.
  const hasCrashed = run.result.errors.length > 0;

  const byQueue = group(jobs, ({ queue }) => queue);
  const served = new Set(workers.map(({ queue }) => queue));
  const idle = workers.filter(({ queue }) => !byQueue.has(queue));
  const hasAnyStarted = jobs.some(hasStarted);
  const notes: Note[] = [];
  const unserved: JobRecord[][] = [];
  for (const [queue, added] of byQueue) {
    if (served.has(queue) || added.some(hasStarted)) continue;
    const isNamesake = (worker: Worker): boolean => !differingParts(queue, worker.queue).includes('name');
    const left = added.filter(({ spans }) => spans.at(-1)?.to === undefined);
    const silent = workerStates.findLast(
      (state) =>
        state.queue === withoutDatabase(queue) &&
        !workers.some((asked) => asked.process === state.process && withoutDatabase(asked.queue) === state.queue),
    );
    if (silent) {
      if (left.length > 0 && !hasCrashed) notes.push(noteSilentWorker(queue, left.length, silent));
      continue;
    }
    const worker = idle.find(isNamesake) ?? idle.find((other) => hasSimilarName(queue, other.queue));
    // Next to queues that work, an unrelated idle worker may be a coincidence: nobody reads a dead-letter queue.
    const suspect = worker ?? (hasCrashed || hasAnyStarted ? undefined : idle[0]);
    const other = suspect ?? (left.length > 0 ? workers.find(isNamesake) : undefined);
    if (other) notes.push(noteWrongQueue(run, queue, added.length, other, suspect ? 'warning' : 'info'));
    else if (left.length > 0 && !hasCrashed) unserved.push(left);
  }
  return unserved.length > 0 ? [...notes, noteNoWorker(unserved, workers)] : notes;
}

/** Whether two names differ only in case, punctuation or a few letters, as `email` and `Emails` do. */
function hasSimilarName(first: string, second: string): boolean {
  const [a = '', b = ''] = [first, second].map((queue) =>
    parseQueue(queue)
      .name.toLowerCase()
      .replaceAll(/queue|[^\p{L}\d]/gu, ''),
  );
  const shorter = Math.min(a.length, b.length);
  let [start, end] = [0, 0];
  while (start < shorter && a[start] === b[start]) start += 1;
  while (start + end < shorter && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  // Numbered queues, such as shards, are alike on purpose.
  const isNumbered = a !== b && a.replaceAll(/\d/g, '') === b.replaceAll(/\d/g, '');
  return !isNumbered && start + end > 2 && Math.max(a.length, b.length) - start - end <= 2;
}

function noteWrongQueue({ spec }: Run, queue: string, jobs: number, worker: Worker, level: Note['level']): Note {
  const parts = differingParts(queue, worker.queue);
  const differences = list(parts.map((part) => (part === 'name' ? 'queue name' : part)));
  const files = spec.files.filter(({ name }) => name === worker.process);
  return {
    level,
    kind: 'wrong-queue',
    text:
      `${quantity(jobs, 'job')} in ${describeQueue(queue, parts)} never ran. ` +
      `The worker in ${worker.process} was listening to ${describeQueue(worker.queue, parts)}. ` +
      `The ${differences} ${parts.length === 1 ? 'differs' : 'differ'}, so these are two separate queues.`,
    place: findOnlyLine(files, (text) => /\bnew (\w+\.)?Worker\b/.test(text)),
    lesson: parts.includes('prefix') ? LESSONS.noWorker : undefined,
  };
}

const SILENCES: Partial<Record<WorkerState['state'], string>> = {
  'not-started': 'It had not been started. With `autorun: false`, a worker waits for a call to `run()`.',
  paused: 'It was paused.',
  closed: 'It was closed first.',
};

function noteSilentWorker(queue: string, jobs: number, { process, state }: WorkerState): Note {
  const text = `${quantity(jobs, 'job')} in ${describeQueue(queue)} never ran. ${process} created a worker for that queue, but it took no job.`;
  return { level: 'info', kind: 'no-worker', text: `${text} ${SILENCES[state] ?? ''}`.trim() };
}

function noteNoWorker(queues: readonly (readonly JobRecord[])[], workers: readonly Worker[]): Note {
  const jobs = queues.flat();
  const advice =
    workers.length === 0
      ? 'A job only runs when a `Worker` with the same queue name takes it.'
      : `The workers were listening to ${listQueues(workers)}.`;
  return {
    level: 'info',
    kind: 'no-worker',
    text:
      `${quantity(jobs.length, 'job')} ${jobs.length === 1 ? 'was' : 'were'} added to ${listQueues(jobs)}, ` +
      `but no worker was listening to ${queues.length === 1 ? 'that queue' : 'those queues'}. ${advice}`,
    lesson: jobs.some(({ spans }) => spans.at(-1)?.state === 'delayed') ? LESSONS.overdue : LESSONS.lifecycle,
  };
}

function noteNoJobs(run: ParsedRun): Note[] {
  const { workers, writes } = run.result.record;
  const mentions = (pattern: RegExp): boolean => run.spec.files.some(({ source }) => pattern.test(source));
  // A job or a scheduler can be stored without entering any list that the record follows.
  if (writes.some((write) => write.includes('"opts"'))) return [];
  const reached = findAdds(run.tabs).find((add) => hasRun(run, add));
  const place = reached && placeOfCall(reached);
  const standIns = mentions(/\/\/ Added: (?:a )?stand-in/) ? findStandIns(run, reached) : [];
  if (run.result.errors.length > 0 && standIns.length === 0) return [];
  // A program that only uses ioredis is not expected to have jobs.
  if (workers.length === 0 && standIns.length === 0 && !mentions(/['"]bullmq['"]/)) return [];
  let text = `No job was added${workers.length > 0 ? `, so there was nothing to process in ${listQueues(workers)}` : ''}.`;
  if (standIns.length > 0) {
    text += ` The lab could not see what is behind ${list(standIns.map(code))}, so it used a stand-in, which stores nothing. To add a job, make the call on a real queue, such as \`new Queue('mail')\`, and the lab can offer to add what is missing.`;
  } else if (place) {
    text += ` The call on line ${place.line} of ${place.process} ran, but Redis stored no job. Check that it uses a real \`Queue\`, that it does not throw, and that the program waits for it.`;
  } else if (!mentions(/\b(?:add|addBulk|upsertJobScheduler|create)\b[^\s(]*\(/)) {
    text += ` To add one, call \`add()\` on a \`Queue\`${workers.length > 0 ? ' with the same name' : ''}.`;
  }
  return [{ level: 'info', kind: 'no-jobs', text, place, lesson: LESSONS.lifecycle }];
}

/** Other things have `add` too, so a stand-in only counts if it is named like a queue or was given a job's name. */
function findStandIns({ result, tabs }: ParsedRun, reached: MethodCall | undefined): string[] {
  const hasJobName = reached && /\.add\(\s*['"`]/.test(textOf(reached.call));
  const calls = [
    ...result.lines.flatMap(({ text }) => STAND_IN_CALL.exec(text)?.[1] ?? []),
    // The stand-in for `queues` in `queues[name].add()` is an empty object, so that call throws instead of printing.
    ...methodCallsIn(tabs.flatMap(({ nodes }) => nodes))
      .filter((found) => ADDS.test(found.method) && isOnEmptyObject(found) && hasThrown(result, found))
      .map(({ object, method }) => `${textOf(object)}.${method}()`),
  ];
  return [...new Set(calls)].filter((call) => hasJobName || /queue|addBulk|Scheduler/i.test(call));
}

function isOnEmptyObject({ object }: MethodCall): boolean {
  const receiver = resolve(object);
  return receiver.type === 'MemberExpression' && textOf(resolve(receiver.object)) === '{}';
}

const hasThrown = ({ errors }: RunResult, call: MethodCall): boolean =>
  errors.some(({ process, line }) => process === placeOfCall(call).process && line === placeOfCall(call).line);

function listQueues(items: readonly { readonly queue: string }[]): string {
  const names = [...new Set(items.map(({ queue }) => queue))];
  const shown = names.slice(0, MAX_NAMES).map((queue) => describeQueue(queue));
  return list(names.length > MAX_NAMES ? [...shown, quantity(names.length - MAX_NAMES, 'other queue')] : shown);
}
