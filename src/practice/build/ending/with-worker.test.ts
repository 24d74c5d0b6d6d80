import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { fileBefore } from '../steps/index.ts';
import { withWorker } from './with-worker.ts';

test.each([
  [2, 'nextDue() from step 3, finish() from step 6'],
  [6, 'finish() from step 6'],
])('a download made before step %i says what is missing, without needing Redis', async (step, missing) => {
  const folder = mkdtempSync(join(tmpdir(), 'download-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { name, source } = withWorker(fileBefore(step));
  writeFileSync(join(folder, name), source);
  const env = { REDIS_URL: join(folder, 'no-server.sock') };
  await expect(promisify(execFile)(process.execPath, [join(folder, name)], { env })).rejects.toMatchObject({
    code: 1,
    stderr: `This demo needs a finished queue. Your file does not export these yet: ${missing}.\n`,
  });
});
