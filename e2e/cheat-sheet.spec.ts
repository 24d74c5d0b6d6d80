import { expect, test } from './fixtures.ts';

for (const format of ['A4', 'Letter']) {
  test(`the cheat sheet prints on two ${format} pages`, async ({ page }) => {
    await page.goto('/cheat-sheet/');
    await page.emulateMedia({ media: 'print' });
    await page.evaluate(() => document.fonts.ready);
    const pdf = await page.pdf({ format });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2);
  });
}

test('the cheat sheet shows its computed examples and limits', async ({ page }) => {
  await page.goto('/cheat-sheet/');
  for (const text of [
    '6990432092160000',
    '8589934599',
    '1 s, 2 s, 4 s, 8 s',
    '4–8 s',
    '2,097,151',
    '7 September 2039',
  ]) {
    await expect(page.getByRole('main')).toContainText(text);
  }
});
