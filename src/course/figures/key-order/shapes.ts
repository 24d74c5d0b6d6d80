import type { Point, Rect } from '#ui/drawing/index.ts';

/** The outline of a tab for each Redis type, drawn from left to right over `TAB.width`. */
const SORTED_SET = 'l18,20l18,-20';
const LIST = 'v16h36v-16';
const HASH = 'a18,18 0 0 0 36,0';
const STRING = 'v16h11v-16h14v16h11v-16';
const STREAM = 'v20l36,-20';

export const TAB = { width: 36, depth: 20 } as const;

const TABS: Readonly<Record<string, string>> = {
  delayed: SORTED_SET,
  prioritized: SORTED_SET,
  marker: SORTED_SET,
  wait: LIST,
  paused: LIST,
  meta: HASH,
  alert: HASH,
  pc: STRING,
  events: STREAM,
};

/** An edge centred on a point, with the socket that a key fits. */
export function socket(name: string, { x, y }: Point, width: number): string {
  return `M${x - width / 2},${y}H${x - TAB.width / 2}${TABS[name]}H${x + width / 2}`;
}

/** A key, with a tab underneath whose shape depends on its type. */
export function piece(name: string, { x, y, width, height }: Rect): string {
  return `${socket(name, { x: x + width / 2, y: y + height }, width)}V${y + 8}q0,-8 -8,-8H${x + 8}q-8,0 -8,8z`;
}
