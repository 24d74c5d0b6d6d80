import { dueBound, MAIL } from '#engine/queue/index.ts';
import { Arrow, Handle, Job, KeyList, Label, Lane, Path, Slot, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { promotionSweep, type SweepActions, type SweepState } from './scenario.ts';
import { Timeline, TIMELINE_HEIGHT } from './Timeline.tsx';

/** The height of the label above the jobs that are not due. */
const DIVIDER = 18;
/** How many members of each key are listed, starting with the next to leave. */
const LISTED = 7;
const DOTS_PER_ROW = 50;

/** Every job keeps its row, so a sweep moves it straight across. */
export function Drawing({ frame, act, width, height }: DrawingProps<SweepState, SweepActions>): ReactNode {
  const { state, keys } = frame;
  const { now, limit, batch, missed, held = [], sweptTotals } = state;
  const isSweeping = state.held !== undefined;
  const hasCards = state.size === 'few';
  const delayed = keys.sortedSet(MAIL.delayed);
  const wait = keys.list(MAIL.wait);
  const removed = wait.length + held.length;
  const total = removed + delayed.length;
  const due = delayed.filter(({ score }) => score <= dueBound(now)).length;
  const start = sweptTotals.at(-1) ?? 0;
  const reachable = Math.max(due - missed.length, batch.length);
  const step = hasCards ? 1 : Math.min(DOTS_PER_ROW, reachable);

  const pillWidth = Math.min(width * 0.38, hasCards ? 108 : 132);
  const margin = width / 50;
  const lane = { y: 0, width: width * 0.29, height: height - TIMELINE_HEIGHT - 10 };
  const [delayedLeft, heldLeft, waitLeft] = [0, (width - lane.width) / 2, width - lane.width];
  const y = scaleLinear([0, total], [26, lane.height - DIVIDER - 3]);
  const cell = (left: number, row: number, rows = 1): Rect => ({
    x: left + margin,
    y: y(row) + 2 + (left === delayedLeft && row >= removed + due ? DIVIDER : 0),
    width: lane.width - 2 * margin,
    height: Math.max(y(rows) - y(0) - 4, 0),
  });
  function dots(left: number, from: number, to: number): string {
    const marks = range(from, to).map((index) => {
      const column = index % DOTS_PER_ROW;
      const box = cell(left, index);
      return `M${(box.x + (box.width * (column + 0.5)) / DOTS_PER_ROW).toFixed(1)},${(box.y - y(column) + y(0)).toFixed(1)}h0`;
    });
    return marks.join('');
  }
  const dotStyle = { weight: Math.min(lane.width / 70, 3), instant: true };
  const batchRows = hasCards ? range(wait.length, start + batch.length) : [];
  const arrows = hasCards
    ? batchRows.map((row) => row + 0.45)
    : batch.length > 0
      ? [(wait.length + start + batch.length) / 2]
      : [];
  const arrowLeft = (held.length > 0 ? heldLeft : delayedLeft) + lane.width - margin + 3;

  return (
    <>
      <Label x={width / 2} y={0} anchor="middle">
        {isSweeping ? `sweep ${sweptTotals.length + 1}` : `${count(due, 'job')} due`}
      </Label>
      <Lane {...lane} x={delayedLeft} outlined tone="due" label="Delayed" />
      <Lane {...lane} x={waitLeft} outlined label="Wait list" />
      {due < delayed.length && (
        <Label x={delayedLeft + lane.width / 2} y={y(removed + due)} anchor="middle">
          not due
        </Label>
      )}
      {missed.length > 0 && (
        <Label x={delayedLeft + lane.width + 6} y={y(removed + due - missed.length) + 21} tone="lost" strong>
          {missed.length} missed
        </Label>
      )}
      {batchRows.map((row) => (
        <Slot key={row} {...cell(waitLeft, row)} />
      ))}
      {arrows.map((row) => (
        <Arrow key={row} from={{ x: arrowLeft, y: y(row) }} to={{ x: waitLeft + margin - 3, y: y(row) }} />
      ))}
      {!hasCards && (
        <>
          <Path d={dots(delayedLeft, removed, removed + due)} tone="due" {...dotStyle} />
          <Path d={dots(delayedLeft, removed + due, total)} {...dotStyle} />
          <Path d={dots(heldLeft, wait.length, removed)} tone="due" {...dotStyle} />
          <Path d={dots(waitLeft, 0, wait.length)} tone="ink" {...dotStyle} />
          {batch.length > 0 && <Slot {...cell(waitLeft, start, batch.length)} instant />}
        </>
      )}
      {batch.length > 0 && !isSweeping && (
        <Handle
          label="Batch size"
          text={`LIMIT ${limit}`}
          x={(width - pillWidth) / 2}
          width={pillWidth}
          height={24}
          lineTo={delayedLeft}
          value={batch.length}
          min={step}
          step={step}
          max={Math.min(reachable, promotionSweep.actions.limit.params[0].max)}
          scale={scaleLinear([0, 1], [y(start), y(start + 1)])}
          onChange={(value) => act('limit', value)}
        >
          LIMIT {limit}
        </Handle>
      )}
      <KeyList
        name={MAIL.delayed}
        label="The earliest delayed jobs"
        members={delayed.slice(0, LISTED)}
        marks={(_, rank) => ({ head: rank === 0, due: rank < due })}
      >
        {({ member }, rank) =>
          hasCards && (
            <Job name={member} state={rank < due ? 'due' : 'waiting'} {...cell(delayedLeft, removed + rank)} />
          )
        }
      </KeyList>
      {hasCards &&
        held.map((name, index) => (
          <Job key={name} id={name} name={name} state="due" {...cell(heldLeft, wait.length + index)} />
        ))}
      <KeyList
        name={MAIL.wait}
        label="The next jobs on the wait list"
        members={wait.slice(-LISTED)}
        marks={(name) => ({ head: name === wait.at(-1) })}
      >
        {(name) => hasCards && <Job name={name} {...cell(waitLeft, wait.length - 1 - wait.indexOf(name))} />}
      </KeyList>
      <Timeline state={state} total={total} movable={removed + due - missed.length} />
    </>
  );
}
