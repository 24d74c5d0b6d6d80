import { dueBound, MAIL } from '#engine/queue/index.ts';
import { Arrow, Job, KeyList, Label, Lane, Line, Path, Slot, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { VerticalHandle } from '../shared/drawings/VerticalHandle.tsx';
import { Cost, COST_HEIGHT } from './Cost.tsx';
import { promotionSweep, type SweepActions, type SweepState } from './scenario.ts';

export const HEIGHT = 380;
const LANE_HEIGHT = HEIGHT - COST_HEIGHT - 14;
const ROWS = { top: 28, bottom: LANE_HEIGHT - 4 };
const GUTTER = 30;
/** How many members of each key are listed, starting with the next to leave. */
const LISTED = 7;
const DOTS_PER_ROW = 50;

/** Every job keeps its row, so a sweep moves it straight across. */
export function Drawing({
  frame: { state, keys },
  act,
  width,
  isNarrow,
}: DrawingProps<SweepState, SweepActions>): ReactNode {
  const { now, limit, batch, missed, running } = state;
  const hasCards = state.size === 'few';
  const delayed = keys.sortedSet(MAIL.delayed);
  const wait = keys.list(MAIL.wait);
  const held = running?.held ?? [];
  const removed = wait.length + held.length;
  const total = removed + delayed.length;
  const due = delayed.filter(({ score }) => score <= dueBound(now)).length;
  const y = scaleLinear([0, total], [ROWS.top, ROWS.bottom]);
  const laneWidth = (width - GUTTER) * (isNarrow ? 0.31 : 0.3);
  const waitLeft = width - laneWidth;
  const gapLeft = GUTTER + laneWidth;
  const gap = waitLeft - gapLeft;
  const heldLeft = gapLeft + (gap - laneWidth) / 2;
  const margin = isNarrow ? 4 : 24;
  const cell = (left: number, row: number, rows = 1): Rect => ({
    x: left + margin,
    y: y(row) + 3,
    width: laneWidth - 2 * margin,
    height: Math.max(y(rows) - y(0) - 6, 0),
  });
  const dots = (left: number, from: number, to: number): string =>
    range(from, to)
      .map((index) => {
        const column = index % DOTS_PER_ROW;
        const x = left + margin + ((laneWidth - 2 * margin) * (column + 0.5)) / DOTS_PER_ROW;
        return `M${x.toFixed(1)},${y(index - column + DOTS_PER_ROW / 2).toFixed(1)}h0`;
      })
      .join('');
  const start = state.sweptTotals.at(-1) ?? 0;
  const [batchTop, batchBottom] = [y(start), y(start + batch.length)];
  const arrowY = (batchTop + batchBottom) / 2;
  // A tiny batch puts its handle where the status normally is.
  const statusY = batch.length > 0 && batchBottom < 44 ? 64 : 6;
  const pillWidth = Math.min(104, gap + 6);
  const reachable = Math.max(due - missed.length, batch.length);
  const step = hasCards ? 1 : Math.min(DOTS_PER_ROW, reachable);
  const dotSize = Math.min(laneWidth / 70, 3);
  return (
    <>
      <Lane x={GUTTER} y={0} width={laneWidth} height={LANE_HEIGHT} />
      <Lane x={GUTTER} y={0} width={laneWidth} height={y(removed + due)} tone="due" label="Delayed" />
      <Lane x={waitLeft} y={0} width={laneWidth} height={LANE_HEIGHT} label="Wait list" />
      <Line from={{ x: GUTTER, y: y(removed + due) }} to={{ x: gapLeft, y: y(removed + due) }} tone="due" weight={2} />
      <Label x={0} y={y(removed + due) - 10} tone="due" strong>
        now
      </Label>
      <Label
        x={gapLeft + gap / 2}
        y={statusY}
        anchor="middle"
        tone={missed.length > 0 && !running ? 'lost' : 'ink'}
        strong
      >
        {running ? 'Redis is busy' : missed.length > 0 ? `${missed.length} missed` : `${count(due, 'job')} due`}
      </Label>
      {hasCards ? (
        range(wait.length, start + batch.length).map((row) => <Slot key={row} {...cell(waitLeft, row)} />)
      ) : (
        <>
          <Path d={dots(GUTTER, removed, removed + due)} tone="due" weight={dotSize} instant />
          <Path d={dots(GUTTER, removed + due, total)} weight={dotSize} instant />
          <Path d={dots(heldLeft, wait.length, removed)} tone="due" weight={dotSize} instant />
          <Path d={dots(waitLeft, 0, wait.length)} tone="success" weight={dotSize} instant />
          {batch.length > 0 && <Slot {...cell(waitLeft, start, batch.length)} instant />}
        </>
      )}
      {held.length > 0 && (
        <Arrow
          from={{ x: heldLeft + laneWidth - margin + 2, y: y(wait.length + 0.5) }}
          to={{ x: waitLeft + margin - 2, y: y(wait.length + 0.5) }}
          tone="ink"
          weight={2}
        />
      )}
      {batch.length > 0 && held.length === 0 && (!running || wait.length === start) && (
        <>
          <Path
            d={`M${gapLeft + 2},${batchTop + 2}h8V${batchBottom}h-8H${gapLeft + gap / 2}`}
            tone="ink"
            weight={2}
            instant
          />
          <Arrow
            from={{ x: gapLeft + 10, y: Math.min(arrowY, batchBottom - 22) }}
            to={{ x: waitLeft - 3, y: Math.min(arrowY, batchBottom - 22) }}
            tone="ink"
            weight={2}
            instant
          />
          <VerticalHandle
            label="Batch size"
            text={`LIMIT ${limit}`}
            x={gapLeft + (gap - pillWidth) / 2}
            width={pillWidth}
            value={batch.length}
            min={step}
            step={step}
            max={Math.min(reachable, promotionSweep.actions.limit.params[0].max)}
            scale={scaleLinear([0, 1], [y(start), y(start + 1)])}
            onChange={(value) => act('limit', value)}
          >
            LIMIT {limit}
          </VerticalHandle>
        </>
      )}
      <KeyList
        name={MAIL.delayed}
        label="The earliest delayed jobs"
        members={delayed.slice(0, LISTED)}
        marks={(_, rank) => ({ head: rank === 0, due: rank < due })}
      >
        {({ member }, rank) =>
          hasCards && (
            <Job
              name={member}
              tone={missed.includes(member) ? 'lost' : rank < due ? 'due' : 'muted'}
              look={batch.includes(member) ? 'filled' : undefined}
              {...cell(GUTTER, removed + rank)}
            />
          )
        }
      </KeyList>
      {hasCards &&
        held.map((name, index) => (
          <Job key={name} id={name} name={name} tone="due" look="filled" {...cell(heldLeft, wait.length + index)} />
        ))}
      <KeyList
        name={MAIL.wait}
        label="The next jobs on the wait list"
        members={wait.slice(-LISTED)}
        marks={(name) => ({ head: name === wait.at(-1) })}
      >
        {(name) =>
          hasCards && <Job name={name} tone="success" {...cell(waitLeft, wait.length - 1 - wait.indexOf(name))} />
        }
      </KeyList>
      <Cost state={state} total={total} />
    </>
  );
}
