import { bisectLeft, max, range, tickStep } from 'd3-array';
import { memo, useMemo, type ReactNode } from 'react';
import { Crowd, CROWD_ASPECT } from '../../cast/index.ts';
import { Label } from '../../Label.tsx';
import type { Measures } from './measures.ts';

interface ThrongProps {
  /** Every job's due time, in order. Keep the array between frames, because it is counted again whenever it changes. */
  readonly dues: readonly number[];
  /** How many of them are due. */
  readonly due: number;
  readonly measures: Measures;
}

/** Too many jobs to name, as columns of small ones that each stand for the same number. */
export const Throng = memo(function Throng({ dues, due, measures }: ThrongProps): ReactNode {
  const { x, axis, header, width, isNarrow } = measures;
  const { columns, size, each } = useMemo(() => {
    const [left = 0, right = 0] = x.range();
    const count = right - left < 460 ? 20 : 30;
    const pitch = (right - left) / count;
    const starts = range(count).map((index) => bisectLeft(dues, x.invert(left + index * pitch)));
    const bins = starts.map((start, index) => ({
      x: left + (index + 0.5) * pitch,
      start,
      end: starts[index + 1] ?? dues.length,
    }));
    const rows = Math.floor((axis - header - 24) / (pitch * CROWD_ASPECT));
    const peak = max(bins, ({ start, end }) => end - start) ?? 0;
    const step = tickStep(0, Math.max(peak / rows, 1), 4);
    return { columns: bins, size: pitch - 2, each: Math.max(Math.ceil(peak / rows / step) * step, 1) };
  }, [dues, x, axis, header]);

  const jobs = columns.flatMap(({ start, end, ...column }) => {
    const count = Math.max(Math.round((end - start) / each), Math.sign(end - start));
    return range(count).map((row) => ({
      x: column.x,
      y: axis - 2 - row * (size * CROWD_ASPECT + 1.8),
      isDue: start + ((end - start) * (row + 0.5)) / count < due,
    }));
  });
  return (
    <>
      <Crowd points={jobs.filter(({ isDue }) => isDue)} state="ready" size={size} />
      <Crowd points={jobs.filter(({ isDue }) => !isDue)} state="waiting" size={size} />
      <Label x={width - (isNarrow ? 6 : 14)} y={header + 2} anchor="end" backdrop>
        one face is about {each} jobs
      </Label>
    </>
  );
});
