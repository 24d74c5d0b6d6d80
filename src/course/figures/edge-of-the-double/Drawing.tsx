import { MAIL, MAX_PRIORITY, SCORES_PER_TIER } from '#engine/queue/index.ts';
import {
  Ground,
  Job,
  JOB_SIZE,
  over,
  Sprite,
  useLanded,
  Verdict,
  Worker,
  type Move,
  type Outcome,
} from '#ui/drawing/cast/index.ts';
import { KeyList, Label } from '#ui/drawing/index.ts';
import { useOvertaking } from '#ui/drawing/scenes/line/index.ts';
import { placement } from '#ui/drawing/stage-context.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { groups } from 'd3-array';
import { scaleBand, scalePoint } from 'd3-scale';
import type { ReactNode } from 'react';
import { countOvertakers, stateAfter } from '../shared/drawings/prioritized.ts';
import { PriorityTrack } from './PriorityTrack.tsx';
import { counterOf, exactScoreOf, JOBS, tiesWithAnother, type EdgeActions, type EdgeState } from './scenario.ts';
import { BREAK, formatOffset, Rungs, Stair } from './Staircase.tsx';

export const HEIGHT = { wide: 424, narrow: 380 };
/** `top` and `foot` are the ends of the staircase, and the worker stands in the `gutter`. */
const SIZES = {
  wide: { top: 176, foot: 314, floor: 360, gutter: 104, margin: 14, worker: { x: 40, scale: 0.85 } },
  narrow: { top: 157, foot: 277, floor: 318, gutter: 50, margin: 4, worker: { x: 25, scale: 0.48 } },
};
const VERDICT_Y = 67;
const ROW = 18;
/** Waits, so that the odd rungs are seen to go first. */
const ROUND: Move = { delay: 300, ms: 900 };
const MAKE_ROOM: Move = { delay: 280, ms: 340 };

function judge({ tier, reach }: EdgeState): Outcome {
  if (JOBS.some((id) => counterOf(id, reach) >= SCORES_PER_TIER))
    return { text: 'Out of order', caption: 'The counter wraps to 0', tone: 'lost' };
  return tier > MAX_PRIORITY
    ? { text: 'Out of order', caption: 'Rounded scores tie, so names decide', tone: 'lost' }
    : { text: 'Arrival order', caption: 'Every score is exact', tone: 'success' };
}

/**
 * Six jobs stand on a staircase, which is the top of their scores, magnified. Past 2⁵³ the odd rungs disappear, and the
 * jobs on them rise or sink to an even one. Three end up level, and then hop into name order, one at a time.
 */
export function Drawing({ frame, act, ...stage }: DrawingProps<EdgeState, EdgeActions>): ReactNode {
  const { tier, reach } = frame.state;
  const { top, foot, floor, gutter, margin, worker } = SIZES[stage.isNarrow ? 'narrow' : 'wide'];
  const members = frame.keys.sortedSet(MAIL.prioritized);
  const { order, mover, isSettled } = useOvertaking(members);
  const base = tier * SCORES_PER_TIER;
  const exactOf = (id: string): number => Number(exactScoreOf(id, frame.state) - BigInt(base));
  const storedOf = (id: string): number => members.find(({ member }) => member === id)!.score - base;

  const width = stage.width - gutter - margin;
  const slots = scaleBand(order, [gutter, gutter + width]).paddingInner(0.06);
  const offsets = [0, ...JOBS.map(exactOf), ...JOBS.map(storedOf)];
  if (offsets.some((offset) => offset > BREAK)) offsets.push(BREAK);
  const levels = scalePoint(
    offsets.toSorted((a, b) => a - b),
    [foot, top],
  );
  const x = (id: string): number => slots(id)! + slots.bandwidth() / 2;
  const y = (id: string): number => levels(storedOf(id))!;
  const scale = Math.min(slots.step() / 64, stage.isNarrow ? 0.82 : 1.08);
  const jobHeight = JOB_SIZE.height * scale + ROW + 2;

  const verdict = judge(frame.state);
  const overtakersOf = countOvertakers(order, JOBS);
  const jumper = order.find((id, rank) => id !== JOBS[rank]);
  const shift = mover ? MAKE_ROOM : ROUND;
  const leap: Move = {
    ms: 950,
    route(from, to) {
      const passed = order.filter((id) => Math.abs(2 * x(id) - from.x - to.x) <= Math.abs(from.x - to.x) + 1);
      return over(Math.min(...passed.map(y)) - jobHeight)(from, to);
    },
  };
  const heights = order.map(storedOf).join();
  const isLevel = useLanded(heights) === heights;
  // Near 2³², ties can be too low for a plate, so each job says so itself.
  const hasPlates = isLevel && reach === 0;
  const ties = groups(order, storedOf).filter(([, ids]) => ids.length > 1);

  return (
    <>
      <Ground y={floor} />
      <PriorityTrack tier={tier} onChange={(value) => act('tier', value)} />
      <KeyList
        name={MAIL.prioritized}
        members={members}
        marks={(_, rank) => ({ head: rank === 0 })}
        describe={({ member, score }) => `arrival ${counterOf(member, reach)}, score ${score}`}
      />
      <div aria-hidden="true">
        {order.map((id) => (
          <Stair
            key={slots(id)}
            x={slots(id)!}
            y={y(id)}
            width={slots.bandwidth()}
            height={foot - y(id)}
            move={shift}
          />
        ))}
        <Label x={Math.max(gutter - 5, 64)} y={top - 2 * ROW - 9} anchor="end">
          A double
          <br />
          can hold
        </Label>
        <Rungs base={base} x={gutter} width={width} y={levels} />
        {hasPlates &&
          ties.map(([offset, ids]) => (
            <Label
              key={offset}
              x={(x(ids[0]!) + x(ids.at(-1)!)) / 2}
              y={levels(offset)! + 5}
              width={ids.length * slots.step() - 14}
              anchor="middle"
              tone="lost"
            >
              <b className="stair-tie">same score</b>
            </Label>
          ))}
        <Label x={gutter - 5} y={floor + 4} anchor="end" tone="arrival" strong>
          arrival<div data-tone="ink">stored</div>
        </Label>
        {JOBS.map((id) => (
          <Sprite
            key={id}
            x={x(id)}
            y={floor + 4}
            move={shift}
            className={reach > 0 && stage.isNarrow ? 'stair-tight' : ''}
          >
            {id !== mover && (
              <Label x={0} y={0} anchor="middle" tone="arrival" strong={reach === 0}>
                {formatOffset(counterOf(id, reach))}
                <div data-tone={storedOf(id) === counterOf(id, reach) ? 'ink' : 'lost'}>
                  {formatOffset(storedOf(id))}
                </div>
              </Label>
            )}
          </Sprite>
        ))}
        <Label x={gutter + width / 2} y={floor + 2 * ROW + 7} anchor="middle">
          <b data-tone="ink">sorted set</b>, lowest score first
        </Label>
      </div>
      <div className="stair-base" style={placement({ x: gutter, y: foot, width, height: floor - foot }, stage)}>
        <b>
          {tier} × 2³² {['<', '=', '>'][Math.sign(base - 2 ** 53) + 1]} 2⁵³
        </b>{' '}
        priority (not to scale)
      </div>
      <Worker {...worker} y={floor} mood="awake" />
      {JOBS.map((id) => (
        <Job
          key={id}
          name={id}
          x={x(id)}
          y={y(id)}
          scale={scale}
          state={id === order[0] ? 'ready' : stateAfter(overtakersOf(id))}
          stamp={exactOf(id) < BREAK ? exactOf(id) : undefined}
          detail={reach > 0 && isSettled && tiesWithAnother(id, members) && <b data-tone="lost">tie</b>}
          isMarked={id === (mover ?? jumper)}
          move={id === mover ? leap : shift}
        />
      ))}
      {isSettled ? (
        <Verdict
          x={stage.isNarrow ? 10 : stage.width / 2}
          y={VERDICT_Y}
          anchor={stage.isNarrow ? 'start' : 'middle'}
          {...verdict}
        />
      ) : (
        <p className="visually-hidden">
          {verdict.text} {verdict.caption}
        </p>
      )}
    </>
  );
}
