import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { resolveCommand } from './path.mjs';

test('applies PATHEXT on Windows only', ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'path-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  for (const file of ['tool', 'tool.exe']) writeFileSync(join(folder, file), '', { mode: 0o755 });
  vi.stubEnv('PATH', folder).stubEnv('PATHEXT', '.com;.exe');
  for (const name of ['tool', 'tool.exe']) expect(resolveCommand(name, 'win32')).toBe(join(folder, 'tool.exe'));
  expect(resolveCommand('tool', 'linux')).toBe(join(folder, 'tool'));
});
