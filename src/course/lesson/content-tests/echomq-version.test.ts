/** We ran EchoMQ 1.3.0 with scripts from another commit, so a page that names that version must link to the method. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const METHOD = 'src/pages/measured-on.astro';
const VERSION = /\b1\.3\.0\b/g;
/** A link to the method, in Markdown or Astro. */
const LINK = /\[EchoMQ 1\.3\.0\]\(\/measured-on\/#echomq\)|\/measured-on\/#echomq'\)\}>EchoMQ 1\.3\.0</;

const read = (file: string): string => readFileSync(file, 'utf8');

/** A page's source, with the text that it takes from script cards and the build's list of scripts in place. */
function readPage(file: string): string {
  return read(file)
    .replaceAll(/<ScriptCard\b[^>]*\bname="([^"]+)"/g, (_, name) =>
      read(`src/course/lesson/script-card/cards/${name}.ts`),
    )
    .replace('{COUNTERPARTS.map(', () => read('src/practice/build/ending/counterparts.ts'));
}

const PAGES = globSync(['content/**/*.mdx', 'src/pages/**/*.astro']).filter(
  (file) => file !== METHOD && readPage(file).match(VERSION),
);

test.each(PAGES)('%s links its first mention of EchoMQ 1.3.0 to the method', (file) => {
  const page = readPage(file);
  expect(page).toMatch(LINK);
  expect(page.slice(0, page.search(LINK)).match(VERSION), 'mentions before the link').toBeNull();
});

test('the method has the anchor that those links use', () => {
  expect(read(METHOD)).toMatch(/<p id="echomq">\s+We checked .*EchoMQ 1\.3\.0/);
});
