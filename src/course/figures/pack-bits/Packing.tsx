import type { ScoredMember } from '#engine/redis/index.ts';
import { hop, Job, Trace, Trail, useChange, Verdict, Worker, type Move, type Outcome } from '#ui/drawing/cast/index.ts';
import { Label, useStage } from '#ui/drawing/index.ts';
import { placement } from '#ui/drawing/stage-context.ts';
import type { ReactNode } from 'react';
import { abbreviate, arrange, measurePanel, nameMultiplier, topOf, type Column } from './layout.ts';
import './pack-bits.css';
import { Plinth } from './Plinth.tsx';
import { findOvertaker, MINE, SMALL_MULTIPLIER } from './scenario.ts';

const RISE: Move = { ms: 300 };
/** `mine` reaches the height of its new score, and only then slides to its new rank. */
const PASS: Move = { ms: 1000, route: (from, to) => [from, { x: from.x, y: to.y }, to] };
const MAKE_ROOM: Move = { ms: 620, delay: 300 };

interface PackingProps {
  readonly multiplier: number;
  /** Scored with this multiplier, in run order. */
  readonly jobs: readonly ScoredMember[];
  /** The priority and arrival number of `mine`. */
  readonly tier: number;
  readonly counter: number;
  /** A job that overtakes `mine` with the other multiplier, but not with this one. */
  readonly rival?: string | undefined;
  /** Shows the result straight away, as a drag needs. */
  readonly isInstant: boolean;
}

function judge(counter: number, multiplier: number): Outcome {
  if (counter >= multiplier) return { text: counter === multiplier ? '1 too many' : 'Overflows', tone: 'lost' };
  return counter === multiplier - 1 ? { text: 'Full', tone: 'arrival' } : { text: 'Fits', tone: 'success' };
}

/** The line of jobs with one multiplier, under the sum that gives `mine` its score. */
export function Packing({ multiplier, jobs, tier, counter, rival, isInstant }: PackingProps): ReactNode {
  const stage = useStage();
  const { isNarrow } = stage;
  const panel = measurePanel(stage, multiplier, tier);
  const { x, y, width, floor, unit, line, gutter } = panel;
  const isSmall = multiplier === SMALL_MULTIPLIER;
  const isTight = width < 170;
  const inset = isTight ? 4 : isNarrow ? 8 : 12;
  const [left, right] = [x + inset, x + width - inset];
  const lineY = floor - line * unit;

  const columns = arrange(panel, jobs, tier);
  const mine = columns.find(({ member }) => member === MINE)!;
  const overtaker = findOvertaker(jobs, tier) && columns[columns.indexOf(mine) - 1];
  const isPassing = (useChange(mine.x, `${tier} ${counter}`)?.earlier ?? mine.x) !== mine.x;
  function moveOf(column: Column): Move {
    if (isInstant) return column === mine ? { instant: true } : { ms: 150 };
    if (!isPassing) return RISE;
    return column === mine ? PASS : MAKE_ROOM;
  }

  const nextTier = Math.max(tier, 2) + 1;
  const outcome = judge(counter, multiplier);
  const isExact = tier < 10 && counter < 10_000;
  const total = isExact ? mine.score.toLocaleString('en-US', { useGrouping: !isSmall }) : abbreviate(mine.score);
  return (
    <div className={isTight ? 'packing is-tight' : isNarrow ? 'packing is-narrow' : 'packing'}>
      <div aria-hidden="true">
        <div
          className="packing-panel"
          style={{ ...placement(panel, stage), borderBottomWidth: stage.height - floor }}
        />
        <div className="packing-range" style={placement({ x, y: lineY - unit, width, height: unit }, stage)} />
        <Label x={left} y={lineY - (gutter ? 42 : 22)} tone="priority">
          <b>priority {abbreviate(nextTier)}</b>
          {gutter > 0 && (
            <div>starts {isExact ? `at ${isSmall ? nextTier * multiplier : `${nextTier} × 2³²`}` : 'here'}</div>
          )}
        </Label>
        <Label x={left} y={y + (isNarrow ? 6 : 10)} tone="ink" strong>
          {gutter ? 'Multiplier' : '×'} {nameMultiplier(multiplier)}
        </Label>
        <Label x={left} y={y + (isNarrow ? 26 : 34)} width={right - left} tone="ink">
          <span className="packing-sum">
            <b data-tone="priority">{abbreviate(tier)}</b> × {nameMultiplier(multiplier)} +{' '}
            <b data-tone="arrival">{abbreviate(counter)}</b>{' '}
            <b data-tone={counter < multiplier ? 'ink' : 'lost'}>
              {isExact ? '=' : '≈'}&nbsp;{total}
            </b>
          </span>
        </Label>
        <Label x={left} y={floor + (isNarrow ? 2 : 4)} tone="due" strong>
          ← runs first
        </Label>
        {columns.map((column) => (
          <Plinth key={column.member} {...{ column, panel }} move={moveOf(column)} />
        ))}
        {rival && (
          <Trace isOnRoute>
            <Label x={right} y={lineY - (isNarrow ? 78 : 90)} anchor="end" tone="success" strong>
              {!isNarrow && `${MINE} is `}still ahead of {rival === 'bulk' ? rival : 'priority 2'}
            </Label>
          </Trace>
        )}
        {overtaker && (
          <Trace key={overtaker.member} isOnRoute>
            <Complaint {...{ mine, overtaker, right }} ceiling={Math.min(...columns.map(topOf))} />
          </Trace>
        )}
      </div>
      {gutter > 0 && <Worker x={x + gutter / 2 + 4} y={floor} scale={0.58} mood="awake" />}
      {columns.map(
        (column, rank) =>
          !column.crowd && (
            <Job
              key={column.member}
              name={column.member}
              x={column.x}
              y={column.y}
              scale={column.scale}
              state={rank === 0 ? 'ready' : column === mine && overtaker ? 'late' : 'waiting'}
              note={rank === 0 ? 'head' : undefined}
              isMarked={column === mine}
              move={moveOf(column)}
            />
          ),
      )}
      <p className="visually-hidden">
        With a multiplier of {nameMultiplier(multiplier)}, the order is{' '}
        {jobs.map((job) => `${job.member}, score ${job.score}`).join('; ')}.
      </p>
      {/* The key removes a verdict as soon as it is out of date. */}
      <Verdict key={outcome.text} x={right} y={y + (isTight ? 5 : 2)} anchor="end" {...outcome} />
    </div>
  );
}

interface ComplaintProps extends Readonly<Record<'mine' | 'overtaker', Column>> {
  /** Where the label must end. */
  readonly right: number;
  /** The top of the highest name, which the arrow and its label must clear. */
  readonly ceiling: number;
}

/** The arrow from `mine` to the less urgent job in front of it. */
function Complaint({ mine, overtaker, right, ceiling }: ComplaintProps): ReactNode {
  const points = hop(Math.max(14 - (overtaker.y - mine.y) / 2, topOf(mine) - ceiling + 2))(
    overtaker.crowd ? { x: mine.x, y: topOf(mine) - 2 } : { x: mine.x - 22, y: topOf(mine) + 8 },
    { x: overtaker.x, y: topOf(overtaker) - 2 },
  );
  const top = Math.min(ceiling, ...points.map(({ y }) => y - 2));
  return (
    <>
      <Trail points={points} tone="lost" />
      <Label x={Math.min(mine.x + 52, right)} y={top - 18} anchor="end" tone="lost" strong>
        should be ahead of
      </Label>
    </>
  );
}
