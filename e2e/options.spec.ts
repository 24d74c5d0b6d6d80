/** A figure's Options panel on a phone and in a short window. */
import { readFileSync } from 'node:fs';
import { fill, press, typeIn } from '#course/figures/testing/contract.ts';
import { FIGURES, membersOf, openFigure } from './figures.ts';
import { expect, test } from './fixtures.ts';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 390, height: 664 });
});

const scrollToFoot = (locator) => locator.evaluate((element) => element.scrollIntoView({ block: 'end' }));

/** Opens a figure's panel from the foot of the screen. */
async function openOptions(page, id, path) {
  const figure = await openFigure(page, id, path);
  await scrollToFoot(figure);
  await press('Options')(figure);
  return figure;
}

test('opening Options and scrolling past it moves nothing within the card', async ({ page }) => {
  const figure = await openFigure(page, 'counter-toggle', '/r4-03/fifo-within-a-tier/');
  await expect(figure.getByRole('button', { name: 'Options' })).toHaveText('Options', { useInnerText: true });
  const readOffsets = () =>
    figure.evaluate((card) =>
      [...card.querySelectorAll('[data-stage], [data-main], .card-history, [data-options]')].map((part) =>
        Math.round(part.getBoundingClientRect().top - card.getBoundingClientRect().top),
      ),
    );
  const closed = await readOffsets();
  await press('Options')(figure);
  for (const distance of [0, 70, 150]) {
    await page.evaluate((top) => scrollBy({ top }), distance);
    expect(await readOffsets()).toEqual(closed);
  }
});

test('the spaces that a phone’s keyboard adds are not part of a job’s name', async ({ page }) => {
  const figure = await openOptions(page, 'counter-toggle', '/r4-03/fifo-within-a-tier/');
  await typeIn('Job name', 'mid ')(figure);
  await press('Add job')(figure);
  await expect(figure.locator('.card-status')).toContainText('That name is taken');
  await typeIn('Job name', ' my job ')(figure);
  await press('Add job')(figure);
  const names = async () => (await membersOf(figure, 'emq:mail:prioritized')).map(({ member }) => member);
  await expect.poll(names).toEqual(['alpha', 'mid', 'my job', 'zeta']);
});

test('a short panel fits on the screen with the drawing and the buttons', async ({ page }) => {
  const figure = await openOptions(page, 'zpopmin', '/r4-03/zpopmin/');
  await expect(figure.locator('[data-stage]')).toBeInViewport({ ratio: 0.98 });
  for (const name of ['Busy day', 'Reset', 'Add a job with priority 3'])
    await expect(figure.getByRole('button', { name })).toBeInViewport({ ratio: 1 });
});

test('opening a tall panel shows its challenge’s controls, and leaves most of the drawing in view', async ({
  page,
}) => {
  const figure = await openOptions(page, 'sweep-routes', '/r4-01/sweep-on-the-workers-path/');
  for (const job of ['report', 'alert']) await expect(figure.getByLabel(`Give ${job}`)).toBeInViewport({ ratio: 1 });
  await expect(figure.getByRole('spinbutton')).toBeInViewport({ ratio: 0.3 });
  await expect(figure.getByRole('spinbutton')).not.toBeInViewport({ ratio: 0.9 });
  await expect(figure.locator('[data-stage]')).toBeInViewport({ ratio: 0.75 });
});

test('a field keeps its width, and its error scrolls into view', async ({ page }) => {
  const figure = await openOptions(page, 'clock', '/r4/');
  const field = figure.getByRole('spinbutton');
  await scrollToFoot(field);
  const { x, width } = await field.boundingBox();
  await fill('now', 5)(figure);
  await expect(figure.getByText('Enter a whole number')).toBeInViewport({ ratio: 0.95 });
  expect(await field.boundingBox()).toMatchObject({ x, width });
});

test('a choice that does not fit beside its label goes below it as a group', async ({ page }) => {
  const figure = await openOptions(page, 'upsert', '/r4-02/upsert-no-duplicates/');
  const choice = figure.getByRole('group', { name: 'Schedule', exact: true });
  const label = await choice.getByText('Schedule').boundingBox();
  const first = await choice.getByRole('button').first().boundingBox();
  expect(first.y).toBeGreaterThan(label.y + label.height);
  expect(await choice.getByRole('button').last().boundingBox()).toMatchObject({ y: first.y, height: 44 });
});

/** Lists the parts of a panel that overlap, stick out or have no room for their text. Runs in the page. */
function findCrowding(panel) {
  const parts = [...panel.querySelectorAll('.control-label, .control-problem, button, input, select')];
  return parts.flatMap((part, index) => {
    const box = part.getBoundingClientRect();
    const isOverlapping = parts.slice(0, index).some((other) => {
      const { left, right, top, bottom } = other.getBoundingClientRect();
      return box.left < right && box.right > left && box.top < bottom && box.bottom > top;
    });
    const isCut = part.scrollWidth > part.clientWidth + 1 || box.right > panel.getBoundingClientRect().right;
    return isOverlapping || isCut ? part.outerHTML : [];
  });
}

test.describe('in a short window', () => {
  test.beforeEach(({ page }) => page.setViewportSize({ width: 1366, height: 650 }));

  const withOptions = FIGURES.filter(
    ({ folder }) =>
      folder === 'script' || /^ {2}Options\b/m.test(readFileSync(`src/course/figures/${folder}/Figure.tsx`, 'utf8')),
  );
  for (const [id, [{ page: path }]] of Map.groupBy(withOptions, (figure) => figure.id)) {
    test(`the Options of ${id} keep its drawing in view, and nothing in them overlaps`, async ({ page }) => {
      const figure = await openOptions(page, id, `${path}#${id}`);
      const panel = figure.locator('.card-options');
      await expect(panel).toBeInViewport({ ratio: 0.95 });
      // Two panels need more than two rows.
      const ratio = { 'sweep-routes': 0.9, 'key-order': 0.8 }[id] ?? 0.99;
      await expect(figure.locator('[data-stage]')).toBeInViewport({ ratio });
      expect(await panel.evaluate(findCrowding)).toEqual([]);

      for (const field of await panel.getByRole('spinbutton').all()) await field.fill('0.5');
      for (const viewport of [
        { width: 1366, height: 650 },
        { width: 667, height: 375 },
      ]) {
        await page.setViewportSize(viewport);
        expect(await panel.evaluate(findCrowding), `with errors, at ${viewport.width} px`).toEqual([]);
      }
    });
  }

  test('a slider is long, and stays where it is when the value in its label changes', async ({ page }) => {
    const figure = await openOptions(page, 'starvation', FIGURES.find(({ id }) => id === 'starvation').page);
    const slider = figure.getByRole('slider', { name: /high-priority/ });
    const { x, width } = await slider.boundingBox();
    expect(width).toBeGreaterThan(300);
    await slider.press('Home');
    await expect(figure).toHaveAttribute('data-step', '1');
    expect(await slider.boundingBox()).toMatchObject({ x, width });
  });
});
