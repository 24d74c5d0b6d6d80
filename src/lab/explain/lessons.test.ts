import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LESSONS } from './lessons.ts';

function listAnchors(source: string): string[] {
  const ids = [...source.matchAll(/Note id="(.+?)"/g)].map(([, id]) => id!);
  const headings = [...source.matchAll(/^#{2,3} (.+)/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
  return [...ids, ...headings];
}

test.each(Object.values(LESSONS))('$path exists', ({ path }) => {
  const [page, anchor] = path.split('#');
  const files = globSync(`content${page!.slice(0, -1)}{,/index}.mdx`);
  expect(files).toHaveLength(1);
  if (anchor) expect(listAnchors(readFileSync(files[0]!, 'utf8'))).toContain(anchor);
});
