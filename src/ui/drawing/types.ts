/** In px from the stage's top left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A rectangle by its top left corner, in px. */
export interface Rect extends Point {
  readonly width: number;
  readonly height: number;
}

/** The part of a d3 continuous scale that the kit uses. */
export interface Scale {
  (value: number): number;
  invert(px: number): number;
}

/** Where a line lies: `y` for a horizontal one, or `x` for a vertical one. */
export type Side = { readonly x: number; readonly y?: never } | { readonly y: number; readonly x?: never };
