import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MONO, STRESSED, SUPERIORS } from './charset.ts';

const settable = new Set([...MONO, ...Object.keys(SUPERIORS), '\n']);

test('the lessons are written with characters the fonts have', () => {
  for (const file of globSync('content/**/*.mdx')) {
    const unsupported = new Set([...readFileSync(file, 'utf8')].filter((character) => !settable.has(character)));
    expect([...unsupported], file).toEqual([]);
  }
});

test('emphasised text uses only characters in the italic font', () => {
  for (const file of globSync('content/**/*.mdx')) {
    const prose = readFileSync(file, 'utf8').replaceAll(/`[^`]*`|^import .*$/gm, '');
    const stressed = [...prose.matchAll(/(?<![\w*])([_*])(?![\s*])([^_*\n]+)(?<!\s)\1(?![\w*])/g)].map(
      ([, , words]) => words!,
    );
    expect(
      stressed.filter((words) => [...words].some((character) => !STRESSED.includes(character))),
      file,
    ).toEqual([]);
  }
});
