import { Label, Path, Slot, Timed, TimedPath, useStage, type Point } from '#ui/drawing/index.ts';
import { range, sum } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import './cost.css';
import type { SweepState } from './scenario.ts';

export const COST_HEIGHT = 96;
const BLOCK_HEIGHT = 24;
/** The pause between sweeps, in px. */
const PAUSE = 10;
/** For illustration, another client sends a command each time a sweep has moved this many jobs. */
const JOBS_PER_CLIENT = { few: 1, many: 200 };

/** A head and shoulders, centred on a point. @param r the head's radius */
function person({ x, y }: Point, r: number): string {
  const head = `M${x - r},${y - 1.4 * r}a${r},${r} 0 1 0 ${2 * r},0a${r},${r} 0 1 0 ${-2 * r},0`;
  return `${head}M${x - 2 * r},${y + 2.2 * r}a${2 * r},${2.2 * r} 0 0 1 ${4 * r},0z`;
}

/** Redis's time, measured in jobs moved. Each client that arrives during a sweep waits until the sweep ends. */
export function Cost({ state, total }: { readonly state: SweepState; readonly total: number }): ReactNode {
  const { width, height, isNarrow } = useStage();
  const { sweptTotals, batch, running } = state;
  const top = height - COST_HEIGHT;
  const left = isNarrow ? 62 : 100;
  const sizes = [...sweptTotals.map((end, index) => end - (sweptTotals[index - 1] ?? 0)), batch.length];
  const sweeps = sizes
    .map((size, index) => ({ size, number: index + 1, start: sum(sizes.slice(0, index)) }))
    .filter(({ size }) => size > 0);
  const pause = Math.min(PAUSE, (6 * PAUSE) / Math.max(sweeps.length, 1));
  const perJob = (width - left - pause * Math.max(sweeps.length - 1, 0)) / total;
  const every = JOBS_PER_CLIENT[state.size];
  const clients = Math.ceil(Math.max(...sizes) / every);
  const pitch = Math.min(19, 54 / Math.max(clients - 1, 1));
  const clientY = (nth: number): number => top + BLOCK_HEIGHT + 5 + pitch * (nth + 0.5);
  return (
    <>
      <Label x={0} y={top + 3} tone="ink" strong>
        Redis
      </Label>
      <Label x={0} y={top + BLOCK_HEIGHT + 4} width={left - 6} tone="ink" strong>
        Other clients waiting
      </Label>
      <Path d={`M${left},${top + BLOCK_HEIGHT + 2}H${width}`} weight={1} instant />
      {sweeps.map(({ size, number, start }, index) => {
        const x = left + start * perJob + index * pause;
        const isPlanned = number > sweptTotals.length && !running;
        const elapsed = (time: number): number => Math.min(Math.max(time - start, 0), size);
        const arrivals = (until: number): Point[] =>
          range(0, until, every).map((from, nth) => ({ x: x + from * perJob + 6, y: clientY(nth) }));
        const people = (until: number): string =>
          arrivals(until)
            .map((point) => person(point, pitch / 6))
            .join('');
        const waits = (until: number): string =>
          arrivals(until)
            .map((point) => `M${point.x + 9},${point.y}H${Math.max(x + until * perJob, point.x + 9)}`)
            .join('');
        const isLabelled = size * perJob > 62;
        return (
          <Fragment key={number}>
            {number > sweptTotals.length && <Slot x={x} y={top} width={size * perJob} height={BLOCK_HEIGHT} instant />}
            {isPlanned ? (
              <>
                <Path d={waits(size)} dashed instant />
                <Path d={people(size)} fill="solid" weight={0} instant />
                {isLabelled && (
                  <Label x={x + (size * perJob) / 2} y={top + 3} anchor="middle">
                    {size * perJob > 90 ? 'next sweep' : 'next'}
                  </Label>
                )}
              </>
            ) : (
              <>
                <Timed
                  className="solid sweep-block"
                  tone="due"
                  at={(time) => ({ x, y: top, width: elapsed(time) * perJob, height: BLOCK_HEIGHT })}
                >
                  {isLabelled && number <= sweptTotals.length && <b>sweep {number}</b>}
                </Timed>
                <TimedPath d={(time) => waits(elapsed(time))} tone="ink" weight={3} />
                <TimedPath d={(time) => people(elapsed(time))} tone="ink" fill="solid" weight={0} />
              </>
            )}
          </Fragment>
        );
      })}
    </>
  );
}
