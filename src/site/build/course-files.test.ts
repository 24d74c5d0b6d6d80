import { win32 } from 'node:path';
import { expect, test } from 'vitest';
import { urlOf } from './course-files.ts';

test.each([
  ['content/index.mdx', '/'],
  ['content/r4/index.mdx', '/r4/'],
  ['content/r4-03/reindex.mdx', '/r4-03/reindex/'],
])('maps %s to %s with either path separator', (file, url) => {
  expect(urlOf(file)).toBe(url);
  expect(urlOf(win32.normalize(file))).toBe(url);
});
