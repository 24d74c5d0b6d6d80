import { fireTime, MAIL, SCORES_PER_MS } from '#engine/queue/index.ts';
import { anchor, Arrow, Job, KeyList, Label, Lane, Path, Slot, type Drag, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { timeInFull } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { EARLIER, MAX_DUE, MINE, VISIBLE_MS, type FireTimeActions, type FireTimeState } from './scenario.ts';
import { Sum } from './Sum.tsx';

export const HEIGHT = { wide: 410, narrow: 426 };
/** On a phone, the heading of the columns needs a line of its own. */
const TOP = { wide: 42, narrow: 57 };
const CELL_HEIGHT = 48;
const COLUMNS = 5;
/** The width of the gap that stands for the slots that aren't drawn. */
const BREAK = 14;
/** Scores are counted from `invoice`'s millisecond while it is this close, so that they hold still as the rows scroll. */
const NEARBY_MS = 20;

/** A row for each millisecond and a column for each slot, so the scores count up in reading order. */
export function Drawing({
  frame: { state, keys },
  act,
  width,
  isNarrow,
}: DrawingProps<FireTimeState, FireTimeActions>): ReactNode {
  const { firstMs, wantedSlot } = state;
  const due = fireTime(state.score);
  const jobs = keys.sortedSet(MAIL.delayed);
  const milliseconds = range(firstMs, firstMs + VISIBLE_MS);
  const visible = jobs.filter(({ score }) => milliseconds.includes(fireTime(score)));
  const neighbour = jobs.find(({ member, score }) => member === EARLIER && Math.abs(fireTime(score) - due) < NEARBY_MS);
  const baseMs = neighbour ? fireTime(neighbour.score) : firstMs;
  const baseTime = timeInFull(baseMs).split(' ')[1]!;
  const offset = (ms: number, slot: number): string => {
    const distance = (ms - baseMs) * SCORES_PER_MS + slot;
    return `${distance < 0 ? '−' : '+'}${Math.abs(distance)}`;
  };

  const used = visible.map(({ score }) => score % SCORES_PER_MS);
  const slots = [...new Set([0, SCORES_PER_MS - 1, ...used, wantedSlot ?? 1, 1, 2, 3])]
    .slice(0, COLUMNS)
    .toSorted((a, b) => a - b);
  const afterBreaks = slots.filter((slot, index) => index > 0 && slot > slots[index - 1]! + 1);
  const [left, pitch, labelHeight, gap] = isNarrow ? [4, 74, 20, 3] : [124, 66, 7, 8];
  const columnWidth = (width - left - BREAK * afterBreaks.length) / COLUMNS;
  const top = isNarrow ? TOP.narrow : TOP.wide;
  const rowTop = scaleLinear([firstMs, firstMs + 1], [top, top + pitch]);
  const cell = (ms: number, slot: number): Rect => ({
    x: left + columnWidth * slots.indexOf(slot) + BREAK * afterBreaks.filter((other) => other <= slot).length,
    y: rowTop(ms) + labelHeight,
    width: columnWidth - gap,
    height: CELL_HEIGHT,
  });
  const drag: Drag = {
    label: `Due time of ${MINE}`,
    text: timeInFull(due),
    axis: 'y',
    value: due,
    min: firstMs,
    max: Math.min(firstMs + VISIBLE_MS - 1, MAX_DUE),
    scale: rowTop,
    onChange: (ms) => act('move', ms),
  };
  return (
    <>
      <Label x={0} y={0}>
        Scores, counted from {baseTime}
      </Label>
      <Label
        x={isNarrow ? width / 2 : 10}
        y={isNarrow ? 18 : 21}
        anchor={isNarrow ? 'middle' : 'start'}
        tone="arrival"
        strong
      >
        tie-breaker
      </Label>
      {slots.map((slot) => (
        <Label key={slot} x={anchor(cell(firstMs, slot), 'top').x} y={top - 21} anchor="middle" tone="arrival" strong>
          {slot}
        </Label>
      ))}
      {milliseconds.map((ms) => {
        const [date, time] = timeInFull(ms).split(' ');
        return (
          <Fragment key={ms - firstMs}>
            <Lane x={0} y={rowTop(ms)} width={width} height={pitch - 4} tone={ms === due ? 'due' : 'muted'} />
            <Label x={10} y={rowTop(ms) + (isNarrow ? 2 : ms === due ? 13 : 22)} tone="due" strong>
              {time}
            </Label>
            {ms === due && (
              <Label x={isNarrow ? 106 : 10} y={rowTop(ms) + (isNarrow ? 2 : 31)}>
                {date}
              </Label>
            )}
            {afterBreaks.map((slot) => (
              <Label key={slot} x={cell(ms, slot).x - (BREAK + gap) / 2} y={cell(ms, slot).y + 12} anchor="middle">
                …
              </Label>
            ))}
            {slots.map((slot) => {
              const exact = BigInt(ms) * BigInt(SCORES_PER_MS) + BigInt(slot);
              if (visible.some(({ score }) => BigInt(score) === exact)) return null;
              if (ms !== due) return <Slot key={slot} {...cell(ms, slot)} />;
              if (slot === wantedSlot) return <Rounded key={slot} {...cell(ms, slot)} />;
              const isLost = BigInt(Number(exact)) !== exact;
              return (
                <Fragment key={slot}>
                  <Slot {...cell(ms, slot)} tone={isLost ? 'lost' : undefined} />
                  <Label {...anchor(cell(ms, slot), 'top', -15)} anchor="middle" tone={isLost ? 'lost' : 'muted'}>
                    {isLost ? <s>{offset(ms, slot)}</s> : offset(ms, slot)}
                  </Label>
                </Fragment>
              );
            })}
          </Fragment>
        );
      })}
      <KeyList name={MAIL.delayed} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {(job) => {
          if (!visible.includes(job)) return null;
          const [ms, slot] = [fireTime(job.score), job.score % SCORES_PER_MS];
          const ties = visible.filter(({ score }) => score === job.score);
          const box = cell(ms, slot);
          const height = box.height / ties.length;
          return (
            <Job
              name={job.member}
              detail={ties.length === 1 && offset(ms, slot)}
              {...box}
              y={box.y + height * ties.indexOf(job)}
              height={height}
              tone={ties.length > 1 ? 'lost' : 'due'}
              {...(job.member === MINE && { drag, look: 'filled' })}
            />
          );
        }}
      </KeyList>
      <Sum state={state} offset={offset(due, state.score % SCORES_PER_MS)} baseTime={baseTime} />
    </>
  );
}

/** The slot that the job asked for, with an arrow towards the one that it got. */
function Rounded({ x, y, width, height }: Rect): ReactNode {
  const turn = { x: x + width / 2, y: y + height * 0.75 };
  return (
    <>
      <Job name={MINE} look="ghost" tone="lost" x={x} y={y} width={width} height={height / 2} />
      <Path
        d={`M${turn.x + 12},${y + height / 2}Q${turn.x + 12},${turn.y} ${turn.x},${turn.y}`}
        tone="lost"
        weight={2}
      />
      <Arrow from={turn} to={{ x: x + 5, y: turn.y }} tone="lost" weight={2} />
    </>
  );
}
