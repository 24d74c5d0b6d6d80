import { formatDuration } from '#lib/time.ts';
import { withBase } from '#lib/base-path.ts';
import { shortCommand } from '#engine/redis/index.ts';
import { memo, type ReactNode } from 'react';
import { decodeWrite, isScheduled, jobLabel, LESSONS, roughTime, type JobRecord } from '#engine/runtime/index.ts';
import { WaitParts } from './WaitParts.tsx';
import { formatClock } from './clock.ts';
import type { ShownRun } from './endings.ts';
import { explainDuplicates, explainSpan } from './explain.ts';
import { lookOf, LOOKS } from './format.ts';
import { usePaging } from './use-paging.tsx';

/** Why a job ran when it did, with the commands that moved it. */
export const JobStory = memo(function JobStory({
  run,
  job,
}: {
  readonly run: ShownRun;
  readonly job: JobRecord;
}): ReactNode {
  // A due job that a worker promotes and takes in one script never really waits.
  const shown = [...job.spans.entries()].filter(
    ([i, { state, order, from, to }]) =>
      !(i > 0 && state === 'waiting' && from === to && job.spans[i + 1]?.order === order + 1),
  );
  const spans = usePaging(shown, 12, 'steps');
  const writes = usePaging(job.writes, 20, 'commands');
  const steps = spans.items.map(([i, span]) => ({ span, ...explainSpan(run, job, i) }));
  const duplicates = explainDuplicates(run, job);
  const explanations = [...steps.flatMap((step) => [...step.parts, step]), ...duplicates];
  const lessons = [...new Set(explanations.flatMap(({ lesson }) => lesson ?? []))];
  return (
    <div className="run-panel" role="group" aria-label="Selected job">
      <div className="run-toolbar">
        <b>{jobLabel(job)}</b>
        <code>
          {job.queue}:{job.id}
        </code>
      </div>
      {isScheduled(job) && <p>The run started on {formatClock(run.spec, 0)}.</p>}
      <ol className="run-steps">
        {steps.map(({ span, text, parts, isTotalled }) => (
          <li key={span.order}>
            <b data-tone={LOOKS[lookOf(span)].tone}>{roughTime(span.from)}</b>{' '}
            <div>
              {text}
              <WaitParts parts={parts} isTotalled={isTotalled} />
            </div>
          </li>
        ))}
      </ol>
      {spans.controls}
      {duplicates.map(({ text }) => (
        <p key={text}>{text}</p>
      ))}
      <div className="run-toolbar">
        <span>Learn more:</span>
        {(lessons.length > 0 ? lessons : (['lifecycle'] as const)).map((lesson) => (
          <a key={lesson} href={withBase(LESSONS[lesson].path)}>
            {LESSONS[lesson].title}
          </a>
        ))}
      </div>
      <details className="run-commands">
        <summary>Commands that changed this job</summary>
        <ol>
          {writes.items.map((index) => {
            const { at, process, words } = decodeWrite(run.result.record.writes[index]!);
            return (
              <li key={index}>
                <span>
                  {formatDuration(at)}, {process}
                </span>{' '}
                {shortCommand(words, { elements: 16, bytes: 240 })}
              </li>
            );
          })}
        </ol>
        {writes.controls}
      </details>
    </div>
  );
});
