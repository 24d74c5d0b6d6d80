/** Released addresses, saved sessions and drafts on the built site. tests/released opens all their data under Node. */
import type { Locator, Page } from '@playwright/test';
import type { Program } from '#workbench/drafts/store.ts';
import { parseItem } from '#progress/move-table.ts';
import { MOVES } from '#progress/moves.ts';
import { redirectFor } from '#progress/redirect.ts';
import { exerciseOn } from '#site/build/course-files.ts';
import { COURSE } from '#site/course-map.ts';
import { listAddresses, readList, readRoutes, storedUnder, type Entries } from '#tests/released/releases.ts';
import { positionOf } from './figures.ts';
import { expect, test, wake } from './fixtures.ts';

const MOVED = MOVES.filter(({ kind }) => kind !== 'question' && kind !== 'challenge').map(({ from }) => from);

test('every released or moved route and anchor resolves', { tag: '@quick' }, async ({ request }) => {
  const bodies = new Map<string, string | undefined>();
  async function exists(address: string): Promise<boolean> {
    const { path, name } = parseItem(address);
    if (!bodies.has(path)) {
      const response = await request.get(path);
      bodies.set(path, response.ok() ? await response.text() : undefined);
    }
    return bodies.get(path)?.includes(name && ` id="${name}"`) ?? false;
  }

  const problems: string[] = [];
  for (const address of new Set([...listAddresses(readRoutes()), ...MOVED])) {
    if (!(await exists(parseItem(address).path)) || !(await exists(redirectFor(address) ?? address))) {
      problems.push(`${address} is gone: add it to src/progress/moves.ts`);
    }
  }
  for (const address of MOVED.filter((from) => from.includes('#'))) {
    if (await exists(address)) problems.push(`${address} exists, but src/progress/moves.ts redirects away from it`);
  }
  expect(problems).toEqual([]);
});

for (const [link, step] of [
  ['/r4-02/?retry-ladder=1.fail.take#retry-ladder', 2],
  ['/r4-02/backoff-is-arithmetic/?script=1.to-61#script', 61],
  ['/r4-01/zrangebyscore-promotion/?half-way=1.job-4.to-20#half-way', 21],
] as const) {
  test(`${link} opens its figure on the new page`, async ({ page }) => {
    await page.goto(link);
    await expect(page).toHaveURL(redirectFor(link)!);
    const figure = page.locator(`figure${new URL(page.url()).hash}`);
    await wake(figure);
    await expect.poll(() => positionOf(figure)).toBe(step);
  });
}

test('scrolls to a renamed heading without trapping the Back button', async ({ page }) => {
  await page.goto('/glossary/');
  await page.goto('/r4-03/zpopmin/#why-lower-numbers-win');
  await expect(page.locator(':target')).toBeInViewport();
  await page.goBack();
  await expect(page).toHaveURL('/glossary/');
});

/** One example of each kind is opened here, so that a new release adds no browser tests unless it stores something new. */
const kinds = new Set<string>();
const isNewKind = (kind: string): boolean => kinds.size < kinds.add(kind).size;

for (const { release: name, path, key, text, part, steps, keys } of readList('sessions')) {
  if (!isNewKind(`session ${key} ${text.includes('queueSnapshot')}`)) continue;
  test(`restores the session that ${name} saved on ${path}`, async ({ page }) => {
    await page.goto(path);
    await page.addInitScript((item) => sessionStorage.setItem(item.key, `${location.href}\n${item.text}`), {
      key,
      text,
    });
    await page.reload();
    const restored = page.locator(part);
    await wake(restored);
    if (key.endsWith('-replaced')) await page.getByRole('button', { name: /^Restore/ }).click();
    if (part.startsWith('figure')) await expect.poll(() => positionOf(restored)).toBe(steps);
    else await expect(restored).toContainText(keys[0]?.split(/[:,] |=/)[1] ?? firstJobOfSnapshot(text));
  });
}

for (const { release: name, path, commands, ...saved } of readList('blocks')) {
  test(`restores the block of commands that ${name} saved`, async ({ page }) => {
    await page.goto(path);
    await page.addInitScript(({ key, text }) => sessionStorage.setItem(key, `${location.href}\n${text}`), saved);
    await page.reload();
    const block = page.getByRole('group', { name: 'Redis commands' }).first();
    await wake(block);
    for (const text of commands) {
      await expect(block.getByRole('textbox')).toHaveValue(text);
      await block.getByRole('button', { name: 'Restore text' }).click();
    }
  });
}

test('edits stay with their own block of commands when another is added above it', async ({ page }) => {
  await page.goto('/r4-03/');
  await page.addInitScript(() =>
    sessionStorage.setItem('commands:/r4-03/:1', `${location.href}\n{"text":"HGET priorities mine","replaced":[]}`),
  );
  await page.reload();
  const block = page.getByRole('group', { name: 'Redis commands' }).filter({ hasText: 'HSET priorities' });
  await wake(block);
  await expect(block.getByRole('textbox')).toHaveValue('HGET priorities mine');
});

for (const { release: name, ...sizing } of readList('sizing')) {
  test(`restores the calculator's fields that ${name} saved`, async ({ page }) => {
    await page.goto('/production/capacity/');
    await page.evaluate((text) => sessionStorage.setItem('sizing', `${location.href}\n${text}`), sizing.text);
    await page.reload();
    await page.locator('[data-sizing]').scrollIntoViewIfNeeded();
    for (const [label, text] of Object.entries(sizing.fields))
      await expect(page.getByRole('textbox', { name: label })).toHaveValue(text);
    await expect(page.locator('[data-at-a-time]')).toBeVisible();
  });
}

for (const sample of readList('storage')) {
  const { release: name, localStorage: stored } = sample;

  if (isNewKind(`preferences ${'missed-questions' in stored}`))
    test(`restores the theme, route and missed questions that ${name} saved`, async ({ page }) => {
      await openWithStorage(page, '/review/', sample);
      await expect(page.locator('html')).toHaveAttribute('data-theme', stored['starlight-theme']!);
      const misses = stored['missed-questions']?.split(' ');
      await expect(page.locator('.review')).toContainText(
        misses
          ? `${misses.length > 1 ? `${misses.length} questions` : 'a question'} that you got wrong`
          : 'answered yet',
      );
      await page.goto('/r4/');
      const route = stored['route'] === 'core' ? 'Core path' : 'Full course';
      await expect(page.getByRole('button', { name: route, pressed: true })).toBeVisible();
    });

  if (stored['playback-speed'] && isNewKind('playback speed'))
    test(`restores the playback speed that ${name} saved`, async ({ page }) => {
      await openWithStorage(page, '/r4-01/zrangebyscore-promotion/?claim-race=1.finish', sample);
      await expect(page.getByRole('button', { name: `Speed: ${stored['playback-speed']}×` }).first()).toBeVisible();
    });

  for (const [exercise, source] of storedUnder('exercise-', sample)) {
    if (!isNewKind('exercise draft')) continue;
    test(`restores the draft of ${exercise} that ${name} saved`, ({ page }) =>
      expectExercise(page, sample, exercise, source));
  }

  for (const [id, json] of storedUnder('lab-draft:', sample)) {
    const { owner, spec } = JSON.parse(json) as Program;
    // An owner can have several drafts, in any order, but its page reopens only one of them.
    const reopened = stored[`last-draft:${owner}`];
    if (reopened && reopened !== `lab-draft:${id}`) continue;
    const fields = spec.files[0]!.source.match(/"settings"|"units"/g);
    if (!isNewKind(`draft ${owner} ${fields}`)) continue;
    if (owner === 'build') {
      test(`restores the build draft ${id} that ${name} saved`, async ({ page }) => {
        await openWithStorage(page, '/build/', sample);
        await expectSource(page.getByRole('textbox', { name: 'Code of' }), spec.files[0]!.source);
      });
      continue;
    }
    if (owner?.startsWith('exercise/')) {
      test(`restores the draft of ${owner} that ${name} saved`, ({ page }) =>
        expectExercise(page, sample, owner.slice('exercise/'.length), spec.files[0]!.source));
      continue;
    }
    if (owner?.startsWith('score/')) {
      test(`restores the formula for ${owner} that ${name} saved`, async ({ page }) => {
        const { source } = spec.files[0]!;
        await openWithStorage(page, `/score/#${owner.slice('score/'.length)}`, sample);
        await expect(formulaOf(page)).toHaveValue(owner === 'score/your-own' ? JSON.parse(source).text : source);
      });
      continue;
    }
    test(`restores the lab draft ${id} that ${name} saved`, async ({ page }) => {
      await openWithStorage(page, '/lab/', sample);
      await page.getByRole('button', { name: 'Drafts' }).click();
      await page.getByRole('combobox', { name: 'Your drafts' }).selectOption(`lab-draft:${id}`);
      for (const file of spec.files) {
        await page.getByRole('tab', { name: file.name }).click();
        await expectSource(page.getByRole('textbox', { name: `Code of ${file.name}` }), file.source);
      }
    });
  }
}

for (const { release: name, link, tab, formula, result } of readList('score')) {
  if (!isNewKind(`score link ${tab} ${result} ${link.includes('settings')}`)) continue;
  test(`opens the link to ${tab} of Write the score (${result}) that ${name} shared`, async ({ page }) => {
    await page.goto(link);
    await expect(formulaOf(page)).toHaveValue(formula);
    await expect(page.locator('[data-score-result]')).toHaveAttribute('data-score-result', result);
  });
}

for (const { release: name, ...lab } of readList('lab').slice(0, 1)) {
  test(`runs the lab link that ${name} shared`, async ({ page }) => {
    await page.goto(lab.link);
    await expect(page.getByText('This code came from a link')).toBeVisible();
    await page.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(page.locator('[data-lab-state]')).toHaveAttribute('data-lab-state', 'done', { timeout: 30_000 });
    await expect(page.locator('[data-lab-console]')).toHaveText(lab.console);
  });
}

const formulaOf = (page: Page): Locator => page.getByRole('textbox', { name: 'score' }).first();

/** A saved queue snapshot has no recorded keys, because the inspector draws it as a queue. */
function firstJobOfSnapshot(text: string): string {
  return /"jobs":\[\{[^}]*"id":"([^"]+)"/.exec(text.replaceAll('\\"', '"'))![1]!;
}

async function openWithStorage(page: Page, path: string, sample: Entries['storage']): Promise<void> {
  await page.addInitScript((items) => {
    if (window === top) Object.assign(localStorage, items);
  }, sample.localStorage);
  await page.goto(path);
}

async function expectSource(editor: Locator, source: string): Promise<void> {
  await editor.scrollIntoViewIfNeeded();
  await expect.poll(() => editor.locator('.cm-line').allTextContents()).toEqual(source.split('\n'));
}

async function expectExercise(page: Page, sample: Entries['storage'], exercise: string, source: string): Promise<void> {
  await openWithStorage(page, COURSE.find((lesson) => exerciseOn(lesson) === exercise)!.url, sample);
  const card = page.locator('[data-exercise]');
  await card.getByRole('button', { name: 'Open the exercise' }).click();
  await expectSource(card.getByRole('textbox', { name: 'Code of' }), source);
}
