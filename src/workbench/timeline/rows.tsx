import { formatDuration } from '#lib/time.ts';
import { useStage } from '#ui/drawing/index.ts';
import { quantity } from '#lib/words.ts';
import { memo, type MouseEvent, type ReactNode } from 'react';
import { describeFault, type Hold, type Run, type Span } from '#engine/runtime/index.ts';
import { Attempts } from './Attempts.tsx';
import { lengthLabels, LOOKS, type Look } from './format.ts';
import { faultEnd, MAX_SLOTS, ROW, type ProcessRow } from './layout.ts';
import { Bars, CHARACTER_WIDTH, Counts, extentStyle, isInView, WriteTicks, type TimeScale } from './marks.tsx';

function attemptsHeight({ slots }: ProcessRow): number {
  return slots > MAX_SLOTS ? ROW.counts : Math.max(slots, 1) * ROW.slot + 10;
}

export function processHeight({ spec }: Run, row: ProcessRow): number {
  return attemptsHeight(row) + (spec.faults.some(({ process }) => process === row.name) ? ROW.faults : 0);
}

interface RowNameProps {
  readonly text: string;
  /** For screen readers. Defaults to the text. */
  readonly spoken?: string;
  /** In px. */
  readonly indent?: number;
}

/** Shortens a name in the middle, because names often differ only at the end. */
export function RowName({ text, spoken = text, indent = 0 }: RowNameProps): ReactNode {
  const tail = /(?: #.{1,5}|-.)$/u.exec(text)?.[0] ?? '';
  return (
    <>
      <span className="visually-hidden">{spoken}</span>
      <b className="run-name" aria-hidden="true" style={{ paddingLeft: 5 + indent }}>
        <span>{text.slice(0, text.length - tail.length)}</span>
        {tail}
      </b>
    </>
  );
}

interface HoldRowProps {
  readonly x: TimeScale;
  /** Of one queue and one kind. */
  readonly holds: readonly Hold[];
  readonly name: string;
  readonly end: number;
}

/** When a queue was paused or rate-limited. */
export const HoldRow = memo(function HoldRow({ x, holds, name, end }: HoldRowProps): ReactNode {
  const { queue, kind } = holds[0]!;
  const { label, tone } = LOOKS[kind];
  const bars = holds.map(({ from, to }) => ({
    from,
    to: Math.min(to ?? end, end),
    top: 4,
    look: kind,
    labels: () => lengthLabels(label, from, to),
  }));
  const times = holds.length === 1 ? 'once' : quantity(holds.length, 'time');
  return (
    <div className="run-row" data-tone={tone} style={{ height: ROW.job }}>
      <RowName text={name} spoken={`The queue ${queue} was ${label} ${times}.`} />
      <div aria-hidden="true">
        <Bars x={x} bars={bars} />
      </div>
    </div>
  );
});

interface StateRowProps {
  readonly x: TimeScale;
  readonly look: Look;
  readonly spans: readonly Pick<Span, 'from' | 'to'>[];
}

/** The number of jobs in one state, for runs with too many jobs to show at once. */
export const StateRow = memo(function StateRow({ x, look, spans }: StateRowProps): ReactNode {
  const { label, tone } = LOOKS[look];
  return (
    <div className="run-row" data-tone={tone} style={{ height: ROW.counts }}>
      <RowName text={label} />
      <Counts x={x} height={ROW.counts} tone={tone} spans={spans} isTotal={look === 'completed' || look === 'failed'} />
    </div>
  );
});

interface WorkerRowProps {
  readonly x: TimeScale;
  readonly run: Run;
  readonly row: ProcessRow;
  /** `at` is missing if no moment was pointed at. */
  readonly onPress: ((target: { process: string; at?: number }) => void) | undefined;
}

export const WorkerRow = memo(function WorkerRow({ x, run, row, onPress }: WorkerRowProps): ReactNode {
  const { name, attempts, slots } = row;
  const shortName = useStage().isNarrow ? name.replace(/\.[cm]?[jt]s$/, '') : name;
  const [left, right] = x.range() as [number, number];
  const lives = run.result.processes.filter(
    (life) => life.name === name && isInView(x, life.startedAt, life.endedAt ?? Infinity),
  );
  const faults = run.spec.faults
    .map((fault, key) => ({ ...fault, key }))
    .filter((fault) => fault.process === name && isInView(x, fault.at, faultEnd(fault)))
    .toSorted((a, b) => a.at - b.at);

  function press({ clientX, currentTarget, detail }: MouseEvent): void {
    const offset = clientX - currentTarget.getBoundingClientRect().left;
    onPress?.(detail > 0 && offset >= left ? { process: name, at: x.invert(offset) } : { process: name });
  }

  return (
    <div className="run-row" style={{ height: processHeight(run, row), marginTop: ROW.gap }}>
      {onPress ? (
        <button type="button" className="run-add-fault" aria-label={`Add a fault to ${name}`} onClick={press}>
          <RowName text={shortName} />
        </button>
      ) : (
        <RowName text={shortName} />
      )}
      <div aria-hidden="true">
        <span className="run-stopped" style={{ left, width: right - left, top: attemptsHeight(row) / 2 }} />
        {lives.map(({ startedAt, endedAt = Infinity }) => (
          <span
            key={`${startedAt} ${endedAt}`}
            className="run-life"
            style={{ ...extentStyle(x, startedAt, endedAt), height: attemptsHeight(row) }}
          />
        ))}
        <WriteTicks x={x} writes={row.writes} />
        {slots > MAX_SLOTS ? (
          <Counts x={x} height={ROW.counts} tone="success" spans={attempts} />
        ) : (
          <Attempts x={x} attempts={attempts} />
        )}
      </div>
      {faults.map((fault, i) => {
        const text = describeFault(fault) + ('line' in fault ? ` after line ${fault.line}` : '');
        const next = faults[i + 1];
        const after = (next ? x(next.at) : right + 20) - x(fault.at);
        const isFlipped = i === 0 && after < text.length * CHARACTER_WIDTH && x(fault.at) > after;
        const room = isFlipped ? x(fault.at) : after;
        return (
          <div
            key={fault.key}
            className="run-fault"
            role="img"
            aria-label={`${text} at ${formatDuration(fault.at)}`}
            data-tone={fault.kind === 'start' ? 'ink' : 'lost'}
            style={extentStyle(x, fault.at, faultEnd(fault))}
          >
            <b data-flipped={isFlipped || undefined}>
              {[text, text.split(/ for | after /)[0]!].find((label) => label.length * CHARACTER_WIDTH < room)}
            </b>
          </div>
        );
      })}
    </div>
  );
});
