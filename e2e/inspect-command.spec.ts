import { expect, test } from './fixtures.ts';

test('the command keeps a container prefix, and says when it can’t', async ({ page }) => {
  await page.goto('/inspect/');
  const connection = page.getByLabel('Connection options');
  const command = page.getByRole('region', { name: 'Snapshot command' });
  await connection.fill('docker exec -e REDISCLI_AUTH=hunter2 cache redis-cli -n 2');
  await expect(command).toContainText('docker exec -it cache redis-cli -n 2 --askpass EVAL_RO');
  await expect(command).not.toContainText('hunter2');
  await connection.fill('ssh prod redis-cli -n 2');
  await expect(connection).toHaveAccessibleDescription(/Open a shell on that machine/);
});
