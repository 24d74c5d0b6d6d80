import { mkdirSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { Child } from '#tests/helpers/child.ts';

const ASTRO = fileURLToPath(new URL('astro.ts', import.meta.url));

test.each(['build', 'check'])('a %s waits for one that is already running, and says so', async (command) => {
  mkdirSync('.astro', { recursive: true });
  const lock = new DatabaseSync('.astro/lock', { timeout: 60_000 });
  lock.exec('BEGIN EXCLUSIVE');
  const waiting = await Child.start(process.execPath, [ASTRO, command], /\n/);
  expect(waiting.printed).toBe('Another build or check is running in this folder. Waiting for it to finish …\n');
  await waiting.stop();
  lock.close();
});
