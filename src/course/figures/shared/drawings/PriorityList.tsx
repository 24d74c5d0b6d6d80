import { MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import {
  Digits,
  Item,
  Job,
  KeyList,
  Label,
  Lane,
  Path,
  Result,
  Score,
  useStage,
  type Tone,
} from '#ui/drawing/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { listRows } from './list-rows.ts';

const HEADER = 26;
const PITCH = 36;
const CARD = 28;
/** A phone has no room beside the rows, so the outcome goes under them. */
const FOOTER = 32;
/** The rungs that a priority can be dragged to. The last also holds any larger priority from a link. */
const RUNGS = 4;

export const listHeight = (rows: number, isNarrow: boolean): number =>
  HEADER + rows * PITCH + 4 + (isNarrow ? FOOTER : 0);

export interface Outcome {
  /** The job that it is about, which is always drawn. */
  readonly member?: string | undefined;
  readonly value: string;
  readonly caption: string;
  readonly tone?: Tone;
}

interface PriorityListProps {
  readonly keys: KeyView;
  readonly y: number;
  readonly capacity: number;
  /** Whether the worker takes its next job from this set. Defaults to true. */
  readonly isNext?: boolean;
  readonly marked?: string | undefined;
  readonly outcome: Outcome | undefined;
  /** Replaces the scores with rungs, along which each priority can be dragged. */
  readonly onMove?: (member: string, priority: number) => void;
}

/** The `prioritized` set as one list in run order, with each job's priority, arrival number and score. */
export function PriorityList({
  keys,
  y,
  capacity,
  isNext = true,
  marked,
  outcome,
  onMove,
}: PriorityListProps): ReactNode {
  const { width, isNarrow } = useStage();
  const jobs = keys.sortedSet(MAIL.prioritized).map((job) => ({ ...job, ...unpackPrioritized(job.score) }));
  const subject = jobs.findIndex(({ member }) => member === outcome?.member);
  const rows = listRows(jobs.length, capacity, subject);
  const rowOf = (rank: number): number => rows.findIndex((row) => 'rank' in row && row.rank === rank);
  const top = (row: number): number => y + HEADER + row * PITCH + (PITCH - CARD) / 2;
  const height = listHeight(capacity, isNarrow);

  // Every column widens in proportion, and a laptop keeps the space beyond them for the outcome.
  const right = isNarrow ? width : Math.min(width - 160, 500);
  const x = scaleLinear([0, 280], [0, right]);
  const chip = x(32);
  const rung = scaleLinear([1, RUNGS], [x(106), x(196)]);
  const [priorityX, arrivalX] = onMove ? [rung((1 + RUNGS) / 2), x(248)] : [x(105), x(152)];
  const heading = { y: y + 6, anchor: 'middle', strong: true } as const;

  function draw({ member, score, tier, arrival }: (typeof jobs)[number], rank: number): ReactNode {
    if (rowOf(rank) === -1) return null;
    const row = { y: top(rowOf(rank)), height: CARD };
    const level = Math.min(tier, RUNGS);
    const rival = [jobs[rank - 1], jobs[rank + 1]].find((other) => other?.tier === tier);
    const drag = onMove && {
      ...{ label: `Priority of ${member}`, text: String(tier), value: level, min: 1, max: RUNGS, scale: rung },
      onChange: (value: number) => onMove(member, value),
    };
    return (
      <>
        <Job name={member} isMarked={member === marked} x={10} width={x(78) - 10} {...row} />
        <Score
          {...{ ...row, x: (onMove ? rung(level) : priorityX) - chip / 2, width: chip, drag }}
          fields={[{ name: 'priority', value: tier, tone: 'priority' }]}
        />
        <Score
          {...row}
          x={arrivalX - chip / 2}
          width={chip}
          fields={[{ name: 'arrival', value: arrival, tone: 'arrival' }]}
        />
        {!onMove && (
          <Item x={right - 9} y={row.y}>
            <Label x={0} y={5} anchor="end" tone={rank === 0 ? 'ink' : 'muted'}>
              <Digits value={score} versus={rival?.score} />
            </Label>
          </Item>
        )}
      </>
    );
  }

  const isBoundary = (rank: number): boolean => rank > 0 && jobs[rank - 1]!.tier !== jobs[rank]!.tier;
  const outcomeRow = subject === -1 ? 1 : rowOf(subject);
  const outcomeAt = isNarrow
    ? { x: 10, y: top(rows.length) - 2, inline: true }
    : { x: right + 14, y: Math.min(Math.max(top(outcomeRow) - 8, top(1)), y + height - 52) };
  return (
    <>
      <Lane x={0} y={y} width={width} height={height} outlined />
      {isNext && jobs.length > 0 && <Lane x={4} y={y + HEADER} width={width - 8} height={PITCH} tone="ink" outlined />}
      {isNext && jobs.length > 0 && !isNarrow && (
        <Label x={right + 14} y={top(0) + 5} tone="ink" strong>
          ← head
        </Label>
      )}
      <Label {...heading} x={5 + x(78) / 2}>
        {jobs.length > 0 ? 'sorted set' : 'empty set'}
      </Label>
      <Label {...heading} x={priorityX} tone="priority">
        priority
      </Label>
      <Label {...heading} x={arrivalX} tone="arrival">
        arrival
      </Label>
      {!onMove && (
        <Label {...heading} x={right - 9} anchor="end">
          score
        </Label>
      )}
      {rows.map((row, index) =>
        'hidden' in row ? (
          <Label key={`after ${index}`} x={14} y={top(index) + 6}>
            +{row.hidden} more
          </Label>
        ) : (
          index > 1 &&
          isBoundary(row.rank) && (
            <Path key={jobs[row.rank]!.tier} d={`M10,${y + HEADER + index * PITCH}H${right - 9}`} weight={1} dashed />
          )
        ),
      )}
      <KeyList name={MAIL.prioritized} members={jobs} marks={(_, rank) => ({ head: isNext && rank === 0 })}>
        {draw}
      </KeyList>
      {outcome && (
        <Result {...outcomeAt} tone={outcome.tone} caption={outcome.caption}>
          {outcome.value}
        </Result>
      )}
    </>
  );
}
