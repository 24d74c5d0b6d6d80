import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { copyProject } from './measure.ts';

test('copies the project without its packages, and keeps the time of the lock file', () => {
  const folder = mkdtempSync(join(tmpdir(), 'drift-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [project, copy] = [join(folder, 'project'), join(folder, 'copy')];
  const lockedAt = new Date('2020-01-01T00:00Z');
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  writeFileSync(join(project, 'package-lock.json'), '{}');
  utimesSync(join(project, 'package-lock.json'), lockedAt, lockedAt);

  copyProject(project, copy);
  expect(readdirSync(copy)).toEqual(['package-lock.json']);
  expect(statSync(join(copy, 'package-lock.json')).mtime).toEqual(lockedAt);
});
