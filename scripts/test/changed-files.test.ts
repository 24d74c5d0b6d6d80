import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readChange } from './changed-files.ts';

test('lists committed, edited, renamed and new files', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'changed-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const settings = ['user.name=test', 'user.email=test@example.org', 'commit.gpgsign=false'].flatMap((each) => [
    '-c',
    each,
  ]);
  const git = (command) => execFileSync('git', [...settings, ...command.split(' ')], { cwd, stdio: 'ignore' });
  for (const name of ['same', 'edited', 'old']) writeFileSync(join(cwd, name), name);
  for (const command of ['init', 'add .', 'commit -m first', 'mv old renamed', 'commit -m second']) git(command);
  for (const name of ['edited', 'new café']) writeFileSync(join(cwd, name), 'text');

  expect(readChange('HEAD', cwd).files).toEqual(['edited', 'new café']);
  expect(readChange('HEAD~', cwd).files).toEqual(['edited', 'old', 'renamed', 'new café']);
});

test.each(['no-such-branch', '--all'])('rejects %s as a ref', (ref) => {
  expect(() => readChange(ref)).toThrow(`Could not list the changes since "${ref}".`);
});
