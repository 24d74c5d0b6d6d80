import type { Rect } from '#ui/drawing/index.ts';

/** The outline of a tab for each Redis type, drawn downwards over `TAB.height`. */
const SORTED_SET = 'l20,14l-20,14';
const LIST = 'h15v28h-15';
const HASH = 'h2a14,14 0 0 1 0,28h-2';
const STRING = 'h15v8h-15v12h15v8h-15';
const STREAM = 'h20l-20,28';

export const TAB = { width: 20, height: 28 } as const;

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

/** Continues a path down an edge to the tab of a key, or to the socket that it fits, centred on `y`. */
export function edgeTo(name: string, y: number): string {
  return `V${y - TAB.height / 2}${TABS[name]}`;
}

/** A key, with a tab on its right whose shape depends on its type. */
export function piece(name: string, { x, y, width, height }: Rect): string {
  return `M${x},${y}h${width}${edgeTo(name, y + height / 2)}V${y + height}H${x}z`;
}
