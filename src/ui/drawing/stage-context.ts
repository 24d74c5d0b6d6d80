import { createContext, use } from 'react';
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
  /** Whether something that mounts now should animate in. The first render never does. */
  readonly canEnter: () => boolean;
  /** Where each item with an id is now, so that it can carry on from there when it remounts in another list. */
  readonly positions: Map<string, () => Point>;
}

export const StageContext = createContext<StageState | undefined>(undefined);

/** @throws outside a `Stage` */
export function useStage(): StageState {
  const stage = use(StageContext);
  if (!stage) throw new Error('Drawing primitives must be rendered inside a Stage.');
  return stage;
}

/** A horizontal length as CSS that scales with the stage. */
export function relativeX(px: number, { width }: StageSize): string {
  return `${Number(((100 * px) / width).toFixed(3))}cqw`;
}
