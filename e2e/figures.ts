import type { Locator, Page } from '@playwright/test';
import { figureId } from '#course/figures/shared/catalogue/figure-id.ts';
import type { Gesture } from '#course/figures/testing/contract.ts';
import { figureUses, type FigureUse } from '#course/figures/testing/registration.ts';
import { urlOf } from '#site/build/course-files.ts';
import { wake } from './fixtures.ts';
import { findLayoutFaults } from './layout-faults.ts';

/** A figure, the page it is on, and the gestures from its contract. */
interface FigureCase {
  readonly id: string;
  readonly folder: string;
  readonly page: string;
  readonly gestures: readonly Gesture[];
  /** The link text that reaches each goal, keyed by the goal's name. */
  readonly goals: Readonly<Record<string, string>>;
  /** Lists of actions, written as in a link, that crowd the drawing or push it to its edges. */
  readonly crowded: readonly string[];
}

/** One use of each figure or script walkthrough: a full card with the default id and, if possible, the default initial state. */
const uses = new Map<string, FigureUse>();
for (const use of figureUses()) {
  const { id, walkthrough = '', opening, simple } = use.props;
  const key = `${use.figure} ${walkthrough}`;
  if (id === undefined && !simple && (opening === undefined || !uses.has(key))) uses.set(key, use);
}

export const FIGURES: readonly FigureCase[] = await Promise.all(
  [...uses.values()].map(async ({ figure, file }) => {
    const {
      gestures,
      goals = {},
      crowded = [],
    } = (await import(`#course/figures/${figure}/contract.ts`)) as Pick<FigureCase, 'gestures'> & Partial<FigureCase>;
    return { id: figureId(figure), folder: figure, page: urlOf(file), gestures, goals, crowded };
  }),
);

/** Opens a page and waits until the figure is interactive. */
export async function openFigure(page: Page, id: string, address: string): Promise<Locator> {
  await page.goto(address);
  const figure = page.locator(`figure[id="${id}"]`);
  await wake(figure);
  return figure;
}

/** Opens a figure and stops the page's clock, so that only `page.clock.runFor` moves it. It needs `hasOwnBrowser`. */
export async function openPausedFigure(page: Page, id: string, address: string): Promise<Locator> {
  await page.clock.install();
  const figure = await openFigure(page, id, address);
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5000);
  return figure;
}

/** The middle of an element, in px from the viewport's top left corner. */
export async function centreOf(element: Locator): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

/** Puts an interactive figure into the state that some link text describes, as a `<Show>` phrase does. */
export async function showFigure(page: Page, figure: string, state: string): Promise<void> {
  await page.evaluate((detail) => document.dispatchEvent(new CustomEvent('show-figure', { detail })), {
    figure,
    state,
  });
}

/** Moves the player to a moment, or by default to the final frame. Returns the index of that final frame. */
export function seekTo(figure: Locator, moment = Infinity): Promise<number> {
  return figure.evaluate((element, index) => {
    const slider = element.querySelector<HTMLInputElement>('[data-player] input');
    if (!slider) return 0;
    // React ignores a value that is set through the element's own property.
    Reflect.set(HTMLInputElement.prototype, 'value', Math.min(index, Number(slider.max)), slider);
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    return Number(slider.max);
  }, moment);
}

/** The figure's step counter, such as `Step 2 of 5`. */
export function stepOf(figure: Locator): Locator {
  return figure.getByText(/^Step \d+ of \d+$/);
}

/** The line that runs from a figure's clock down to its axis. */
export function clockLineOf(figure: Locator): Locator {
  return figure.locator('.due-zone > i');
}

/** The current step number. */
export async function positionOf(figure: Locator): Promise<number> {
  return Number(/\d+/.exec((await stepOf(figure).textContent())!)![0]);
}

export interface FigureContent {
  /** The current line of a script. */
  readonly line: string | undefined;
  readonly lists: readonly { readonly key: string | undefined; readonly members: readonly DOMStringMap[] }[];
  readonly commandLog: string | null | undefined;
  /** The values of the drag handles. */
  readonly handles: readonly string[];
}

/** The data that a figure shows, independent of its layout. */
export async function contentOf(figure: Locator): Promise<FigureContent> {
  return figure.evaluate(readContent);
}

/** Runs in the page, so it must be self-contained. */
function readContent(element: Element): FigureContent {
  return {
    line: element.querySelector<HTMLElement>('[data-current]')?.dataset.line,
    lists: [...element.querySelectorAll<HTMLElement>('ol[data-key]')].map((list) => ({
      key: list.dataset.key,
      members: [...list.querySelectorAll<HTMLElement>('li[data-member]')].map(({ dataset }) => ({ ...dataset })),
    })),
    commandLog: element.querySelector('[data-wire] .command-log')?.textContent,
    handles: [...element.querySelectorAll<HTMLInputElement>('[data-stage] [type=range]:not([inert] *)')].map(
      ({ value }) => value,
    ),
  };
}

/** Positions on the page that no action may change. */
export interface FigureGeometry {
  readonly height: number;
  readonly bottom: number;
  readonly stageTop: number;
  readonly actionBottom: number;
  readonly historyTop: number;
}

/** Waits until the drawing fits its container, then measures the figure. Runs in the page. */
async function readGeometry(element: Element): Promise<FigureGeometry> {
  const isResizing = (): boolean =>
    [...element.querySelectorAll<HTMLElement>('.drawing-layout')].some(
      ({ clientWidth, dataset }) =>
        clientWidth > 0 && (dataset.assumed || Math.abs(clientWidth - Number(dataset.width)) > 1),
    );
  do await new Promise(requestAnimationFrame);
  while (isResizing());
  scrollTo({ top: 0, behavior: 'instant' });
  const box = (selector: string): DOMRect => element.querySelector(selector)!.getBoundingClientRect();
  return {
    height: element.clientHeight,
    bottom: Math.round(element.getBoundingClientRect().bottom),
    stageTop: Math.round(box('[data-stage]').top),
    actionBottom: Math.round(box('[data-main]').bottom),
    historyTop: Math.round(box('.card-history').top),
  };
}

export interface FigureSnapshot {
  readonly step: string;
  readonly geometry: FigureGeometry;
  readonly content: FigureContent;
  readonly layoutFaults: readonly string[];
}

/** Given the previous snapshot, it first waits for the figure to leave that step. */
export type TakeSnapshot = (previous?: FigureSnapshot) => Promise<FigureSnapshot>;

/**
 * Returns a function that reads everything about a figure in one round trip to the browser, which is much cheaper than
 * a locator call for each part. It works until the page navigates.
 */
export async function snapshotsOf(page: Page, id: string): Promise<TakeSnapshot> {
  const readers = await page.evaluateHandle<[typeof readGeometry, typeof readContent, typeof findLayoutFaults]>(
    `[${readGeometry}, ${readContent}, ${findLayoutFaults}]`,
  );
  return (previous) =>
    readers.evaluate(
      async ([geometry, content, layoutFaults], { selector, previousStep }) => {
        const figure = (): HTMLElement => document.querySelector(selector)!;
        const deadline = performance.now() + 10_000;
        while (figure().dataset.step === previousStep) {
          if (performance.now() > deadline) throw new Error(`${selector} is still at step ${previousStep}`);
          await new Promise(requestAnimationFrame);
        }
        return {
          geometry: await geometry(figure()),
          step: figure().dataset.step!,
          content: content(figure()),
          layoutFaults: layoutFaults(figure()),
        };
      },
      { selector: `figure[id="${id}"]`, previousStep: previous?.step },
    );
}

/** The members of a list, in document order. */
export async function membersOf(
  figure: Locator,
  key: string,
): Promise<{ member: string; score: string; due: boolean }[]> {
  return figure.locator(`ol[data-key="${key}"] > li[data-member]`).evaluateAll((items) =>
    items.map((item) => {
      const { member = '', score = '', due } = (item as HTMLElement).dataset;
      return { member, score, due: due !== undefined };
    }),
  );
}

/** Opens the Share menu if it is closed, and returns one of its items. */
export async function shareItem(figure: Locator, name: string): Promise<Locator> {
  const item = figure.getByRole('button', { name }).or(figure.getByRole('link', { name }));
  if (!(await item.isVisible())) await figure.getByRole('button', { name: 'Share' }).click();
  return item;
}
