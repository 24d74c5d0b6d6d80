import { MAIL, SCORES_PER_TIER } from '#engine/queue/index.ts';
import type { ScoredMember } from '#engine/redis/index.ts';
import { Handle, Item, Job, KeyList, Label, Lane, Line, Result, useStage } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { abbreviate, Gauge } from './Gauge.tsx';
import { MINE, SMALL_MULTIPLIER, type PackBitsActions, type PackBitsState } from './scenario.ts';

export const HEIGHT = { wide: 400, narrow: 380 };
const QUEUE_Y = 128;
const RESULT_HEIGHT = 28;
const MAX_DRAG = 3 * SMALL_MULTIPLIER - 1;
/** Keeps the handle over its position at both ends of the track. */
const TRACK_INSET = 86;

export function Drawing({ frame, act, width }: DrawingProps<PackBitsState, PackBitsActions>): ReactNode {
  const { tier, counter, cramped } = frame.state;
  // `urgent` runs first whatever happens, unless `mine` shares its priority.
  const shared = { arrival: counter, firstRank: tier > 1 ? 1 : 0 };
  const [left, right] = [width * 0.43, width * 0.47];
  return (
    <>
      <Line from={{ x: 2, y: 17 }} to={{ x: width - 2, y: 17 }} weight={3} instant />
      <Handle
        label="Arrival of mine"
        text={String(counter)}
        value={Math.min(counter, MAX_DRAG)}
        min={1}
        max={MAX_DRAG}
        scale={scaleLinear([0, MAX_DRAG], [TRACK_INSET, width - TRACK_INSET])}
        y={2}
        width={counter < 10_000 ? 2 * TRACK_INSET : 230}
        onChange={(value) => act('counter', value)}
      >
        {MINE}: arrival {counter}
      </Handle>
      <Packing x={0} width={left} multiplier={SMALL_MULTIPLIER} {...shared} jobs={cramped} />
      <Packing
        x={right}
        width={width - right}
        multiplier={SCORES_PER_TIER}
        {...shared}
        jobs={frame.keys.sortedSet(MAIL.prioritized)}
      />
    </>
  );
}

interface PartsProps {
  readonly score: number;
  readonly multiplier: number;
  readonly hasCarried: boolean;
}

/** A score in the colours of its two fields. With the small multiplier, they are simply its digits. */
function Parts({ score, multiplier, hasCarried }: PartsProps): ReactNode {
  const [priority, arrival] = [Math.floor(score / multiplier), score % multiplier];
  const isSmall = multiplier === SMALL_MULTIPLIER;
  if (isSmall && priority >= 10_000) return `≈ ${abbreviate(score)}`;
  return (
    <>
      <b data-tone={hasCarried ? 'lost' : 'priority'}>{abbreviate(priority)}</b>
      {isSmall ? '\u2009' : '×2³²\u2009+\u2009'}
      <b data-tone="arrival">{isSmall ? String(arrival).padStart(3, '0') : abbreviate(arrival)}</b>
    </>
  );
}

interface PackingProps {
  readonly x: number;
  readonly width: number;
  readonly multiplier: number;
  /** The arrival number of `mine`. */
  readonly arrival: number;
  /** Scored with this multiplier, in run order. */
  readonly jobs: readonly ScoredMember[];
  /** Jobs before this rank are not drawn. */
  readonly firstRank: number;
}

/** The score of `mine` with one multiplier, above the queue that results. */
function Packing({ x, width, multiplier, arrival, jobs, firstRank }: PackingProps): ReactNode {
  const stage = useStage();
  const isSmall = multiplier === SMALL_MULTIPLIER;
  const carry = Math.floor(arrival / multiplier);
  const mine = jobs.find(({ member }) => member === MINE)!;
  const priorities = jobs.slice(firstRank).map(({ score }) => Math.floor(score / multiplier));
  const pitch = (stage.height - RESULT_HEIGHT - QUEUE_Y) / priorities.length;
  const cardHeight = Math.min(pitch - 9, 42);
  const isRoomy = stage.width >= 340;
  const gutter = isRoomy ? Math.max(width * 0.36, 56) : 32;
  const cardWidth = Math.min(width - gutter - 7, 170);

  function card({ member, score }: ScoredMember, rank: number): ReactNode {
    if (rank < firstRank)
      return (
        <span key={member} className="visually-hidden">
          {member}
        </span>
      );
    return (
      <Job
        key={member}
        id={`${member} × ${multiplier}`}
        name={member}
        detail={<Parts score={score} multiplier={multiplier} hasCarried={member === MINE && carry > 0} />}
        x={x + gutter}
        y={QUEUE_Y + (rank - firstRank + 0.5) * pitch - cardHeight / 2 - 2}
        width={cardWidth}
        height={cardHeight}
        isMarked={member === MINE}
      />
    );
  }

  return (
    <>
      <Label x={x} y={40} tone="ink" strong>
        Multiplier {isSmall ? multiplier : '2³²'}
      </Label>
      <Gauge y={82} score={mine.score} {...{ x, width, multiplier, carry }} />
      {[...new Set(priorities)].map((priority) => {
        const [first, last] = [priorities.indexOf(priority), priorities.lastIndexOf(priority)];
        const y = QUEUE_Y + first * pitch;
        const height = (last - first + 1) * pitch - 4;
        const tone = carry > 0 && priority === Math.floor(mine.score / multiplier) ? 'lost' : 'priority';
        return (
          <Fragment key={priority}>
            <Lane {...{ x, y, width, height }} tone={tone} />
            <Item x={x + gutter / 2 - 1} y={y + height / 2 - (isRoomy ? 18 : 9)}>
              <Label x={0} y={0} anchor="middle" tone={tone}>
                {isRoomy && <div>priority</div>}
                <b>{abbreviate(priority)}</b>
              </Label>
            </Item>
          </Fragment>
        );
      })}
      {isSmall ? (
        jobs.map(card)
      ) : (
        <KeyList name={MAIL.prioritized} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
          {card}
        </KeyList>
      )}
      <Result x={x + width / 2} y={stage.height - RESULT_HEIGHT} anchor="middle" tone={carry > 0 ? 'lost' : 'success'}>
        {carry > 0 ? '✗ Overflow' : '✓ Fits'}
      </Result>
    </>
  );
}
