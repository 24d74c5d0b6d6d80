import { Item, Label, Line, Path, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { COLUMNS, type Layout } from './layout.ts';
import { CAPACITY } from './model.ts';

interface TankProps {
  readonly layout: Layout;
  /** In jobs. */
  readonly used: number;
  readonly isShut: boolean;
}

/** Redis memory as a tank whose level rises to `maxmemory` at the rim. A lid closes it while Redis refuses jobs. */
export function Tank({ layout: { tank, row }, used, isShut }: TankProps): ReactNode {
  const { isNarrow } = useStage();
  const { x, y, width, height } = tank;
  // With exactly one row of jobs, the true level would run through their names.
  const level = used === COLUMNS ? row + 12 : (height * used) / CAPACITY;
  const isFull = used === CAPACITY;
  const tone = isFull ? 'lost' : 'ink';
  const walls = `M${x},${y}v${height - 10}q0,10 10,10h${width - 20}q10,0 10,-10V${y}`;
  return (
    <>
      <Path d={walls} tone="ink" fill="tint" />
      <Item className="tank-level" {...tank} y={y + height - level} height={level} tone={isFull ? 'lost' : 'warning'} />
      <Path d={walls} tone="ink" weight={3} />
      <Line from={{ x, y }} to={{ x: x + width, y }} tone={tone} weight={isShut ? 5 : 1.5} dashed={!isShut} />
      <Label {...(isNarrow ? { x: x + 8, y: y - 7 } : { x: x + width + 10, y: y - 12 })} tone={tone} strong isSilent>
        <span className={isNarrow ? 'rim-tag' : undefined}>maxmemory</span>
      </Label>
    </>
  );
}

interface LegendProps {
  readonly layout: Layout;
  readonly live: number;
  readonly finished: number;
}

/** Brackets the two layers in the tank. Phones show it on the producer's side, below the new jobs. */
export function Legend({ layout: { tank, tankCell, row, evicted }, live, finished }: LegendProps): ReactNode {
  const { isNarrow } = useStage();
  const side = isNarrow ? -1 : 1;
  const x = (isNarrow ? tank.x : tank.x + tank.width) + 8 * side;
  const aboveLive = Math.ceil(live / COLUMNS) * COLUMNS;
  const layers = [
    { text: `${live} live`, note: 'still needed', first: 0, last: live - 1, tone: 'ink' },
    {
      text: `${finished} finished`,
      note: 'still stored',
      first: aboveLive,
      last: live + finished - 1,
      tone: 'warning',
    },
  ] as const;
  return layers.map(({ text, note, first, last, tone }) => {
    if (last < first) return null;
    const [top, bottom] = [tankCell(last).y - row + 8, tankCell(first).y];
    const y = Math.max((top + bottom) / 2 - 18, isNarrow ? evicted.y + 20 : 0);
    return (
      <div key={note}>
        <Path d={`M${x - 3 * side},${top}H${x}V${bottom}H${x - 3 * side}`} tone={tone} weight={2} />
        <Label x={x + 7 * side} y={y} anchor={isNarrow ? 'end' : 'start'} tone={tone}>
          <b>{text}</b>
          <div>{note}</div>
        </Label>
      </div>
    );
  });
}
