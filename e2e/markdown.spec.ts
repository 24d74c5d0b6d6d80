/** Each page has a Markdown version, which llms.txt links to. */
import { existsSync, readFileSync } from 'node:fs';
import { COURSE, NOTES } from '#site/course-map.ts';
import { SAMPLE_NOTES } from './pages.ts';
import { expect, test } from '@playwright/test';

const read = (path: string): string => readFileSync(`dist${path}`, 'utf8');

/** Letters and digits alone, and of links only what they say: neither markup nor an escape makes a difference. */
function plain(text: string): string {
  const words = text.replaceAll(/\]\([^)\s]*\)/g, '').replaceAll(/<[^>]*>|&#?\w+;/g, '');
  return words.replaceAll(/[^\p{L}\p{N}]+/gu, '');
}

const sampleNotes = NOTES.filter(({ url }) => SAMPLE_NOTES.includes(url)).map((note) => ({ ...note, code: undefined }));

for (const { url, title, code, sources } of [...COURSE, ...sampleNotes]) {
  test(`${url}index.md has every command and the recap of its page, and its links lead somewhere`, () => {
    const [html, markdown] = [read(`${url}index.html`), read(`${url}index.md`)];
    expect(markdown).toMatch(/^# /);
    const said = plain(markdown);
    expect(said.startsWith(plain(title))).toBe(true);
    const parts = [
      ...html.matchAll(/<span class="command">(.*?)<\/span>/gs),
      ...html.matchAll(/<section class="recap[^>]*>(.*?)<\/section>/gs),
      ...html.matchAll(/<b class="wire-command">(.*?)<\/b>/gs),
    ].map(([, part = '']) => part);
    if (code) expect(parts.length).toBeGreaterThan(html.includes('<figure data-figure') ? 1 : 0);
    if (sources.length > 0) expect(markdown).toContain('\n## Sources\n');
    expect(markdown).not.toContain('End of the lesson');
    const isInstrument = url === '/playground/';
    expect(isInstrument ? [] : parts.filter((part) => !said.includes(plain(part)))).toEqual([]);

    const links = [...markdown.matchAll(/\]\((\/[^)\s]*)\)/g)].map(
      ([, link = '']) => new URL(link, 'http://localhost'),
    );
    const broken = links.filter(({ pathname, hash }) => {
      const file = `dist${pathname.replace(/\/$/, '/index.html')}`;
      return !existsSync(file) || !readFileSync(file, 'utf8').includes(hash && ` id="${hash.slice(1)}"`);
    });
    expect(broken.map(String)).toEqual([]);
  });
}

for (const [fault, pattern] of Object.entries({
  'a list item that is empty or only a label': /^ *(?:-|\d+\.)(?: +[\w*]+:\**)? *$/gm,
  'an empty heading, link or emphasis': /^#+ *$|\[\]\(|\*{4}/gm,
  'a heading inside other markup': /^.*[^#\n]#{2,6} .*|^[-*>[|_ ]+# .*/gm,
  'a figure without a caption': /^Figure: *$/gm,
})) {
  test(`no page’s Markdown has ${fault}`, () => {
    const found = [...COURSE, ...NOTES].flatMap(({ url }) => {
      const prose = read(`${url}index.md`).replaceAll(/```.*?```|`[^`\n]+`/gs, 'code');
      return Array.from(prose.matchAll(pattern), ([line]) => `${url}: ${line}`);
    });
    expect(found).toEqual([]);
  });
}

test('the Markdown has the text of every challenge', () => {
  const challenges = [...COURSE, ...NOTES].flatMap(({ url }) =>
    Array.from(read(`${url}index.html`).matchAll(/<li data-goal=[^>]*><span.*?<\/span>(.*?)<\/li>/gs), ([, text]) => ({
      url,
      text,
    })),
  );
  expect(challenges.length).toBeGreaterThan(100);
  expect(
    challenges.filter(({ url, text }) => !read(`${url}index.md`).split('\n').map(plain).includes(plain(text))),
  ).toEqual([]);
});

test('llms.txt lists every page, and llms-full.txt holds them', async ({ request }) => {
  const [list, whole] = [read('/llms.txt'), read('/llms-full.txt')];
  for (const { url } of [...COURSE, ...NOTES]) {
    expect(list).toContain(`](${url}index.md): `);
    expect(whole).toContain(read(`${url}index.md`));
  }
  const response = await request.get('/r4/index.md');
  expect(response.headers()['content-type']).toBe('text/markdown;charset=utf-8');
});

test('the export keeps exponents, string values and code languages', () => {
  const markdown = read('/llms-full.txt');
  expect(markdown).toContain('× 2^32');
  expect(markdown).not.toContain('`emq:mail:pc` is empty');
  for (const language of ['lua', 'sh', 'js', 'elixir', 'sql']) expect(markdown).toContain(`\`\`\`${language}\n`);
});
