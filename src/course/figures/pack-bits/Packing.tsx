import type { ScoredMember } from '#engine/redis/index.ts';
import { hop, Job, JOB_SIZE, over, Trail, Verdict, Worker, WORKER_SIZE, type Move } from '#ui/drawing/cast/index.ts';
import { Label, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { Backdrop } from './Backdrop.tsx';
import { abbreviate, arrange, measurePanel, nameMultiplier, topOf, type Column } from './layout.ts';
import './pack-bits.css';
import { Plinth } from './Plinth.tsx';
import { findOvertaker, MINE, SMALL_MULTIPLIER } from './scenario.ts';
import { useOrder } from './use-order.ts';

const RISE: Move = { ms: 600 };
const PASS_MS = 900;
/** The others close up while `mine` is in the air. */
const SLIDE: Move = { ms: 360, delay: 210 };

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

/** The line for the worker with one multiplier, in front of the range of scores that each priority has. */
export function Packing({ multiplier, jobs, tier, counter, rival, isInstant }: PackingProps): ReactNode {
  const stage = useStage();
  const panel = measurePanel(stage, multiplier);
  const { x, y, width, floor, inset, gutter, isStacked } = panel;
  const isSmall = multiplier === SMALL_MULTIPLIER;
  const left = x + inset;

  const { order, isRising, isPassing } = useOrder(jobs, isInstant);
  const isSettled = !isRising && !isPassing;

  const columns = arrange(panel, jobs, order, tier);
  const find = (name: string | undefined): Column | undefined => columns.find(({ member }) => member === name);
  const [mine, head, overtaker] = [find(MINE)!, find(order[0])!, find(findOvertaker(jobs, tier))];
  const isCarryingScore = isPassing || (isRising && isSmall);
  const hasOverflowed = counter >= multiplier;

  const pass: Move = {
    ms: PASS_MS,
    route(from, to) {
      const passed = columns.filter(
        (other) => other !== mine && (other.x + other.width - from.x) * (other.x + other.width - to.x) < 0,
      );
      return over(Math.min(from.y, ...passed.map(topOf)) - 2)(from, to);
    },
  };
  function moveOf(column: Column): Move {
    if (isInstant) return column === mine ? { instant: true } : { ms: 150 };
    if (column !== mine) return SLIDE;
    return isPassing ? pass : RISE;
  }

  const worker = { x: x + gutter / 2 + 1, y: floor, scale: isStacked ? 0.56 : 0.72 };
  const isTight = isStacked && width < 350;
  // In a stacked line, the verdict follows the heading, and a large one must also clear the sum.
  const indent = isTight ? 47 : stage.isNarrow ? 106 : isSmall ? 196 : 250;
  const verdictX = isStacked ? left + indent : x + width - inset;
  const isExact = tier < 10 && counter < 10_000 && (isSmall || !isTight);
  const total = isExact ? mine.score.toLocaleString('en-US', { useGrouping: !isSmall }) : abbreviate(mine.score);
  return (
    <>
      <div aria-hidden="true">
        <Backdrop {...{ panel, head, tier }} />
        <Label x={left} y={y + (isStacked ? 5 : 9)} tone="ink" strong>
          {isTight ? '×' : 'Multiplier'} {nameMultiplier(multiplier)}
        </Label>
        {/* Where the lines are stacked, `mine` passes through this sum. */}
        {(isSettled || !isStacked) && (
          <Label x={left} y={y + (isStacked ? 23 : 34)} tone="ink">
            <b data-tone="priority">{abbreviate(tier)}</b> × {nameMultiplier(multiplier)} +{' '}
            <b data-tone="arrival">{abbreviate(counter)}</b> {isExact ? '=' : '≈'} <b>{total}</b>
          </Label>
        )}
        <Label x={worker.x} y={floor + 2} anchor="middle" tone="ink" strong>
          Worker
        </Label>
        {!isStacked && (
          <Trail
            points={hop(14)(
              { x: head.x - (JOB_SIZE.width / 2) * head.scale - 4, y: head.y - 34 },
              { x: worker.x - 4, y: floor - WORKER_SIZE.height * worker.scale - 4 },
            )}
            tone="due"
          />
        )}
        {columns.map((column) => (
          <Plinth key={column.member} {...{ column, panel }} move={moveOf(column)} isHead={column === head} />
        ))}
        {rival && isSettled && !isTight && (
          <Label
            x={isStacked ? verdictX + (stage.isNarrow ? 44 : 58) : x + width - inset}
            y={isStacked ? y + 5 : floor - 3 * panel.unit - 96}
            anchor={isStacked ? 'start' : 'end'}
            tone="success"
            strong
          >
            {!isStacked && `${MINE} is `}still ahead of {rival}
          </Label>
        )}
        {overtaker && isSettled && <Complaint mine={mine} overtaker={overtaker} right={x + width - 4} />}
      </div>
      <Worker {...worker} mood="awake" />
      <div className="packed-jobs">
        {columns.map((column) => (
          <Job
            key={column.member}
            name={column.member}
            x={column.x}
            y={column.y}
            scale={column.scale}
            state={column === head ? 'ready' : column === mine && overtaker && !isRising ? 'late' : 'waiting'}
            note={column === head ? 'head' : undefined}
            label={column === mine && isCarryingScore ? `${MINE} ${abbreviate(mine.score)}` : undefined}
            isMarked={column === mine}
            move={moveOf(column)}
          />
        ))}
      </div>
      <p className="visually-hidden">
        With a multiplier of {nameMultiplier(multiplier)}, the order is{' '}
        {jobs.map((job) => `${job.member}, score ${job.score}`).join('; ')}.
      </p>
      <div style={isSettled ? undefined : { opacity: 0 }}>
        <Verdict
          x={verdictX}
          y={y + (isStacked ? 0 : 2)}
          anchor={isStacked ? 'start' : 'end'}
          text={hasOverflowed ? 'Overflows' : 'Fits'}
          tone={hasOverflowed ? 'lost' : 'success'}
        />
      </div>
    </>
  );
}

interface ComplaintProps extends Readonly<Record<'mine' | 'overtaker', Column>> {
  /** Where the label must end. */
  readonly right: number;
}

/** The arrow from `mine` to the less urgent job in front of it. */
function Complaint({ mine, overtaker, right }: ComplaintProps): ReactNode {
  const { isNarrow } = useStage();
  const points = hop(Math.max(16 - (overtaker.y - mine.y) / 2, 3))(
    { x: mine.x - 24, y: topOf(mine) + 8 },
    { x: overtaker.x, y: topOf(overtaker) - 2 },
  );
  const top = Math.min(topOf(mine), ...points.map(({ y }) => y - 2));
  const x = Math.min((mine.x + overtaker.x) / 2 + (isNarrow ? 58 : 68), right);
  return (
    <>
      <Trail points={points} tone="lost" />
      <Label x={x} y={top - 18} anchor="end" tone="lost" strong>
        should be ahead of
      </Label>
    </>
  );
}
