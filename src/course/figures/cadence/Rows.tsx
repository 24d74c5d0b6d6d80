import { Dot, Label, Slot, TimedPath } from '#ui/drawing/index.ts';
import { range } from 'd3-array';
import type { ScaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { EVERY, numberOf, overlapsOf, skippedSlots, SPAN } from './runs.ts';
import type { CadenceState } from './scenario.ts';

export const TOP = 76;
export const BOTTOM = 354;
const PITCH = (BOTTOM - TOP) / (SPAN / EVERY);
const BAR_HEIGHT = 14;

/** The middle of a slot's row. */
export const rowY = (slot: number): number => TOP + (numberOf(slot) - 0.5) * PITCH;

/** A period in a slot's row, in Unix ms. */
interface Period {
  readonly slot: number;
  readonly from: number;
  readonly to: number;
}

interface RowsProps {
  readonly state: CadenceState;
  /** Maps Unix ms to px. */
  readonly x: ScaleLinear<number, number>;
}

/** One row for each slot: a circle at its due time, a line while its job waits, and a bar while the job runs. */
export function Rows({ state: { runs, length, absence }, x }: RowsProps): ReactNode {
  const skipped = skippedSlots(runs);
  const pending = runs.at(-1)?.next ?? OPENS;
  const running = runs.map(({ slot, taken, ended }) => ({ slot, from: taken, to: ended }));
  const waiting = [
    ...runs.map(({ slot, taken }) => ({ slot, from: slot, to: taken })),
    { slot: pending, from: pending, to: Infinity },
  ];
  const overlapping = overlapsOf(runs).flatMap(({ from, to }) =>
    running.filter((run) => run.from <= from && run.to >= to).map(({ slot }) => ({ slot, from, to })),
  );
  const bars =
    (periods: readonly Period[], height: number) =>
    (now: number): string =>
      periods
        .filter(({ from, to }) => from < Math.min(to, now))
        .map(
          ({ slot, from, to }) =>
            `M${x(from)},${rowY(slot) - height / 2}H${x(Math.min(to, now))}v${height}H${x(from)}z`,
        )
        .join('');
  const start = x(OPENS + absence);

  return (
    <>
      <Slot
        x={start}
        y={rowY(OPENS) - BAR_HEIGHT / 2}
        width={x(OPENS + absence + length) - start}
        height={BAR_HEIGHT}
        tone="ink"
        instant
      />
      <TimedPath d={bars(waiting, 0)} tone="due" weight={2} />
      <TimedPath d={bars(running, BAR_HEIGHT)} tone="ink" fill="solid" weight={2} />
      <TimedPath d={bars(overlapping, BAR_HEIGHT)} tone="lost" fill="solid" weight={2} />
      {range(OPENS, OPENS + SPAN, EVERY).map((slot) => {
        const run = runs.find((started) => started.slot === slot);
        const isSkipped = skipped.includes(slot);
        const tone = isSkipped ? 'lost' : run || slot === pending ? 'due' : 'muted';
        const lateness = run && (run.taken > slot ? `${(run.taken - slot) / 1000} s late` : 'on time');
        const note = isSkipped ? 'skipped' : slot === pending ? 'next' : lateness;
        return (
          <Fragment key={slot}>
            <Dot x={x(slot)} y={rowY(slot)} radius={11} tone={tone} hollow={!isSkipped} instant>
              {isSkipped ? '✗' : numberOf(slot)}
            </Dot>
            {note && slot > OPENS && (
              <Label
                x={x(slot) - 15}
                y={rowY(slot) - 9}
                anchor="end"
                tone={isSkipped || (run && run.taken > slot) ? 'lost' : 'ink'}
                strong={isSkipped}
                backdrop
              >
                {note}
              </Label>
            )}
          </Fragment>
        );
      })}
    </>
  );
}
