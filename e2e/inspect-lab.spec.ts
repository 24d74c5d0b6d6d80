import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

test('pasted code opens in the lab, without running or replacing a draft', async ({ page }) => {
  const editor = page.getByRole('textbox', { name: /^Code of/ });
  await page.goto('/lab/');
  await page.getByRole('button', { name: 'Drafts' }).click();
  await page.getByRole('button', { name: 'New program' }).click();
  await editor.fill('// my draft');

  await page.goto('/inspect/');
  await page.getByLabel('your queue').fill("const name: string = 'mail';\nconsole.log(name.toUpperCase());");
  await expect(page.getByRole('status').first()).toHaveText('This looks like JavaScript or TypeScript code.');
  const link = page.getByRole('link', { name: 'Open in the lab' });
  await expect(link).toBeVisible();
  await expectNoAxeViolations(page);
  await link.click();

  await expect(editor).toContainText('name.toUpperCase()');
  await expect(page.getByText('MAIL', { exact: true })).toHaveCount(0);
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.locator('[data-lab-console]')).toContainText('MAIL', { timeout: 30_000 });
  await page.getByRole('button', { name: 'Drafts' }).click();
  const drafts = page.getByRole('combobox', { name: 'Your drafts' });
  await drafts.selectOption({ label: (await drafts.getByText(/^Untitled program/).textContent())! });
  await expect(editor).toHaveText('// my draft');
});
