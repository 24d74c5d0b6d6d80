import { anchor, centred, grid, type Point, type Rect } from '#ui/drawing/index.ts';

export const HEIGHT = 380;

export interface Station {
  readonly box: Rect;
  /** The row that holds its jobs. */
  readonly shelf: Rect;
}

export interface WorkerStation extends Station {
  readonly button: Rect;
  /** Whether its face and name share one short line. */
  readonly isCompact: boolean;
  /** The connection that replies arrive on, and the top centre of its label. */
  readonly link: { readonly from: Point; readonly to: Point; readonly label: Point };
  /** The path to the customer's card. */
  readonly wire: string;
}

export interface Layout {
  readonly redis: Station;
  readonly workers: readonly WorkerStation[];
  readonly customer: Rect;
}

const CARD = { width: 112, gap: 4 };

/** One of `count` cards, centred on a shelf. */
export function cardOn(shelf: Rect, index: number, count: number): Rect {
  const width = Math.min(shelf.width, count * CARD.width);
  const row = centred(anchor(shelf, 'centre'), width, shelf.height);
  return grid(row, { columns: count, gap: CARD.gap })(index);
}

function strip(box: Rect, top: number, height: number, margin = 6): Rect {
  return { x: box.x + margin, y: box.y + top, width: box.width - 2 * margin, height };
}

function station(box: Rect): Station {
  return { box, shelf: strip(box, 62, 48) };
}

/** Redis between two workers. */
export function sideBySide(width: number, height: number): Layout {
  const column = grid({ x: 0, y: 0, width, height: 204 }, { columns: 3, gap: width * 0.145 });
  const redis = station(column(1));
  const customer = centred({ x: width / 2, y: height - 64 }, width * 0.4, 128);
  const workers = (['left', 'right'] as const).map((side, index): WorkerStation => {
    const { box, shelf } = station(column(2 * index));
    const { y } = anchor(shelf, 'centre');
    const from = { x: anchor(redis.box, side, 3).x, y };
    const to = { x: anchor(box, side === 'left' ? 'right' : 'left', 3).x, y };
    const [start, end] = [anchor(box, 'bottom'), anchor(customer, side)];
    return {
      box,
      shelf,
      button: strip(box, 156, 34, box.width / 2 - 36),
      isCompact: box.width < 136,
      link: { from, to, label: { x: (from.x + to.x) / 2, y: y - 28 } },
      wire: `M${start.x},${start.y}Q${start.x},${end.y} ${end.x},${end.y}`,
    };
  });
  return { redis, workers, customer };
}

/** Redis above a row of workers, for phones and for three workers. */
export function stacked(width: number, height: number, count: number): Layout {
  const source = centred({ x: width / 2, y: 44 }, Math.min(width * 0.28 * count, 320), 88);
  const customer = centred({ x: width / 2, y: height - 50 }, Math.min(width * 0.86, 320), 100);
  const row = { x: 0, y: 124, width, height: customer.y - 142 };
  const column = grid(row, { columns: count, gap: count > 2 ? 6 : 24 });
  const workers = Array.from({ length: count }, (_, index): WorkerStation => {
    const box = column(index);
    const across = ({ x, width: span }: Rect): number => x + (span * (index + 0.5)) / count;
    const from = { x: across(source), y: source.height + 2 };
    const to = anchor(box, 'top', 3);
    const start = anchor(box, 'bottom');
    const middle = (start.y + customer.y) / 2;
    // With two workers there is room beside the arrow. With three, the label sits on it.
    const aside = count > 2 ? 0 : (index === 0 ? -1 : 1) * Math.min(52, width * 0.16);
    return {
      box,
      shelf: strip(box, 36, 30, 4),
      button: strip(box, 90, 44, box.width / 2 - 36),
      isCompact: true,
      link: { from, to, label: { x: (from.x + to.x) / 2 + aside, y: from.y + 6 } },
      wire: `M${start.x},${start.y}C${start.x},${middle} ${across(customer)},${middle} ${across(customer)},${customer.y}`,
    };
  });
  return { redis: { box: source, shelf: strip(source, 31, 30) }, workers, customer };
}
