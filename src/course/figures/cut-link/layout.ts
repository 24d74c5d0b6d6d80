import { anchor, grid, type Point, type Rect, type StageSize } from '#ui/drawing/index.ts';
import type { Server } from './outcome.ts';
import type { Link } from './simulation.ts';

export const HEIGHT = { wide: 364, narrow: 380 };
const PADDING = 8;

export interface Box {
  readonly rect: Rect;
  readonly card: (index: number) => Rect;
}

export interface Route {
  readonly from: Point;
  readonly to: Point;
  readonly curve?: 'vertical';
}

export interface Layout extends Readonly<Record<Link | Server | 'customer', Box>> {
  readonly routes: Readonly<Record<Link | 'customer', Route>>;
}

/** A box whose cards fill what its heading leaves free. */
function box(rect: Rect, { top = PADDING, left = PADDING, columns = 1, rows = 1 }): Box {
  const area = {
    x: rect.x + left,
    y: rect.y + top,
    width: rect.width - left - PADDING,
    height: rect.height - top - PADDING,
  };
  return { rect, card: grid(area, { columns, rows, gap: 5 }) };
}

const across = (from: Box, to: Box): Route => ({
  from: anchor(from.rect, 'right', 1),
  to: anchor(to.rect, 'left', 2),
});
const down = (from: Box, to: Box, x?: number): Route => ({
  from: { ...anchor(from.rect, 'bottom', 1), ...(x !== undefined && { x }) },
  to: { ...anchor(to.rect, 'top', 2), ...(x !== undefined && { x }) },
  curve: 'vertical',
});

function narrowLayout(width: number, live: Server): Layout {
  const server = { y: 108, width: (width - 68) / 2, height: 134 };
  const servers = {
    primary: box({ x: 0, ...server }, { top: 47, rows: 2 }),
    replica: box({ x: width - server.width, ...server }, { top: 47, rows: 2 }),
  };
  const producer = box({ x: 0, y: 0, width, height: 54 }, { left: 108, columns: 2 });
  const worker = box({ x: 0, y: 296, width: 90, height: 84 }, { top: 32 });
  const customer = box({ x: 108, y: 296, width: width - 108, height: 84 }, { top: 32, columns: 3 });
  const x = live === 'primary' ? 45 : undefined;
  const routes = {
    producer: down(producer, servers[live], x ?? anchor(servers.replica.rect, 'top').x),
    worker: down(servers[live], worker, x),
    replica: across(servers.primary, servers.replica),
    customer: across(worker, customer),
  };
  return { ...servers, producer, worker, customer, routes };
}

function wideLayout(width: number, live: Server): Layout {
  const [top, bottom] = [
    { y: 0, height: 150 },
    { y: 214, height: 150 },
  ];
  const server = { x: width * 0.33, width: width * 0.24 };
  const right = { x: width * 0.7, width: width * 0.3 };
  const servers = {
    primary: box({ ...server, ...top }, { top: 50, rows: 2 }),
    replica: box({ ...server, ...bottom }, { top: 50, rows: 2 }),
  };
  const producer = box({ x: 0, width: width * 0.2, ...top }, { top: 50, rows: 2 });
  const worker = box({ ...right, ...top }, { top: 50, columns: 2, rows: 2 });
  const customer = box({ ...right, ...bottom }, { top: 50, columns: 2, rows: 2 });
  const routes = {
    producer: across(producer, servers[live]),
    worker: across(servers[live], worker),
    replica: down(servers.primary, servers.replica),
    customer: down(worker, customer),
  };
  return { ...servers, producer, worker, customer, routes };
}

/** Jobs flow from left to right, or downwards on a phone. The clients' links lead to the live server. */
export const layoutOf = ({ width, isNarrow }: StageSize, live: Server): Layout =>
  (isNarrow ? narrowLayout : wideLayout)(width, live);
