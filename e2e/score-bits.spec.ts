/** The pictures of scores in binary, in two lessons and in the inspector. */
import { membersOf } from './figures.ts';
import { expect, test } from './fixtures.ts';

/** Reads each row's score and marks, after checking every digit against that score. */
async function readRows(page) {
  const rows = await page.locator('[data-score]:has([data-bit])').evaluateAll((items) =>
    items.map((item) => ({
      score: item.dataset.score,
      digits: [...item.querySelectorAll('[data-bit]')].map((digit) => ({ ...digit.dataset, text: digit.textContent })),
    })),
  );
  return rows.map(({ score, digits }) => {
    // The collapsed digits are all zeros, so the visible ones add up to the score.
    expect(digits.reduce((sum, { bit, text }) => sum + (BigInt(text) << BigInt(bit)), 0n)).toBe(BigInt(score));
    return { score, marks: digits.flatMap(({ bit, mark }) => (mark ? `${mark} ${bit}` : [])) };
  });
}

test.describe('on a small phone without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 320, height: 640 } });

  test('draws the ladder’s first three scores, and marks the first bit that differs between neighbours', async ({
    page,
  }) => {
    await page.goto('/r4-03/');
    const [welcome, digest, report] = await membersOf(page.locator('#ladder'), 'emq:mail:prioritized');
    expect(await readRows(page)).toEqual([
      { score: welcome.score, marks: ['low 2'] },
      { score: digest.score, marks: ['high 33', 'low 2'] },
      { score: report.score, marks: ['high 33'] },
    ]);
  });

  test('marks the bit that is rounded away once the priority needs 22 bits', async ({ page }) => {
    await page.goto('/r4-03/packing-two-keys/');
    expect(await readRows(page)).toEqual([
      { score: '9007194959773699', marks: [] },
      { score: '9007199254740995', marks: ['lost 0'] },
    ]);
    await expect(page.getByText('rounds the score to 9007199254740996, which ties with arrival 4')).toBeVisible();
  });

  for (const path of ['/r4-03/', '/r4-03/packing-two-keys/']) {
    test(`keeps each score of ${path} on one line, in aligned digits of at least 13 px`, async ({ page }) => {
      await page.goto(path);
      const lefts = new Map();
      for (const row of await page.locator('[data-score]:has([data-bit])').all()) {
        const middles = [];
        for (const digit of await row.locator('[data-bit]').all()) {
          const { x, y, width, height } = await digit.boundingBox();
          const place = await digit.getAttribute('data-bit');
          expect(x + width).toBeLessThan(305);
          expect(x).toBeCloseTo(lefts.get(place) ?? x, 0);
          lefts.set(place, x);
          middles.push(y + height / 2);
        }
        expect(Math.max(...middles) - Math.min(...middles)).toBeLessThan(3);
        await expect(row.locator('[data-bit="0"]')).toHaveCSS('font-size', '13px');
      }
    });
  }
});

test('gives a screen reader and the Markdown copy each score and its fields, without the digits', async ({
  page,
  request,
}) => {
  await page.goto('/r4-03/');
  const spoken = await page.getByRole('listitem').filter({ hasText: 'digest score' }).ariaSnapshot();
  expect(
    spoken
      .replaceAll(/\s*- \w+:\s*/g, ' ')
      .replaceAll(/ +/g, ' ')
      .trim(),
  ).toBe('digest score 4294967300 priority 1 arrival 4');
  const markdown = await (await request.get('/r4-03/index.md')).text();
  expect(markdown).toContain('- `digest` score 4294967300, priority 1, arrival 4\n');
});

for (const [score, fields] of [
  ['8589934597', ['priority 2', 'arrival 5', '0x200000005']],
  ['6990432092160003', ['milliseconds 1706648460000', 'discriminator 3']],
  ['9007199254740996', ['go in steps of 2']],
]) {
  test(`the inspector draws the bits of ${score}`, async ({ page }) => {
    await page.goto('/inspect/');
    await page.locator('textarea:enabled').fill(score);
    for (const field of fields) await expect(page.locator('[data-score]:has([data-bit])')).toContainText(field);
    expect(await readRows(page)).toMatchObject([{ score }]);
  });
}

test('the inspector keeps a delayed score on one line, or else puts its low bits on the last line', async ({
  page,
}) => {
  await page.goto('/inspect/');
  await page.locator('textarea:enabled').fill('7367475200004095');
  const topOf = async (bit) => (await page.locator(`[data-bit="${bit}"]`).boundingBox()).y;
  for (const width of [1366, 768, 390, 320]) {
    await page.setViewportSize({ width, height: 650 });
    await expect(async () => {
      const [first, last, ...low] = await Promise.all([52, 12, 11, 0].map(topOf));
      expect(low).toEqual([last, last]);
      expect(first === last, `one line at ${width} px`).toBe(width >= 768);
    }).toPass();
  }
});
