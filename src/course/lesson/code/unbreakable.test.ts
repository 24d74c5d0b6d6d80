import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findUnbreakable } from './unbreakable.ts';

const partsOf = (line, gutter) => findUnbreakable(line, gutter).map((span) => line.slice(...span));

test.each([
  ['an option with its value', "await queue.add('report', {}, { priority: 2 });", '{ priority: 2 });'],
  ['await with its call', "await queue.add('report', {}, { priority: 2 });", "await queue.add('report',"],
  ['a string that has a hyphen', "const due = await redis.zrangebyscore(key, '-inf', now);", "'-inf',"],
  ['a short string that has spaces', "console.log(job.name, job.data, 'is now due');", "'is now due');"],
  ['a brace with the line that it ends', 'for (const multiplier of [1000, 2 ** 32]) {', '[1000, 2 ** 32]) {'],
  ['a short comment', 'const zip = await download(job.data.url); // 120 s', '// 120 s'],
])('keeps %s together', (_, line, part) => {
  expect(partsOf(line)).toContain(part);
});

test('breaks a long call after its opening bracket', () => {
  expect(partsOf("await queue.upsertJobScheduler('digest', { every: 60_000 });")).toEqual([
    'await queue.upsertJobScheduler(',
    "'digest',",
    '{ every: 60_000 });',
  ]);
});

test('marks nothing in a line that always fits', () => {
  expect(partsOf('await worker.close();')).toEqual([]);
});

test('marks parts that are in order and fit on a wrapped line, in every example', () => {
  const lines = globSync('examples/*.js').flatMap((file) => readFileSync(file, 'utf8').split('\n'));
  const faulty = lines.filter((line) =>
    findUnbreakable(line).some(
      ([start, end], index, all) => start < (all[index - 1]?.[1] ?? 0) || line.search(/\S/) + 4 + end - start > 35,
    ),
  );
  expect(lines.length).toBeGreaterThan(500);
  expect(faulty).toEqual([]);
});
