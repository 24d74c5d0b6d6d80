import { MAIL } from '#emq/keys.ts';
import { fireTime, SCORES_PER_MS } from '#emq/scores.ts';
import {
  Arrow,
  Job,
  KeyList,
  Label,
  Lane,
  Line,
  Score,
  Slot,
  useStage,
  type Drag,
  type Point,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { timeInFull } from '#ui/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BitStrip } from './BitStrip.tsx';
import { MAX_DUE, MINE, VISIBLE_MS, type FireTimeActions, type FireTimeState } from './scenario.ts';

export const HEIGHT = 396;
const LANE_HEIGHT = 192;
const SUM_TOP = 230;

export function Drawing({
  frame: { state, keys },
  act,
  width,
  isNarrow,
}: DrawingProps<FireTimeState, FireTimeActions>): ReactNode {
  const { firstMs } = state;
  const due = fireTime(state.score);
  const jobs = keys.sortedSet(MAIL.delayed);
  const laneWidth = width / VISIBLE_MS;
  const centre = scaleLinear([firstMs, firstMs + 1], [laneWidth / 2, 1.5 * laneWidth]);
  const milliseconds = range(firstMs, firstMs + VISIBLE_MS);
  const format = (score: number): string =>
    isNarrow && score >= 1e6 ? `…${BigInt(score).toString().slice(-6)}` : BigInt(score).toString();
  const drag: Drag = {
    label: `Due time of ${MINE}`,
    text: timeInFull(due),
    value: due,
    min: firstMs,
    max: Math.min(firstMs + VISIBLE_MS - 1, MAX_DUE),
    scale: centre,
    onChange: (ms) => act('move', ms),
  };
  return (
    <>
      {milliseconds.map((ms, index) => (
        <Fragment key={ms - firstMs}>
          <Lane
            x={index * laneWidth + 2}
            y={0}
            width={laneWidth - 4}
            height={LANE_HEIGHT}
            tone={ms === due ? 'due' : 'muted'}
          />
          <Label x={centre(ms)} y={6} anchor="middle" tone="due" strong>
            {new Date(ms).toISOString().slice(11, -1)}
          </Label>
          <Label x={centre(ms)} y={24} anchor="middle">
            {SCORES_PER_MS} slots
          </Label>
          {!jobs.some(({ score }) => fireTime(score) === ms) && (
            <>
              <Slot x={centre(ms) - 40} y={50} width={80} height={44} />
              <Label x={centre(ms)} y={63} anchor="middle">
                slot 0
              </Label>
              <Label x={centre(ms)} y={96} anchor="middle">
                <code>{format(ms * SCORES_PER_MS)}</code>
              </Label>
            </>
          )}
          {index > 0 && !isNarrow && (
            <>
              <Arrow from={{ x: centre(ms - 1) + 52, y: 33 }} to={{ x: centre(ms) - 52, y: 33 }} tone="due" />
              <Label x={index * laneWidth} y={8} anchor="middle" tone="ink" strong backdrop>
                + {SCORES_PER_MS}
              </Label>
            </>
          )}
        </Fragment>
      ))}
      <KeyList name={MAIL.delayed} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {(job) => {
          const ms = fireTime(job.score);
          if (!milliseconds.includes(ms)) return null;
          const neighbours = jobs.filter(({ score }) => fireTime(score) === ms);
          const hasRoom = neighbours.length < 3;
          const isTied = neighbours.some((other) => other !== job && other.score === job.score);
          return (
            <Job
              name={job.member}
              detail={`slot ${job.score % SCORES_PER_MS}`}
              score={hasRoom ? format(job.score) : undefined}
              x={centre(ms) - 40}
              y={50 + neighbours.indexOf(job) * (hasRoom ? 70 : 47)}
              width={80}
              tone={isTied ? 'lost' : 'due'}
              {...(job.member === MINE && { drag, look: 'filled' })}
            />
          );
        }}
      </KeyList>
      <Sum score={state.score} from={{ x: centre(due), y: LANE_HEIGHT }} />
      <BitStrip score={state.score} flipped={state.flipped} y={HEIGHT - 42} />
    </>
  );
}

/** The score worked out in decimal. */
function Sum({ score, from }: { readonly score: number; readonly from: Point }): ReactNode {
  const { width, isNarrow } = useStage();
  const [total, timeWidth, slotWidth] = isNarrow ? [280, 146, 54] : [400, 220, 90];
  const left = (width - total) / 2;
  const slotLeft = left + total - slotWidth;
  const y = SUM_TOP + 22;
  return (
    <>
      <Line from={from} to={{ x: left + timeWidth / 2, y: SUM_TOP - 1 }} curve="vertical" tone="due" />
      <Label x={left + timeWidth / 2} y={SUM_TOP} anchor="middle" tone="due">
        due time in Unix ms
      </Label>
      <Score
        x={left}
        y={y}
        width={timeWidth}
        height={36}
        fields={[{ name: 'due time', value: fireTime(score), tone: 'due' }]}
      />
      <Label x={(left + timeWidth + slotLeft) / 2} y={y + 9} anchor="middle" tone="ink" strong>
        × {SCORES_PER_MS} +
      </Label>
      <Label x={slotLeft + slotWidth / 2} y={SUM_TOP} anchor="middle" tone="arrival">
        slot
      </Label>
      <Score
        x={slotLeft}
        y={y}
        width={slotWidth}
        height={36}
        fields={[{ name: 'slot', value: score % SCORES_PER_MS, tone: 'arrival' }]}
      />
      <Score
        x={left}
        y={y + 42}
        width={total}
        height={36}
        fields={[{ name: MINE, value: `= score ${BigInt(score)}`, tone: 'ink' }]}
      />
    </>
  );
}
