import { grid, inset, type Rect, type StageSize } from '#ui/drawing/index.ts';
import { CAPACITY } from './model.ts';
import { BATCH } from './scenario.ts';

export const HEIGHT = 380;
export const COLUMNS = 2;
const ROWS = CAPACITY / COLUMNS;
const TANK = { y: 62, height: 266 };
const MIN_TANK_WIDTH = 180;
const BOX_HEADER = 32;

export interface Layout extends Readonly<Record<'tank' | 'producer' | 'evicted' | 'rim', Rect>> {
  /** Whether the legend is on the producer's side of the tank, where evicted jobs take its place. */
  readonly isLegendLeft: boolean;
  /** Cells are numbered from the bottom of the tank. */
  readonly tankCell: (index: number) => Rect;
  readonly producerCell: (index: number) => Rect;
  readonly evictedCell: (index: number) => Rect;
}

function stackIn(box: Rect): (index: number) => Rect {
  return grid(
    { ...inset(box, 8), y: box.y + BOX_HEADER, height: box.height - BOX_HEADER - 8 },
    { rows: BATCH, gap: 5 },
  );
}

export function layOut({ width, isNarrow }: StageSize): Layout {
  const [share, gap] = isNarrow ? [0.34, 16] : [0.22, 48];
  const side = Math.round(width * share);
  const x = side + gap;
  const isLegendLeft = width - 2 * x < MIN_TANK_WIDTH;
  const tank = { ...TANK, x, width: isLegendLeft ? width - x - 2 : width - 2 * x + 24 };
  const producer = { x: 0, y: 0, width: side, height: 160 };
  const evicted = { ...producer, y: TANK.y + TANK.height - producer.height };
  const cell = grid(inset(tank, 8, 6), { columns: COLUMNS, rows: ROWS, gap: 5 });
  return {
    isLegendLeft,
    tank,
    producer,
    evicted,
    rim: { ...cell(0), y: TANK.y - 33 },
    tankCell: (index) => cell((ROWS - 1 - Math.floor(index / COLUMNS)) * COLUMNS + (index % COLUMNS)),
    producerCell: stackIn(producer),
    evictedCell: stackIn(evicted),
  };
}
