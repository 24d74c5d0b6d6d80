import type { FigureComponent } from '#ui/figure/index.ts';
import { loadScriptFigure } from '../../script/Figure.tsx';
import { WALKTHROUGH_NAMES } from '../../script/walkthroughs/index.ts';
import { figureId } from './figure-id.ts';

/** One figure per folder, except that `script` has one per walkthrough. */
const FOLDERS = import.meta.glob<{ readonly default: FigureComponent }>([
  '../../*/Figure.tsx',
  '!../../script/Figure.tsx',
]);

const FIGURES: ReadonlyMap<string, () => Promise<FigureComponent>> = new Map([
  ...Object.entries(FOLDERS).map(
    ([path, load]) => [figureId(path.split('/').at(-2)!), async () => (await load()).default] as const,
  ),
  // The default walkthrough.
  ['script', async () => loadScriptFigure('moveToActive')],
  ...WALKTHROUGH_NAMES.map((name) => [`script/${name}`, () => loadScriptFigure(name)] as const),
]);

/** Paths under `/embed/`, such as `clock` and `script/moveToActive`. */
export const FIGURE_NAMES: readonly string[] = [...FIGURES.keys()];

/** @param name one of {@link FIGURE_NAMES} */
export async function loadFigure(name: string): Promise<FigureComponent> {
  return FIGURES.get(name)!();
}
