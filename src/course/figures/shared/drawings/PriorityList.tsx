import { MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import {
  Arrow,
  Bar,
  Digits,
  Item,
  Job,
  KeyList,
  Label,
  Lane,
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
/** The arrival numbers from the shortest bar to the longest, which is just short of one step in priority. */
const ARRIVALS = [1, 9];
/** How many hidden jobs a row can draw as thin bars. */
const MAX_SLIVERS = 4;

export const listHeight = (rows: number, isNarrow: boolean): number =>
  HEADER + rows * PITCH + 4 + (isNarrow ? FOOTER : 0);

export interface Outcome {
  /** The job that it is about, which is always drawn and has a ring. */
  readonly member?: string | undefined;
  /** Draws that job's way past the jobs behind it. */
  readonly overtakes?: boolean;
  readonly value: string;
  readonly caption: string;
  readonly tone?: Tone | undefined;
}

interface PriorityListProps {
  readonly keys: KeyView;
  readonly y: number;
  readonly capacity: number;
  /** The longest bar, which also stands for any larger priority from a link. */
  readonly maxPriority: number;
  readonly hasScores?: boolean;
  /** Whether the worker takes its next job from this set. Defaults to true. */
  readonly isNext?: boolean;
  readonly outcome: Outcome | undefined;
  /** Lets the reader drag each priority. */
  readonly onMove?: (member: string, priority: number) => void;
}

/** The `prioritized` set as one list in run order. A job's bar is its priority and then its arrival number. */
export function PriorityList(props: PriorityListProps): ReactNode {
  const { keys, y, capacity, maxPriority, hasScores, isNext = true, outcome, onMove } = props;
  const { width, isNarrow } = useStage();
  const jobs = keys.sortedSet(MAIL.prioritized).map((job) => ({ ...job, ...unpackPrioritized(job.score) }));
  const subject = jobs.findIndex(({ member }) => member === outcome?.member);
  const rows = listRows(
    jobs.map(({ tier }) => tier),
    capacity,
    subject,
  );
  const rowOf = (rank: number): number => rows.findIndex((row) => 'rank' in row && row.rank === rank);
  const top = (row: number): number => y + HEADER + row * PITCH + (PITCH - CARD) / 2;
  const height = listHeight(capacity, isNarrow);

  // A laptop keeps a column for the outcome.
  const [left, right] = isNarrow ? [88, width - 8] : [106, width - 176];
  const barsEnd = hasScores ? right - 94 : right;
  const priorityEnd = scaleLinear([0, maxPriority + 1], [left, barsEnd]).clamp(true);
  const step = priorityEnd(1) - left;
  const arrivalWidth = scaleLinear(ARRIVALS, [Math.min(step / 2, 20), step - 3]).clamp(true);

  function draw({ member, score, tier, arrival }: (typeof jobs)[number], rank: number): ReactNode {
    if (rowOf(rank) === -1) return null;
    const cardY = top(rowOf(rank));
    const bar = { y: cardY + 1, height: CARD - 2 };
    const level = Math.min(tier, maxPriority);
    const rival = [jobs[rank - 1], jobs[rank + 1]].find((other) => other?.tier === tier);
    const drag = onMove && {
      label: `Priority of ${member}`,
      text: String(tier),
      value: level,
      min: 1,
      max: maxPriority,
      scale: priorityEnd,
      onChange: (value: number) => onMove(member, value),
    };
    return (
      <>
        <Job name={member} isMarked={rank === subject} x={10} y={cardY} width={left - 18} height={CARD} />
        <Score
          {...bar}
          x={left}
          width={priorityEnd(level) - left}
          drag={drag}
          fields={[{ name: 'priority', value: tier, tone: 'priority' }]}
        />
        <Score
          {...bar}
          x={priorityEnd(level) + 2}
          width={arrivalWidth(arrival)}
          fields={[{ name: 'arrival', value: arrival, tone: 'arrival' }]}
        />
        {hasScores && (
          <Item x={right} y={cardY + 5}>
            <Label x={0} y={0} anchor="end" tone={rank === 0 ? 'ink' : 'muted'}>
              <Digits value={score} versus={rival?.score} />
            </Label>
          </Item>
        )}
      </>
    );
  }

  const outcomeRow = subject === -1 ? 1 : rowOf(subject);
  const outcomeAt = isNarrow
    ? { x: 10, y: top(rows.length) - 2, inline: true }
    : { x: right + 14, y: Math.min(Math.max(top(outcomeRow) - 8, top(1)), y + height - 52) };
  const hasHead = isNext && jobs.length > 0;
  return (
    <>
      <Lane x={0} y={y} width={width} height={height} outlined />
      {hasHead && <Lane x={4} y={y + HEADER} width={width - 8} height={PITCH} />}
      {hasHead && !isNarrow && (
        <Label x={right + 14} y={top(0) + 5} tone="ink" strong>
          ← head
        </Label>
      )}
      <Label x={12} y={y + 6} strong>
        {jobs.length > 0 ? 'sorted set' : 'empty set'}
      </Label>
      <Label x={left} y={y + 6}>
        <b data-tone="priority">priority</b>, then <b data-tone="arrival">arrival</b>
        {hasScores && width > 340 && ' (not to scale)'}
      </Label>
      {rows.map(
        (row, index) =>
          'hidden' in row && (
            // oxlint-disable-next-line react/no-array-index-key -- a fold has no identity besides its row
            <Item key={index} x={0} y={top(index)}>
              <Label x={14} y={5}>
                +{row.hidden.length} more
              </Label>
              {row.hidden.slice(0, MAX_SLIVERS).map((rank, sliver) => (
                <Bar
                  key={rank}
                  x={left}
                  y={1 + 7 * sliver}
                  width={priorityEnd(jobs[rank]!.tier) - left}
                  height={4}
                  tone="priority"
                />
              ))}
            </Item>
          ),
      )}
      <KeyList name={MAIL.prioritized} members={jobs} marks={(_, rank) => ({ head: isNext && rank === 0 })}>
        {draw}
      </KeyList>
      {outcome?.overtakes && outcomeRow < rows.length - 1 && (
        <Arrow
          from={{ x: right - 2, y: top(rows.length - 1) + CARD }}
          to={{ x: right - 2, y: top(outcomeRow) + 12 }}
          tone="ink"
          weight={2.5}
        />
      )}
      {outcome && (
        <Result {...outcomeAt} tone={outcome.tone} caption={outcome.caption}>
          {outcome.value}
        </Result>
      )}
    </>
  );
}
