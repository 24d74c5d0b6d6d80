/** Works through every lesson and note: its figures, challenges and questions. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Locator } from '@playwright/test';
import { solutions } from '#course/figures/script/contract.ts';
import type { WalkthroughName } from '#course/figures/script/walkthroughs/index.ts';
import type { Gesture } from '#course/figures/testing/contract.ts';
import { LESSONS } from '#site/course-map.ts';
import { figuresOn, type PlacedFigure } from '#tests/released/figures.ts';
import { FIGURES, openFigure, seekTo, shareItem, showFigure } from '../../e2e/figures.ts';
import { wake } from '../../e2e/fixtures.ts';
import { answerRightly, answerWrongly, posedIn, readToTheEnd } from '../../e2e/reading.ts';
import { log } from '../cli.mjs';
import type { Recorder } from './recorder.ts';

/** Figures that stand for a drag, a process and a script, with their pages. */
const EMBEDDED = {
  ladder: '/r4-03/',
  'zpopmin-head': '/r4-03/zpopmin/',
  'retry-ladder': '/r4-04/',
  script: '/r4-03/zpopmin/',
};

const pressMain: Gesture = (figure) => figure.locator('[data-main]').click();

async function perform(figure: Locator, gestures: readonly Gesture[]): Promise<void> {
  for (const gesture of gestures) {
    const step = await figure.getAttribute('data-step');
    await gesture(figure);
    await expect(figure).not.toHaveAttribute('data-step', step!);
    await seekTo(figure);
  }
}

/** Records a figure after its first gesture, after its last, and with each challenge solved. */
async function recordFigure(
  recorder: Recorder,
  path: string,
  { figure: name, id, walkthrough }: PlacedFigure,
): Promise<void> {
  const part = `figure#${id}`;
  const figure = recorder.page.locator(part);
  const addLink = async (): Promise<void> =>
    recorder.addLink(await recorder.copyLink(await shareItem(figure, 'Copy link')), part);
  await wake(figure);
  // A simple card has no Share menu.
  if ((await figure.getAttribute('data-simple')) !== null) return;
  // A contract is written for one use of its figure. Other uses may open differently or have fewer controls.
  const contract = FIGURES.find((each) => each.folder === name && each.page === path && each.id === id);
  const [first = pressMain, ...rest] = contract?.gestures ?? [];
  for (const gestures of [[first], rest]) {
    await perform(figure, gestures);
    await addLink();
  }
  if (name === 'workshop') {
    await recorder.addSession('workshop', part);
    await wake(figure);
  }
  const goals =
    name === 'script' ? { script: solutions[(walkthrough ?? 'moveToActive') as WalkthroughName] } : contract?.goals;
  for (const solution of Object.values(goals ?? {})) {
    await showFigure(recorder.page, id, solution);
    await expect(figure.locator('[data-reached]').first()).toBeAttached();
    await seekTo(figure);
    await addLink();
  }
}

export async function recordLessons(recorder: Recorder, dist: string): Promise<void> {
  const { page } = recorder;
  let hasMissed = false;
  for (const file of globSync('**/index.html', { cwd: dist, exclude: ['embed/**'] }).toSorted()) {
    const path = `/${file.replaceAll('\\', '/').replace('index.html', '')}`;
    const isLesson = LESSONS.some(({ url }) => url === path);
    if (!isLesson && !readFileSync(join(dist, file), 'utf8').includes('<figure data-figure')) continue;
    log(path);
    await page.goto(path);
    for (const placed of figuresOn(path)) await recordFigure(recorder, path, placed);
    if (!isLesson) continue;
    for (const question of await page.locator('[data-predict]').all()) {
      // One question is left wrong, so that the review has a missed question to store.
      const shouldMiss: boolean = !hasMissed && (await posedIn(question)).asked.kind === 'pick';
      await (shouldMiss ? answerWrongly : answerRightly)(question);
      hasMissed ||= shouldMiss;
    }
    await readToTheEnd(page);
  }
}

/** Records the embed of a few figures. */
export async function recordEmbeds(recorder: Recorder): Promise<void> {
  const { page } = recorder;
  for (const [name, path] of Object.entries(EMBEDDED)) {
    const { gestures } = FIGURES.find((each) => each.id === name && each.page === path)!;
    const figure = await openFigure(page, name, path);
    await perform(figure, gestures);
    await recorder.addLink(await recorder.copyLink(await shareItem(figure, 'Copy embed')), `figure#${name}`);
  }
}
