/** Notes on job options that did not do what the reader may expect. */
import { group } from 'd3-array';
import { code } from '#lib/words.ts';
import {
  decodeWrite,
  fieldOf,
  findRemover,
  LESSONS,
  roughTime,
  type JobRecord,
  type Run,
} from '#engine/runtime/index.ts';
import { sourceOf, textOf } from '#workbench/analysis/ast/source.ts';
import { statementOf } from '#workbench/analysis/ast/tree.ts';
import { toLiteral } from '../complete/edits.ts';
import { findInstances, queueNameOf } from '../complete/usage.ts';
import { findOnlyLine } from './find-line.ts';
import { placeOf, type Note, type ParsedRun } from './note.ts';
import { parseQueue } from './queue-address.ts';

/** The JSON of a job's own `removeOnComplete` or `removeOnFail`, which is empty if it has none. */
function readLimit({ result }: Run, job: JobRecord, option: string): string | undefined {
  const write = result.record.writes[job.writes[0] ?? -1];
  const options = write && fieldOf(decodeWrite(write).words, 2, 'opts');
  return options && (new RegExp(`"${option}":(\\{[^}]*\\}|\\w+)`).exec(options)?.[1] ?? '');
}

/** For each queue, the first job that was removed by a limit other than its own. */
export function noteRemovals(run: Run): Note[] {
  const removed = run.result.record.jobs.filter(({ removedBy }) => removedBy !== undefined);
  return [...group(removed, ({ queue }) => queue).values()].flatMap((jobs): Note[] => {
    // Finding the remover takes a search, so one job of each name has to do.
    for (const job of new Map(jobs.toReversed().map((each) => [each.name, each])).values()) {
      const remover = findRemover(run, job);
      const { state } = job.spans.at(-1)!;
      const option = state === 'failed' ? 'removeOnFail' : 'removeOnComplete';
      const [own, applied] = [job, remover].map((each) => each && readLimit(run, each, option));
      if (!remover || own === undefined || applied === undefined || own === applied) continue;
      const limit = applied
        ? code(`${option}: ${applied.replaceAll(/"(\w+)":/g, ' $1: ').replace('}', ' }')}`)
        : `the worker’s ${code(option)}`;
      const text =
        `${code(job.name)} was removed at ${roughTime(job.removedAt!)}, when ${code(remover.name)} ${state} with ${limit}. ` +
        `The limit of the job that finishes applies to every ${state} job in the queue, whatever their own options.`;
      return [{ level: 'info', kind: 'removed', text, lesson: LESSONS.retention }];
    }
    return [];
  });
}

/** For each queue, the first job that has `backoff` but no `attempts`. Stored options include the queue's defaults. */
export function noteUnusedBackoff({ spec, result }: Run): Note[] {
  const hasDefaults = spec.files.some(({ source }) => source.includes('defaultJobOptions'));
  const withBackoff = result.record.jobs.filter(({ hasBackoff }) => hasBackoff);
  return [...group(withBackoff, ({ queue }) => queue).values()].flatMap((jobs): Note[] => {
    const job = jobs.find(({ maxAttempts }) => maxAttempts === undefined);
    // A default backoff may be meant only for the jobs that ask for retries.
    if (!job || (hasDefaults && jobs.some(({ maxAttempts = 1 }) => maxAttempts > 1))) return [];
    const text = `${code(job.name)} has \`backoff\`, which does nothing without \`attempts\`. To retry the job when it fails, add an option such as \`attempts: 3\`.`;
    const place = findOnlyLine(spec.files, (line) => /\bbackoff\b/.test(line));
    return [{ level: 'info', kind: 'backoff', text, place, lesson: LESSONS.noBackoff }];
  });
}

/** A worker that completion added never fails a job, so the options for failures have nothing to show. */
export function noteUntriedFailures({ result, tabs }: ParsedRun): Note[] {
  const { jobs } = result.record;
  if (jobs.some(({ spans }) => spans.some(({ outcome }) => outcome === 'failed'))) return [];
  const completed = jobs.filter(({ spans }) => spans.some(({ outcome }) => outcome === 'completed'));
  return findInstances(tabs).flatMap(({ kind, node, address }): Note[] => {
    const above = sourceOf(node).file.source.slice(0, statementOf(node).start).trimEnd().split('\n').at(-1)!;
    if (kind !== 'Worker' || !address || !above.startsWith('// Added: a worker') || /\bthrow\b/.test(textOf(node)))
      return [];
    const own = completed.filter(({ queue }) => parseQueue(queue).name === queueNameOf(address));
    const job = own.find(({ onFailure }) => onFailure) ?? own.find(({ maxAttempts = 1 }) => maxAttempts > 1);
    if (!job) return [];
    const effect = job.onFailure ? 'what a failure does to its parent' : 'how it is retried';
    const line = code(`if (job.name === ${toLiteral(job.name)}) throw new Error('failed');`);
    const text = `The worker that the lab added always succeeds, so ${code(job.name)} did not fail and this run does not show ${effect}. To see that, add ${line} to the worker.`;
    return [
      {
        level: 'info',
        kind: 'failure',
        text,
        place: placeOf(node),
        lesson: job.onFailure ? LESSONS.stuckParent : LESSONS.backoff,
      },
    ];
  });
}
