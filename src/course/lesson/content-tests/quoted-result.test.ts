import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findRegions } from '../code/example-source.ts';

test('the result in the testing lesson matches the starter’s tests', () => {
  const mdx = readFileSync('content/production/testing.mdx', 'utf8');
  const source = readFileSync('examples/starter/test/mail.test.js', 'utf8');
  const titles = Array.from(source.matchAll(/^test\('(.+)'/gm), ([, title]) => title!);
  const filter = /npm test -- -t '(.+)'/.exec(mdx)![1]!;
  expect(titles.filter((title) => title.includes(filter))).toEqual(['sends a reminder after its delay']);
  expect(mdx).toContain(`1 passed | ${titles.length - 1} skipped (${titles.length})`);
});

test('the setup in the testing lesson defines the helper that the other listings call', () => {
  const [setup] = findRegions(readFileSync('examples/starter/test/mail.test.js', 'utf8'), 'setup');
  expect(setup).toContain('const tick =');
});
