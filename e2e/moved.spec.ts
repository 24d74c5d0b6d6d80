/** Released addresses and saved sessions on the built site. Links are replayed in full in tools/released. */
import { parseItem } from '#reader/move-table.ts';
import { MOVES } from '#reader/moves.ts';
import { redirectFor } from '#reader/redirect.ts';
import { RELEASES } from '../tools/released/releases.ts';
import { positionOf } from './figures.ts';
import { expect, test, wake } from './fixtures.ts';

const MOVED = MOVES.filter(({ kind }) => kind !== 'question' && kind !== 'challenge').map(({ from }) => from);

test('every released or moved route and anchor resolves', async ({ request }) => {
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
  for (const address of new Set([...RELEASES.flatMap(({ addresses }) => addresses), ...MOVED])) {
    if (!(await exists(parseItem(address).path)) || !(await exists(redirectFor(address) ?? address))) {
      problems.push(`${address} is gone: add it to src/reader/moves.ts`);
    }
  }
  for (const address of MOVED.filter((from) => from.includes('#'))) {
    if (await exists(address)) problems.push(`${address} exists, but src/reader/moves.ts redirects away from it`);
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

for (const { name, sessionStorage: sessions } of RELEASES) {
  for (const { path, key, text, part, steps, keys } of sessions) {
    test(`restores the session that ${name} saved on ${path}`, async ({ page }) => {
      await page.goto(path);
      await page.addInitScript((item) => sessionStorage.setItem(item.key, `${location.href}\n${item.text}`), {
        key,
        text,
      });
      await page.reload();
      const restored = page.locator(part);
      await wake(restored);
      if (part.startsWith('figure')) await expect.poll(() => positionOf(restored)).toBe(steps);
      else await expect(restored).toContainText(keys[0]!.split(/[:,] |=/)[1]!);
    });
  }
}
