/** A reader copies an example and changes its name to that of their own queue or key. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runProgram } from '../../helpers/run-program.ts';

async function expectRefusal(path: string, name: string): Promise<void> {
  // Without its Redis libraries, an example that tried to connect first would fail with a different error.
  const source = readFileSync(path, 'utf8')
    .replace(/'course-[\w-]+'/, `'${name}'`)
    .replaceAll(/^import [^;]+ from '(?!node:)[^']+';/gm, '');
  await expect(runProgram(source, 0)).rejects.toMatchObject({
    stdout: '',
    stderr: expect.stringContaining(`Error: Refusing to wipe ${name}.`),
  });
}

test.each(globSync('examples/*.js'))('%s refuses before it connects', (path) =>
  expectRefusal(path, readFileSync(path, 'utf8').includes('new Queue(') ? 'mail' : 'board'),
);

test('a real queue whose name starts with “course-” is refused too', () =>
  expectRefusal('examples/health-check.js', 'course-enrolments'));
