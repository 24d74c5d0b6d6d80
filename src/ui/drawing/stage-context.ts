import { createContext, use, type CSSProperties } from 'react';
import type { Landings } from './landings.ts';
import type { Point } from './types.ts';

export interface StageSize {
  /** In px. */
  readonly width: number;
  readonly height: number;
  /** True below 520 px, where a drawing switches to its phone layout. */
  readonly isNarrow: boolean;
}

export interface StageState extends StageSize {
  /** False in the server's HTML, which assumes a width and stretches to fit. */
  readonly isMeasured: boolean;
  /** Whether changes apply without animation. */
  readonly isStill: boolean;
  /** Whether the change being rendered should animate. The first render and a resize never do. */
  readonly canAnimate: () => boolean;
  readonly landings: Landings;
}

export const StageContext = createContext<StageState | undefined>(undefined);

/** Shares a stage's moves with the card around it. */
export const LandingsContext = createContext<Landings | undefined>(undefined);

/** Holds a figure still for a drag. @returns a function to call when the drag ends, which undoes it if it was cancelled */
export type HoldFigure = () => (isCancelled: boolean) => void;

export const HoldContext = createContext<HoldFigure | undefined>(undefined);

/** @throws outside a `Stage` */
export function useStage(): StageState {
  const stage = use(StageContext);
  if (!stage) throw new Error('Drawing primitives must be rendered inside a Stage.');
  return stage;
}

/** The inline style that puts an item at a position. */
export function placement(
  { x, y, width, height }: Point & { readonly [Side in 'width' | 'height']?: number | undefined },
  stage: StageSize,
): CSSProperties {
  return {
    transform: `translate(${offsetX(x, stage)}, ${Math.round(y)}px)`,
    ...(width !== undefined && { width: relativeX(Math.max(width, 0), stage) }),
    ...(height !== undefined && { height: `${Math.max(height, 0)}px` }),
  };
}

/** A horizontal position as CSS. Once the stage is measured it is in whole pixels, because a fraction blurs text. */
export function offsetX(px: number, stage: StageSize & { readonly isMeasured?: boolean }): string {
  return stage.isMeasured ? `${Math.round(px)}px` : relativeX(px, stage);
}

/** A horizontal length as CSS that scales with the stage. */
export function relativeX(px: number, { width }: StageSize): string {
  return `${Number(((100 * px) / width).toFixed(3))}cqw`;
}
