import { fireTime, MAIL, SCORES_PER_MS } from '#engine/queue/index.ts';
import { formatDuration, formatTime, timeInFull } from '#lib/time.ts';
import { Ground, hop, Job, over, useChange, useLanded, Verdict } from '#ui/drawing/cast/index.ts';
import { DragInput, KeyList, Label, Line } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { mean } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { clamp } from 'framer-motion';
import { Fragment, useState, type ReactNode } from 'react';
import { MillisecondRuler, TILE_HEIGHT } from '../shared/drawings/MillisecondRuler.tsx';
import { Block, offsetOf, tailOf } from './Block.tsx';
import { MAX_DUE, MINE, VISIBLE_MS, type FireTimeActions, type FireTimeState } from './scenario.ts';
import { Sum } from './Sum.tsx';
import { judge } from './verdict.ts';

export const HEIGHT = 422;
const BLOCK_TOP = 88;
const AXIS = 250;
const FEET = 202;
/** A job whose feet are at this height clears the others and their labels. */
const OVERHEAD = 108;
/** `pitch` is the least distance between two jobs. */
const WIDE = { scale: 1.2, pitch: 86 };
const NARROW = { scale: 0.95, pitch: 67 };

/** Finds each job's x: near its tile, inside its block if there is room, and clear of the others. @param tiles ascending */
function seat(tiles: readonly number[], blockWidth: number, pitch: number): number[] {
  const blocks = tiles.map((x) => Math.floor(x / blockWidth));
  let previous = -pitch / 2;
  return blocks.map((block, rank) => {
    const group = tiles.filter((_, other) => blocks[other] === block);
    const half = Math.min(group.length * pitch, blockWidth) / 2;
    const middle = clamp(block * blockWidth + half, (block + 1) * blockWidth - half, mean(group)!);
    const wanted = middle + (rank - blocks.indexOf(block) - (group.length - 1) / 2) * pitch;
    previous = clamp(previous + pitch, VISIBLE_MS * blockWidth - (tiles.length - rank - 0.5) * pitch, wanted);
    return previous;
  });
}

/**
 * `report` hops over the rest of its millisecond's scores, into the next block. When it lands, it takes that block's
 * first tie-breaker, and its stamp and the sum change. The verdict then says which part of the score orders the jobs.
 */
export function Drawing({
  frame: { state, keys },
  act,
  width,
  isNarrow,
}: DrawingProps<FireTimeState, FireTimeActions>): ReactNode {
  const { scale, pitch } = isNarrow ? NARROW : WIDE;
  const [instant, setInstant] = useState(false);
  const due = fireTime(state.score);
  const jobs = keys.sortedSet(MAIL.delayed);
  const landed = useLanded({ state, jobs }, String(state.score));
  const order = jobs.map(({ member }) => member).join();
  const isOvertaking = useChange(order, String(state.score))?.earlier !== order;
  const outcome = judge(state.score, jobs);

  const [earliest, latest] = [fireTime(jobs[0]!.score), fireTime(jobs.at(-1)!.score)];
  const first = Math.min(Math.max(state.firstMs, latest - VISIBLE_MS + 1), earliest);
  const last = Math.max(first + VISIBLE_MS - 1, latest);
  // When the jobs are far apart, the middle of the ruler stands for all the milliseconds between them.
  const between = last - first - 1;
  const blocks = [first, between > 1 ? undefined : first + 1, last].map((ms) => ({
    ms,
    taken: landed.jobs.map(({ score }) => score).filter((score) => fireTime(score) === ms),
  }));
  const blockWidth = width / VISIBLE_MS;
  const blockX = (ms: number): number => blockWidth * (ms === first ? 0 : ms === last ? 2 : 1);
  const tiles = jobs.map(({ score }) => blockX(fireTime(score)) + offsetOf(score, blockWidth));
  const seats = seat(tiles, blockWidth, pitch);
  return (
    <>
      <Ground y={AXIS} />
      <MillisecondRuler
        y={AXIS}
        top={BLOCK_TOP}
        milliseconds={blocks.map(({ ms, taken }) => ({
          label: ms === undefined ? '…' : formatTime(ms, 'millisecond'),
          isOccupied: taken.length > 0,
        }))}
      />
      <Label x={10} y={6}>
        <b>Delayed set</b>
      </Label>
      <Label x={width - 10} y={6} anchor="end">
        {timeInFull(due).split(' ')[0]}
      </Label>
      {blocks.map(({ ms, taken }) =>
        ms === undefined ? (
          <Label key="gap" x={width / 2} y={AXIS + 36} anchor="middle" isSilent>
            {formatDuration(between, 'rough')}
            <br />
            not shown
          </Label>
        ) : (
          <Block key={ms} ms={ms} x={blockX(ms)} width={blockWidth} axis={AXIS} taken={taken} />
        ),
      )}
      {jobs.map(({ member, score }, rank) => {
        const isMine = member === MINE;
        const shown = isMine ? landed.state.score : score;
        const feet = { x: seats[rank]!, y: FEET };
        return (
          <Fragment key={member}>
            {shown === score && (
              <Line
                from={feet}
                to={{ x: tiles[rank]!, y: AXIS - TILE_HEIGHT - 2 }}
                curve="vertical"
                tone="ink"
                weight={2}
                instant={instant || isMine}
              />
            )}
            <Job
              name={member}
              {...feet}
              scale={scale}
              state="waiting"
              stamp={score % SCORES_PER_MS}
              detail={tailOf(shown)}
              move={isMine ? { route: isOvertaking ? over(OVERHEAD) : hop(48), ms: 560, instant } : { instant }}
            >
              {isMine && (
                <DragInput
                  label={`Due time of ${MINE}`}
                  text={timeInFull(due)}
                  value={due}
                  min={Math.max(due - VISIBLE_MS, 0)}
                  max={Math.min(due + VISIBLE_MS, MAX_DUE)}
                  scale={scaleLinear([due, due + 1], [0, blockWidth])}
                  onChange={(ms) => act('move', ms)}
                  onDraggingChange={setInstant}
                />
              )}
            </Job>
          </Fragment>
        );
      })}
      <KeyList
        name={MAIL.delayed}
        members={jobs}
        marks={(_, rank) => ({ head: rank === 0 })}
        describe={({ score }) =>
          `due at ${formatTime(fireTime(score), 'millisecond')}, tie-breaker ${score % SCORES_PER_MS}`
        }
      />
      {outcome && <Verdict key={state.score} x={width / 2} y={isNarrow ? 34 : 26} anchor="middle" {...outcome} />}
      <div className="score-sum" aria-hidden="true">
        <Sum {...landed.state} />
      </div>
      <div className="visually-hidden">
        <Sum {...state} />
      </div>
    </>
  );
}
