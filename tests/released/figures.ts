/** Finds the scenario behind each figure on a page without loading its drawing. */
import { loadScripts } from '#engine/queue/scripts.ts';
import { scriptScenario } from '#course/figures/script/scenario.ts';
import { loadLineRuns } from '#course/figures/script/script-files.ts';
import { sourceLines } from '#course/figures/script/source-lines.ts';
import { loadWalkthrough, NOTE_NAMES, type WalkthroughName } from '#course/figures/script/walkthroughs/index.ts';
import { figureId } from '#course/figures/shared/catalogue/figure-id.ts';
import { figureNames, figureUses } from '#course/figures/testing/registration.ts';
import { toText } from '#engine/redis/index.ts';
import { chooseGoals, type AnyScenario } from '#engine/replay/index.ts';

export interface PlacedFigure {
  /** The folder in src/course/figures. */
  readonly figure: string;
  /** Its anchor and query parameter. */
  readonly id: string;
  readonly walkthrough?: string | undefined;
  readonly opening?: string;
  readonly earlierOpening?: string;
  readonly challenges?: string;
}

const USES = figureUses();

export function figuresOn(path: string): PlacedFigure[] {
  if (path.startsWith('/embed/')) {
    const [, id = '', walkthrough] = path.split('/').filter(Boolean);
    return [{ figure: figureNames().find((name) => figureId(name) === id) ?? id, id, walkthrough }];
  }
  const files = new Set([`content${path}index.mdx`, `content${path.slice(0, -1)}.mdx`]);
  const placed = USES.filter(({ file }) => files.has(file)).map(({ figure, props }) => ({
    figure,
    id: figureId(figure),
    ...props,
  }));
  const note = NOTE_NAMES.find((name) => path === `/field-notes/${name}/`);
  return note ? [...placed, { figure: 'script', id: `replay-${note}`, walkthrough: note }] : placed;
}

export async function loadScenario({ figure, walkthrough: name = 'moveToActive' }: PlacedFigure): Promise<AnyScenario> {
  if (figure !== 'script') {
    const exported: Record<string, AnyScenario> = await import(`../../src/course/figures/${figure}/scenario.ts`);
    return Object.values(exported).find(({ id }) => id === figureId(figure))!;
  }
  const walkthrough = await loadWalkthrough(name as WalkthroughName);
  const scripts = await loadScripts(...walkthrough.scripts);
  const source = toText(scripts[walkthrough.scripts[0]!]!.content);
  return scriptScenario(
    name as WalkthroughName,
    walkthrough,
    scripts,
    sourceLines(source, await loadLineRuns(walkthrough.file)),
  );
}

/** The challenges that a figure sets on its page, named as progress stores them. */
export async function listChallenges(placed: PlacedFigure): Promise<string[]> {
  const scenario = await loadScenario(placed);
  return chooseGoals(scenario, placed.challenges).map(({ name }) => `${scenario.id}/${name}`);
}
