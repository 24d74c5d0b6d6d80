/** The inspector and the lab create their lesson links at run time, so links.ts cannot find them in the built pages. */
import { globSync, readFileSync } from 'node:fs';
import { LESSONS } from '#engine/diagnosis/lessons.ts';
import { parseItem } from '#progress/move-table.ts';
import { expect, test } from './fixtures.ts';

const SOURCES = [
  'src/engine/{diagnosis,runtime/explain}/**/*.ts',
  'src/tools/{inspector,lab,lab/notes}/*.{ts,tsx}',
  'src/workbench/timeline/*.{ts,tsx}',
];
/** A string literal that starts with a path, such as `'/r4/#anchor'`. */
const PATH_LITERAL = /(['"`])(\/(?!dev\/)[a-z][^\s'"`]*)\1/g;

test('every lesson link in the inspector and the lab leads to a built page and anchor', async ({ request }) => {
  const links = globSync(SOURCES)
    .filter((file) => !file.endsWith('.test.ts'))
    .flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(PATH_LITERAL)].map((match) => ({ file, link: match[2]! })),
    );
  // The pattern must keep finding the links, or this test would pass without checking any.
  expect(links.map(({ link }) => link)).toEqual(expect.arrayContaining(Object.values(LESSONS)));

  const pages = new Map<string, string | undefined>();
  const broken: string[] = [];
  for (const { file, link } of links) {
    const { path, name } = parseItem(link);
    if (!pages.has(path)) {
      const response = await request.get(path, { maxRedirects: 0 });
      pages.set(path, response.ok() ? await response.text() : undefined);
    }
    const html = pages.get(path);
    if (html === undefined) broken.push(`${file}: ${link} has no page`);
    else if (name && !html.includes(` id="${name}"`)) broken.push(`${file}: ${link} has no anchor`);
  }
  expect(broken).toEqual([]);
});
