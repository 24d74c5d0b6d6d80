import { useStage } from '#ui/drawing/index.ts';
import { memo, type ReactNode } from 'react';
import { hasRandomId, isScheduled, jobLabel, type JobRecord } from '#engine/runtime/index.ts';
import { formatClock, type ClockSettings } from './clock.ts';
import { dueAfter, phasesOf, reachedDueTime } from './due.ts';
import { indentOf, type JobNode } from './flows.ts';
import { lengthLabels, LOOKS } from './format.ts';
import { isFinished, ROW } from './layout.ts';
import { Bars, firstThatFits, isInView, Outcome, type TimeScale } from './marks.tsx';
import { RowName } from './rows.tsx';

interface JobRowProps extends JobNode {
  readonly x: TimeScale;
  readonly end: number;
  readonly clock: ClockSettings;
  readonly isSelected: boolean;
  readonly onSelect: (job: JobRecord) => void;
}

export const JobRow = memo(function JobRow(props: JobRowProps): ReactNode {
  const { x, job, parent, depth, end, clock, isSelected, onSelect } = props;
  const { isNarrow } = useStage();
  const [first, last] = [job.spans[0]!, job.spans.at(-1)!];
  const phases = job.spans
    .filter((span) => !isFinished(span) && (span.to !== span.from || span.state === 'active' || job.spans.length === 1))
    .flatMap((span) => phasesOf(span, end));

  // The due time is written in its bar if it fits, and otherwise beside the job.
  const dueSpan = dueAfter(job, end) === undefined ? isScheduled(job) && first : last;
  const duePhase = phases.find(({ span, look }) => span === dueSpan && look === 'delayed');
  const dueLabels = duePhase?.span.dueAt === undefined ? [] : describeDue(duePhase.span.dueAt, clock);
  const isInBar = duePhase && firstThatFits(dueLabels, x(duePhase.to ?? end) - x(duePhase.from) - 1) !== undefined;
  const bars = phases.map((phase) => {
    const { look, from, to } = phase;
    const labels = (): string[] => [
      ...(phase === duePhase ? dueLabels : []),
      ...lengthLabels(LOOKS[look].label, from, to),
    ];
    return { from, to: to ?? end, top: 4, look, labels };
  });
  const dueMarks = job.spans
    .flatMap((span) => reachedDueTime(span, end) ?? [])
    .filter((at) => isInView(x, at))
    .map((at) => Math.round(x(at)));
  const jobEnd = isFinished(last) ? last.from : (last.to ?? end);

  return (
    <div className="run-row" style={{ height: ROW.job }}>
      <button type="button" title={`${job.queue}:${job.id}`} aria-pressed={isSelected} onClick={() => onSelect(job)}>
        <RowName
          text={isNarrow && hasRandomId(job) ? job.name : jobLabel(job)}
          spoken={parent ? `${jobLabel(job)}, child of ${jobLabel(parent)}` : jobLabel(job)}
          indent={indentOf(depth)}
        />
      </button>
      <div aria-hidden="true">
        <Bars x={x} bars={bars} />
        {[...new Set(dueMarks)].map((left) => (
          <span key={left} className="run-due" data-tone="due" style={{ left }} />
        ))}
        {isFinished(last) && isInView(x, last.from) && <Outcome look={last.state} left={x(last.from) + 5} />}
        {!isInBar && isInView(x, first.from, jobEnd) && (
          <Aside x={x} from={first.from} to={jobEnd} labels={dueLabels} />
        )}
      </div>
    </div>
  );
});

function describeDue(at: number, clock: ClockSettings): string[] {
  const short = formatClock(clock, at, 'short');
  return [`due ${formatClock(clock, at)}`, `due ${short}`, `due ${short.split(' ').at(-2)}`];
}

interface AsideProps {
  readonly x: TimeScale;
  readonly from: number;
  readonly to: number;
  readonly labels: readonly string[];
}

/** A label on whichever side of a job has more room. */
function Aside({ x, from, to, labels }: AsideProps): ReactNode {
  const [left, right] = x.range() as [number, number];
  const [before, after] = [x(from) - left, right - x(to) - 14];
  const label = firstThatFits(labels, Math.max(before, after));
  const style = before > after ? { left: x(from) - 6, translate: '-100%' } : { left: x(to) + 28 };
  return (
    label && (
      <span className="run-aside" style={style}>
        {label}
      </span>
    )
  );
}
