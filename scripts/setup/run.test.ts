import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('refuses an older Node in one line, without running the script', () => {
  const pretend = `Object.defineProperty(process, 'version', { value: 'v25.9.0' });
    Object.defineProperty(process.versions, 'node', { value: '25.9.0' });`;
  const preload = `--import=data:text/javascript,${encodeURIComponent(pretend)}`;
  const result = spawnSync(process.execPath, [preload, 'scripts/setup/run.mjs', '--version'], { encoding: 'utf8' });
  expect(result).toMatchObject({ status: 1, stdout: '', stderr: 'Node 26 or newer is required; this is v25.9.0.\n' });
});
