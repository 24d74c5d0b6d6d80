import { CUSTOMER_SIZE, drop, hop, JOB_SIZE, over, WORKER_SIZE, type Route } from '#ui/drawing/cast/index.ts';
import type { Point, Rect, StageSize } from '#ui/drawing/index.ts';
import type { Race } from './race.ts';

export const HEIGHT = { wide: 424, narrow: 380 };

const WIDE = { scale: 1.25, jobScale: 1.1, trayWidth: 196, trayHeight: 120, button: 32, margin: 12, line: 26 };
const NARROW = { scale: 0.86, jobScale: 0.8, trayWidth: 136, trayHeight: 90, button: 44, margin: 5, line: 21 };
const NAMEPLATE = 37;
const COMMAND_WIDTH = 152;
const BUTTON_WIDTH = 62;
/** How much smaller the cast is when there are three workers, and the jobs when there are two. */
const CROWDED = 0.72;

type Stance = Point & { readonly scale: number };

/** Where a worker and its belongings are. */
export interface Station {
  readonly worker: Stance;
  readonly button: Rect;
  readonly jobAt: (index: number) => Stance;
  /** The arrow from Redis, and the top centre of its label if there is room for one. */
  readonly trail: readonly Point[];
  readonly trailLabel: Point | undefined;
  /** The centres of its ZREM reply and of the customer's nth charge. */
  readonly reply: Point;
  readonly chargeAt: (nth: number) => Point;
  /** The arrow to the customer, if they are neighbours. */
  readonly wire: Readonly<Record<'from' | 'to', Point>> | undefined;
}

export interface Layout {
  readonly floor: number;
  readonly tray: Rect;
  readonly redis: Stance;
  readonly storedAt: (index: number) => Stance;
  readonly customer: Stance;
  readonly verdict: Point & { readonly anchor: 'middle' | 'end' };
  readonly stations: readonly Station[];
  readonly routes: Readonly<Record<'job' | 'charge', Route>>;
}

/** Puts Redis above the workers. The customer stands between two workers, or at the end of a row of three. */
export function layOut({ width, height, isNarrow }: StageSize, { workers, jobs }: Race): Layout {
  const { trayWidth, trayHeight, button, margin, line, ...full } = isNarrow ? NARROW : WIDE;
  const isPair = workers.length === 2;
  const scale = full.scale * (isPair ? 1 : CROWDED);
  const jobScale = full.jobScale * (isPair && jobs === 1 ? 1 : CROWDED);
  const floor = height - margin - button - NAMEPLATE;
  const head = floor - WORKER_SIZE.height * scale;
  const waist = (head + floor) / 2;
  const aboveJobs = head - JOB_SIZE.height * jobScale - line;
  const columns = (isPair ? [0.135, 0.865, 0.5] : [0.125, 0.375, 0.625, 0.875]).map((share) => share * width);
  const customer = { x: columns.at(-1)!, y: floor, scale };
  const aboveCustomer = floor - CUSTOMER_SIZE.height * scale;
  const middle = isPair ? width / 2 : columns[1]!;
  const tray = {
    x: middle - trayWidth / 2,
    y: margin + (isPair || !isNarrow ? 3 : 2 * line),
    width: trayWidth,
    height: trayHeight,
  };
  const trayBottom = tray.y + trayHeight;
  const shelf = trayBottom - margin;
  const row = (x: number, y: number, gap: number) => (index: number) => ({
    x: x + (index - (jobs - 1) / 2) * (JOB_SIZE.width * jobScale + gap),
    y,
    scale: jobScale,
  });
  const routes = { job: isPair ? over(shelf) : drop, charge: hop(isPair ? 0 : line) };

  const stations = columns.slice(0, -1).map((x): Station => {
    const side = Math.sign(x - middle);
    const common = {
      worker: { x, y: floor, scale },
      button: { x: x - BUTTON_WIDTH / 2, y: floor + NAMEPLATE, width: BUTTON_WIDTH, height: button },
      jobAt: row(x, head, 1),
    };
    if (!isPair) {
      return {
        ...common,
        trail: drop({ x: middle + (side * trayWidth) / 3, y: trayBottom }, { x, y: aboveJobs }),
        trailLabel: undefined,
        reply: { x, y: aboveJobs - 1.4 * line },
        chargeAt: (nth) => ({ x: customer.x, y: aboveCustomer - (nth + 0.6) * 1.5 * line }),
        wire: undefined,
      };
    }
    const exit = { x: middle + (side * trayWidth) / 2, y: shelf - line };
    const from = { x: x - (side * WORKER_SIZE.width * scale) / 2, y: waist + line * 0.75 };
    const to = { x: middle + side * ((CUSTOMER_SIZE.width * scale) / 2 + 3), y: from.y };
    return {
      ...common,
      trail: routes.job(exit, { x, y: aboveJobs }),
      trailLabel: { x: isNarrow ? x : exit.x + (side * COMMAND_WIDTH) / 2, y: exit.y - NAMEPLATE - 5 },
      reply: { x: x - side * (2 * line + 2 * margin), y: aboveJobs - line },
      chargeAt: () => ({ x: (from.x + to.x) / 2, y: from.y - line }),
      wire: { from, to },
    };
  });
  return {
    floor,
    tray,
    redis: { x: tray.x + trayWidth * 0.22, y: shelf, scale: full.jobScale * 0.9 },
    storedAt: row(tray.x + trayWidth * 0.69, shelf, 6),
    customer,
    verdict: isPair
      ? { x: middle, y: aboveCustomer - 2 * line - margin, anchor: 'middle' }
      : { x: width - margin, y: margin, anchor: 'end' },
    stations,
    routes,
  };
}
