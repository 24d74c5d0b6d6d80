import type { ScoredMember } from '#engine/redis/index.ts';
import {
  hop,
  Job,
  over,
  Trail,
  Verdict,
  Worker,
  WORKER_SIZE,
  type Move,
  type Outcome,
} from '#ui/drawing/cast/index.ts';
import { Label, Line, useStage } from '#ui/drawing/index.ts';
import { groupDigits, Plinth, useOvertaking } from '#ui/drawing/scenes/line/index.ts';
import { Fragment, type ReactNode } from 'react';
import { MINE, RIVAL, SMALL_MULTIPLIER } from './scenario.ts';

export const HEADING_Y = 42;
/** `ceiling` is the top of the tallest plinth. */
const SIZES = {
  wide: { ceiling: 196, job: 1.1, jobHeight: 76, gap: 10 },
  narrow: { ceiling: 165, job: 0.82, jobHeight: 60, gap: 4 },
};
/** How many blocks fit under the ceiling. The blocks shrink as far as `max`, and a taller plinth is drawn broken. */
const BLOCKS = { min: 3.55, max: 5 };
/** The narrowest halves that fit a worker, and numbers in full, in px. */
const MIN_WIDTH = { worker: 172, numbers: 330 };
/** The thinnest slivers that can be seen, and that hold one and two lines of text, in px. */
const MIN_SLIVER = { visible: 4, word: 19, number: 38 };
/** The plinths slide past each other at full height, because one that sank would look like a falling score. */
const SWAP: Move = { ms: 340, delay: 260 };
const COMPACT = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });
const IN_WORDS = new Intl.NumberFormat('en', { notation: 'compact', compactDisplay: 'long' });

/** `2.1M` for 2,097,151. Up to four digits are left as they are. */
const abbreviate = (value: number): string => (value < 10_000 ? String(value) : COMPACT.format(value));

interface PackingProps {
  readonly x: number;
  readonly width: number;
  readonly floor: number;
  readonly multiplier: number;
  /** Scored with this multiplier, in run order. */
  readonly set: readonly ScoredMember[];
  /** The priority and arrival number of `mine`. */
  readonly tier: number;
  readonly counter: number;
  readonly isDragging: boolean;
}

function judge({ tier, counter, multiplier }: PackingProps): Outcome {
  const carry = Math.floor(counter / multiplier);
  return carry > 0
    ? { text: 'Overflows', caption: `into priority ${abbreviate(tier + carry)}`, tone: 'lost' }
    : { text: 'Fits', caption: `room for ${IN_WORDS.format(multiplier - 1)}`, tone: 'success' };
}

/** `mine` and its rival, standing on the scores that one multiplier gives them. */
export function Packing(props: PackingProps): ReactNode {
  const { x, width, floor, multiplier, set, tier, counter, isDragging } = props;
  const { isNarrow } = useStage();
  const size = SIZES[isNarrow ? 'narrow' : 'wide'];
  const pair = set.filter(({ member }) => member === MINE || member === RIVAL.id);
  const { order, mover, isSettled } = useOvertaking(pair);
  const verdict = judge(props);
  const factor = multiplier === SMALL_MULTIPLIER ? multiplier : '2³²';
  const isRoomy = width >= MIN_WIDTH.numbers;
  const hasWorker = width >= MIN_WIDTH.worker;
  const gutter = hasWorker ? width * 0.25 : size.gap;
  const slot = (width - gutter - size.gap) / 2;
  const unit = (floor - size.ceiling) / Math.min(Math.max(tier + counter / multiplier, BLOCKS.min), BLOCKS.max);
  const measures = { floor, unit, plinthWidth: slot - size.gap };

  const spots = [RIVAL, { id: MINE, tier, counter }].map(({ id, tier: priority, counter: arrival }) => {
    const blocks = Math.min(priority, BLOCKS.max - 1);
    const extra = Math.min(arrival / multiplier, BLOCKS.max - blocks);
    const rest = (extra % 1) * unit;
    const sliver = Math.round(Math.floor(extra) * unit + (rest && Math.max(rest, MIN_SLIVER.visible)));
    const job = { ...pair.find(({ member }) => member === id)!, priority, arrival };
    const plinth = { top: floor - blocks * unit - sliver, sliver, isBroken: blocks < priority, job };
    return { x: x + gutter + (order.indexOf(id) + 0.5) * slot, plinth, isClipped: extra < arrival / multiplier };
  });
  const worker = { x: x + gutter / 2 + 1, y: floor, scale: Math.min((gutter - 6) / WORKER_SIZE.width, 1) };
  const exit = { x: x + gutter, y: spots.find(({ plinth }) => plinth.job.member === order[0])!.plinth.top + 14 };
  const intake = { x: worker.x, y: floor - WORKER_SIZE.height * worker.scale - 5 };
  const limit = floor - (tier + 1) * unit;
  const hasLimit = limit >= size.ceiling && limit < intake.y;

  function moveOf(member: string): Move {
    if (isDragging) return { instant: true };
    if (!mover) return { ms: 800 };
    return member === MINE ? { route: over(spots[0]!.plinth.top - size.jobHeight), ms: 1000 } : SWAP;
  }

  return (
    <>
      <Label x={x + width / 2} y={HEADING_Y} anchor="middle" tone="ink">
        <b>Multiplier {factor}</b>
        {hasWorker && (
          <>
            {' '}
            ={' '}
            <span className={isRoomy ? 'line-term' : undefined} data-tone="priority">
              1 block
            </span>
          </>
        )}
      </Label>
      {isSettled || isDragging ? (
        <Verdict x={x + width / 2} y={HEADING_Y + (isNarrow ? 18 : 23)} anchor="middle" {...verdict} />
      ) : (
        <p className="visually-hidden">
          {verdict.text} {verdict.caption}
        </p>
      )}
      {hasLimit && (
        <Line
          from={{ x: x + size.gap, y: limit }}
          to={{ x: x + width - size.gap, y: limit }}
          tone="priority"
          dashed
          instant
        />
      )}
      {hasWorker && (
        <div aria-hidden="true">
          {hasLimit && (
            <Label x={worker.x} y={limit - (isRoomy ? 39 : 20)} anchor="middle" tone="priority">
              {isRoomy && <div>priority {tier + 1}</div>}
              {isRoomy && 'from '}
              {factor === multiplier ? (tier + 1) * multiplier : `${tier + 1}×${factor}`}
            </Label>
          )}
          {!mover && exit.y > limit && exit.y < intake.y - 12 && <Trail points={hop(2)(exit, intake)} tone="due" />}
          <Worker {...worker} mood="awake" />
          {!isNarrow && (
            <Label x={worker.x} y={floor + 5} anchor="middle" tone="ink" strong>
              Worker
            </Label>
          )}
        </div>
      )}
      {spots.map((spot) => {
        const { top, sliver, job } = spot.plinth;
        const { member, priority, arrival, score } = job;
        const isAhead = member === order[0];
        const sum = (
          <>
            <b data-tone="priority">{priority > 99 ? '…' : priority}</b> × {factor}
            <br />+ <b data-tone="arrival">{abbreviate(arrival)}</b>
            <br />
            {multiplier === SMALL_MULTIPLIER && score < 1e4 ? (
              <>
                = <b data-tone={arrival >= multiplier ? 'lost' : 'priority'}>{Math.floor(score / multiplier)}</b>{' '}
                <b data-tone="arrival">{String(score % multiplier).padStart(3, '0')}</b>
              </>
            ) : (
              isRoomy && score < 1e11 && <strong>= {groupDigits(score)}</strong>
            )}
          </>
        );
        const words = (
          <>
            {spot.isClipped ? 'off scale' : 'arrival'} {sliver >= MIN_SLIVER.number && <b>{abbreviate(arrival)}</b>}
          </>
        );
        return (
          <Fragment key={member}>
            <Plinth
              spot={spot}
              measures={measures}
              move={mover && !isDragging ? SWAP : moveOf(member)}
              caption={sum}
              sliverLabel={sliver >= MIN_SLIVER.word && words}
            />
            <Job
              name={member}
              x={spot.x}
              y={top}
              scale={size.job}
              state={arrival >= multiplier ? 'late' : isAhead && member === MINE ? 'ready' : 'waiting'}
              note={isAhead ? 'ahead' : undefined}
              isMarked={member === MINE}
              move={moveOf(member)}
            />
          </Fragment>
        );
      })}
    </>
  );
}
