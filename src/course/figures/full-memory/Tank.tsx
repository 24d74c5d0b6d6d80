import { Item, Label, Line, Path, Result, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { COLUMNS, type Layout } from './layout.ts';
import { CAPACITY } from './model.ts';

interface TankProps {
  readonly layout: Layout;
  /** In jobs. */
  readonly used: number;
  readonly isRefusing: boolean;
}

/** Redis memory as a tank, with `maxmemory` at its brim. */
export function Tank({ layout: { tank }, used, isRefusing }: TankProps): ReactNode {
  const { x, y, width, height } = tank;
  const depth = (height * used) / CAPACITY;
  const tone = isRefusing ? 'lost' : 'ink';
  return (
    <>
      <Item className="memory-level" x={x} y={y + height - depth} width={width} height={depth} tone={tone} />
      <Path d={`M${x},${y - 6}v${height - 4}q0,10 10,10h${width - 20}q10,0 10,-10V${y - 6}`} tone={tone} weight={3} />
      <Line from={{ x, y }} to={{ x: x + width, y }} tone={tone} weight={isRefusing ? 4 : 1.5} dashed={!isRefusing} />
      <Result x={x + width} y={0} anchor="end" tone={tone}>
        Redis {used < CAPACITY ? `${Math.round((100 * used) / CAPACITY)}%` : 'is'} full
      </Result>
      <Label x={x + width - 6} y={y - 22} anchor="end" tone={isRefusing ? 'lost' : 'muted'}>
        maxmemory
      </Label>
    </>
  );
}

interface LegendProps {
  readonly layout: Layout;
  readonly live: number;
  readonly finished: number;
}

/** Brackets the two layers in the tank. Phones show it on the producer's side. */
export function Legend({ layout: { tank, tankCell, producer, isLegendLeft }, live, finished }: LegendProps): ReactNode {
  const { width } = useStage();
  const side = isLegendLeft ? -1 : 1;
  const x = (isLegendLeft ? tank.x : tank.x + tank.width) + 10 * side;
  const liveRows = Math.ceil(live / COLUMNS);
  const layers = [
    { name: 'live', jobs: live, first: 0, last: live - 1, tone: 'ink', note: 'still needed' },
    {
      name: 'finished',
      jobs: finished,
      first: liveRows * COLUMNS,
      last: live + finished - 1,
      tone: 'success',
      note: 'still stored',
    },
  ] as const;
  return layers.map(({ name, jobs, first, last, tone, note }) => {
    if (last < first) return null;
    const top = tankCell(last).y;
    const bottom = tankCell(first).y + tankCell(first).height;
    const middle = (top + bottom) / 2 - 18;
    const y = isLegendLeft ? Math.max(middle, producer.height + 16) : middle;
    return (
      <div key={name}>
        <Path d={`M${x - 4 * side},${top}H${x}V${bottom}H${x - 4 * side}`} tone={tone} weight={2} />
        <Label
          x={x + 8 * side}
          y={y}
          anchor={isLegendLeft ? 'end' : 'start'}
          width={isLegendLeft ? x - 8 : width - x - 8}
          tone={tone}
        >
          <b>
            {jobs} {name}
          </b>
          {(bottom - top > 40 || name === 'live') && <div>{note}</div>}
        </Label>
      </div>
    );
  });
}
