import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';

export const HEIGHT = { wide: 310, narrow: 424 };
const CARD_HEIGHT = 46;

/** A key that the worker takes jobs from. */
export interface Source {
  readonly box: Rect;
  readonly slot: (column: number) => Rect;
  /** The arrow from it to the worker. */
  readonly route: { readonly from: Point; readonly to: Point };
}

interface Layout {
  readonly wait: Source;
  readonly set: Source;
  /** How many cards fit in a key, and in the worker. */
  readonly capacity: number;
  readonly workerCapacity: number;
  readonly worker: Rect;
  readonly workerSlot: (index: number) => Rect;
  /** The gate's hinge. */
  readonly gate: Point;
  readonly gateLabel: Point & { readonly anchor: 'start' | 'middle'; readonly width?: number };
}

/** The worker is beside both keys, or between them on a phone. */
export function layOut({ width, height, isNarrow }: StageSize): Layout {
  const left = isNarrow ? 0 : Math.min(width * 0.42, 280);
  const room = width - left - 14;
  const capacity = Math.max(Math.floor(room / (isNarrow ? 82 : 96)), 3);
  const pitch = room / capacity;
  const card = { width: Math.min(pitch - 6, 96), height: CARD_HEIGHT };
  const worker = isNarrow ? { x: 0, y: 150, width, height: 86 } : { x: 0, y: 0, width: 120, height };

  function source(y: number, boxHeight: number): Source {
    const top = y + boxHeight - CARD_HEIGHT - (isNarrow ? 8 : 22);
    const slot = (column: number): Rect => ({ x: left + 10 + column * pitch, y: top, ...card });
    const x = 10 + card.width / 2;
    const middle = top + CARD_HEIGHT / 2;
    const route = !isNarrow
      ? { from: { x: left, y: middle }, to: { x: worker.width + 5, y: middle } }
      : y < worker.y
        ? { from: { x, y: y + boxHeight }, to: { x, y: worker.y - 4 } }
        : { from: { x, y }, to: { x, y: worker.y + worker.height + 4 } };
    return { box: { x: left, y, width: width - left, height: boxHeight }, slot, route };
  }

  if (isNarrow) {
    const set = source(height - 116, 116);
    const { x, y } = set.route.from;
    return {
      wait: source(0, 112),
      set,
      capacity,
      workerCapacity: capacity,
      worker,
      workerSlot: (index) => ({ x: 10 + index * pitch, y: worker.y + 32, ...card }),
      gate: { x: x + 34, y: y - 13 },
      gateLabel: { x: x + 54, y: y - 52, anchor: 'start' },
    };
  }
  const set = source(height - 140, 140);
  const middle = (worker.width + left) / 2;
  return {
    wait: source(0, 126),
    set,
    capacity,
    workerCapacity: 5,
    worker,
    workerSlot: (index) => ({ x: (worker.width - card.width) / 2, y: 40 + 53 * index, ...card }),
    gate: { x: left - 22, y: set.route.from.y + 32 },
    gateLabel: { x: middle, y: set.route.from.y - 92, anchor: 'middle', width: 104 },
  };
}
