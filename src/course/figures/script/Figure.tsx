import type { ReactNode } from 'react';
import type { FigureComponent, FigureProps } from '#ui/figure/index.ts';
import { LazyFigure } from '#ui/figure/LazyFigure.tsx';
import { WALKTHROUGH_NAMES, type WalkthroughName } from './walkthroughs/index.ts';

interface ScriptFigureProps extends FigureProps {
  readonly walkthrough: WalkthroughName;
}

/** Loads the Lua interpreter and one walkthrough. */
export const loadScriptFigure = async (walkthrough: WalkthroughName): Promise<FigureComponent> =>
  (await import('./script-figure.tsx')).scriptFigure(walkthrough);

/** The server renders synchronously, so it loads every figure up front. */
const preloaded = import.meta.env.SSR
  ? new Map(await Promise.all(WALKTHROUGH_NAMES.map(async (name) => [name, await loadScriptFigure(name)] as const)))
  : undefined;

/** A guided tour of a BullMQ script, with a debugger. */
export default function ScriptFigure({ walkthrough, ...props }: ScriptFigureProps): ReactNode {
  return <LazyFigure preloaded={preloaded?.get(walkthrough)} load={() => loadScriptFigure(walkthrough)} {...props} />;
}
