import type { ReactNode } from 'react';
import { LazyFigure } from '#ui/figure/LazyFigure.tsx';
import { FIGURE_NAMES, loadFigure } from './every-figure.ts';

/** The server renders synchronously, so it loads every figure up front. */
const preloaded = import.meta.env.SSR
  ? new Map(await Promise.all(FIGURE_NAMES.map(async (name) => [name, await loadFigure(name)] as const)))
  : undefined;

interface AnyFigureProps {
  /** One of {@link FIGURE_NAMES}. */
  readonly name: string;
}

/** Renders a figure by name, for the embed pages. */
export function AnyFigure({ name }: AnyFigureProps): ReactNode {
  return <LazyFigure preloaded={preloaded?.get(name)} load={() => loadFigure(name)} />;
}
