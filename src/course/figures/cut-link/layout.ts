import { anchor, grid, type Point, type Rect, type StageSize } from '#ui/drawing/index.ts';
import type { Server } from './outcome.ts';
import type { Link } from './simulation.ts';

export const HEIGHT = { wide: 350, narrow: 380 };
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

export interface Layout extends Readonly<Record<Link | Server, Box>> {
  readonly customer: Rect;
  readonly routes: Readonly<Record<Link | 'customer', Route>>;
  /** From the replica's copy of `charge`, through the worker, to the customer. */
  readonly trail: readonly Route[];
}

/** A box whose cards fill what its heading leaves free. */
function box(rect: Rect, { top = PADDING, left = PADDING, rows = 1 }): Box {
  const area = {
    x: rect.x + left,
    y: rect.y + top,
    width: rect.width - left - PADDING,
    height: rect.height - top - PADDING,
  };
  return { rect, card: grid(area, { rows, gap: 5 }) };
}

const across = (from: Rect, to: Rect): Route => ({ from: anchor(from, 'right', 1), to: anchor(to, 'left', 2) });
const down = (from: Rect, to: Rect, x?: number): Route => ({
  from: { ...anchor(from, 'bottom', 1), ...(x !== undefined && { x }) },
  to: { ...anchor(to, 'top', 2), ...(x !== undefined && { x }) },
  curve: 'vertical',
});

function narrowLayout(width: number, live: Server): Layout {
  const server = { y: 88, width: (width - 62) / 2, height: 132 };
  const servers = {
    primary: box({ x: 0, ...server }, { top: 46, rows: 2 }),
    replica: box({ x: width - server.width, ...server }, { top: 46, rows: 2 }),
  };
  const producer = box({ x: 0, y: 0, width, height: 42 }, { left: width - server.width + PADDING });
  const worker = box({ x: 0, y: 266, width: 96, height: 114 }, { top: 80 });
  const customer = { x: 116, y: 266, width: width - 116, height: 114 };
  const x = live === 'primary' ? 48 : undefined;
  const routes = {
    producer: down(producer.rect, servers[live].rect, x ?? anchor(servers.replica.rect, 'top').x),
    worker: down(servers[live].rect, worker.rect, x),
    replica: across(servers.primary.rect, servers.replica.rect),
    customer: across(worker.rect, customer),
  };
  const bend = { x: width / 2, y: server.y + server.height + 4 };
  const trail = [
    { from: anchor(servers.replica.card(0), 'left'), to: bend },
    { from: bend, to: { x: worker.rect.width - 12, y: worker.rect.y - 2 } },
    routes.customer,
  ];
  return { ...servers, producer, worker, customer, routes, trail };
}

function wideLayout(width: number, live: Server): Layout {
  const top = { y: 0, height: 148 };
  const bottom = { ...top, y: HEIGHT.wide - top.height };
  const server = { x: width * 0.33, width: width * 0.23 };
  const servers = {
    primary: box({ ...server, ...top }, { top: 51, rows: 2 }),
    replica: box({ ...server, ...bottom }, { top: 51, rows: 2 }),
  };
  const producer = box({ x: 0, y: 34, width: width * 0.21, height: 80 }, { top: 36 });
  const worker = box({ ...server, ...top, x: width * 0.725 }, { top: 100 });
  const customer = { ...bottom, x: width * 0.68, width: width * 0.32 };
  const routes = {
    producer: across(producer.rect, servers[live].rect),
    worker: across(servers[live].rect, worker.rect),
    replica: down(servers.primary.rect, servers.replica.rect),
    customer: down(worker.rect, customer),
  };
  const trail = [{ ...routes.worker, from: anchor(servers.replica.card(0), 'right') }, routes.customer];
  return { ...servers, producer, worker, customer, routes, trail };
}

/** Jobs flow from left to right, or downwards on a phone. The clients' links lead to the live server. */
export const layoutOf = (stage: StageSize, live: Server): Layout =>
  (stage.isNarrow ? narrowLayout : wideLayout)(stage.width, live);
