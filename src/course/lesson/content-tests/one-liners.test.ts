import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { expect, test } from 'vitest';
import { onPath } from '../../../../scripts/setup/programs.mjs';

/** What runs a line of each language, and gives what it prints. */
const RUN: Readonly<Record<string, (line: string) => string>> = {
  sh: (line) => execFileSync('sh', ['-c', line], { encoding: 'utf8' }),
  js: (line) => execFileSync(process.execPath, ['-p', line], { encoding: 'utf8' }),
  elixir: (line) => execFileSync('elixir', ['-e', `IO.inspect(${line})`], { encoding: 'utf8' }),
  sql: (line) => String(Object.values(new DatabaseSync(':memory:').prepare(line).get()!)[0]),
};

/** A block of one line of code, and below it in a comment what it prints. */
const ONE_LINER = /^```(\w+)\n(.+)\n(?:#|\/\/|--) (.+)\n```$/gm;

const lines = globSync('content/**/*.mdx').flatMap((file) =>
  Array.from(readFileSync(file, 'utf8').matchAll(ONE_LINER), ([, language, line, printed]) => ({
    file,
    language: language!,
    line: line!,
    printed,
  })),
);

test('the lessons have lines to try', () => {
  expect(lines.map(({ language }) => language)).toEqual(expect.arrayContaining(Object.keys(RUN)));
});

for (const { file, language, line, printed } of lines) {
  // Everything else is on any machine that runs the tests.
  test.skipIf(language === 'elixir' && !onPath('elixir'))(`${file}: ${line} prints ${printed}`, () => {
    expect(RUN[language]!(line).trim()).toBe(printed);
  });
}
