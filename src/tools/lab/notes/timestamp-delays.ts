import { isTimeInSeconds, TROUBLES } from '#engine/diagnosis/index.ts';
import { isBelievable } from '#engine/queue/index.ts';
import { isScheduled, LESSONS, type JobRecord, type Run } from '#engine/runtime/index.ts';
import { code } from '#lib/words.ts';
import { findOnlyLine } from './find-line.ts';
import type { Note } from './note.ts';

const MISTAKES = {
  'timestamp-as-delay': { level: 'warning', verdict: 'looks like a timestamp', fix: '`dueTime - Date.now()`' },
  'seconds-as-delay': { level: 'info', verdict: 'looks like a timestamp in seconds', fix: 'the milliseconds to wait' },
} as const;

/** How a job that is still delayed seems to have been given a time instead of a delay, if it does. */
export function findDelayMistake({ spec }: Run, job: JobRecord): keyof typeof MISTAKES | undefined {
  const { from, to, dueAt } = job.spans.at(-1)!;
  if (dueAt === undefined || to !== undefined || isScheduled(job)) return undefined;
  const delay = (job.spans.length === 1 && job.delay) || dueAt - from;
  if (isBelievable(delay)) return 'timestamp-as-delay';
  return isTimeInSeconds({ delay, timestamp: spec.startTime + from }) ? 'seconds-as-delay' : undefined;
}

/** For each of those mistakes, a note on the first job that has it. */
export function noteTimestampDelays(run: Run): Note[] {
  return (Object.keys(MISTAKES) as (keyof typeof MISTAKES)[]).flatMap((name): Note[] => {
    const job = run.result.record.jobs.find((each) => findDelayMistake(run, each) === name);
    if (!job) return [];
    const { level, verdict, fix } = MISTAKES[name];
    const text = `The delay of ${code(job.name)} ${verdict}. ${TROUBLES[name].why} Pass ${fix} instead.`;
    const place = findOnlyLine(run.spec.files, (line) => /\bdelay\b|changeDelay/.test(line));
    return [{ level, kind: 'due', text, place, lesson: LESSONS.reschedule }];
  });
}
