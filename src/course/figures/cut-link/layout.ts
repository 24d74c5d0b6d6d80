import { drop, JOB_SIZE, over, WORKER_SIZE } from '#ui/drawing/cast/index.ts';
import { anchor, type Point, type Rect, type StageSize } from '#ui/drawing/index.ts';
import type { Server } from './outcome.ts';
import type { Link } from './simulation.ts';

export const HEIGHT = { wide: 424, narrow: 380 };

const WIDE = {
  margin: 9,
  desk: 81,
  trayTop: 103,
  trayHeight: 108,
  floor: 399,
  scale: 1,
  jobScale: 0.9,
  smallScale: 0.82,
};
const NARROW = {
  margin: 4,
  desk: 65,
  trayTop: 84,
  trayHeight: 117,
  floor: 358,
  scale: 0.74,
  jobScale: 0.68,
  smallScale: 0.54,
};
export const BUTTON = 44;
export const LINE_HEIGHT = 18;

type Stance = Point & { readonly scale: number };

interface ServerLayout {
  readonly tray: Rect;
  readonly drum: Stance;
  readonly nameplate: Point;
  /** Where the worker's cable leaves the tray. It is not under a job, which would seem to send the other. */
  readonly port: number;
  readonly slot: (id: string) => Stance;
}

export interface Layout extends Readonly<Record<Server, ServerLayout>> {
  readonly producer: Stance;
  readonly worker: Stance;
  readonly customer: Stance;
  /** The job that the producer has yet to add, and the one that the worker has taken. */
  readonly outbox: Stance;
  readonly taken: Stance;
  /** Each cable, and the point at which it is cut. */
  readonly cables: Readonly<Record<Link, { readonly points: readonly Point[]; readonly cutAt: Point }>>;
}

/** Puts the two servers side by side, between the producer and the worker, whose cables lead to the live one. */
export function layOut({ width, isNarrow }: StageSize, live: Server, hasJob: boolean): Layout {
  const { margin, desk, trayTop, trayHeight, floor, scale, jobScale, smallScale } = isNarrow ? NARROW : WIDE;
  const trayWidth = (width - Math.max(width * (isNarrow ? 0.18 : 0.13), BUTTON)) / 2 - margin;
  const shelf = trayTop + trayHeight - margin;
  function serverAt(x: number): ServerLayout {
    const across = (share: number): number => x + share * trayWidth;
    const drum = {
      x: across(isNarrow ? 0.17 : 0.2),
      y: trayTop + margin + WORKER_SIZE.height * smallScale,
      scale: smallScale,
    };
    return {
      tray: { x, y: trayTop, width: trayWidth, height: trayHeight },
      drum,
      nameplate: isNarrow ? { x: across(0.65), y: trayTop + margin } : drum,
      port: isNarrow ? across(0.49) : drum.x,
      slot: (id) => ({
        x: across((isNarrow ? [0.25, 0.73] : [0.53, 0.83])[id === 'email' ? 0 : 1]!),
        y: shelf,
        scale: jobScale,
      }),
    };
  }
  const servers = { primary: serverAt(margin), replica: serverAt(width - margin - trayWidth) };
  const { tray } = servers[live];
  const middle = width / 2;
  const worker = { x: servers.primary.port, y: floor, scale };
  const head = floor - WORKER_SIZE.height * scale;
  const reach = WORKER_SIZE.width * smallScale;
  const plug = { x: middle + (live === 'primary' ? -reach : reach) / 2, y: desk - 5 };
  const inlet = { ...anchor(tray, 'top', 2), x: servers[live].slot('email').x };
  const outlet = { ...anchor(tray, 'bottom'), x: servers[live].port };
  const socket = { x: worker.x, y: head - 3 - (hasJob ? JOB_SIZE.height * jobScale + LINE_HEIGHT : 0) };
  return {
    ...servers,
    producer: { x: middle, y: desk, scale: smallScale },
    worker,
    customer: { x: width - 56 * scale - margin, y: floor, scale: isNarrow ? scale * 1.1 : scale },
    outbox: { x: middle + reach, y: plug.y, scale: smallScale },
    taken: { x: worker.x, y: head, scale: jobScale },
    cables: {
      producer: { points: over(plug.y)(plug, inlet), cutAt: { x: (plug.x + inlet.x) / 2, y: plug.y } },
      worker: { points: drop(outlet, socket), cutAt: { x: (outlet.x + socket.x) / 2, y: (outlet.y + socket.y) / 2 } },
      replica: {
        points: [anchor(servers.primary.tray, 'right'), anchor(servers.replica.tray, 'left', 1)],
        cutAt: { ...anchor(tray, 'centre'), x: middle },
      },
    },
  };
}
