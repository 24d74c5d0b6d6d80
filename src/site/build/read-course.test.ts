import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readCourse } from './read-course.ts';

const VALID = 'title: Title\nclaim: Claim\n';
let root: string;

function write(name: string, mdx: string): void {
  const file = join(root, 'content', `${name}.mdx`);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, mdx);
}

const writePage = (name: string, yaml: string): void => write(name, `---\n${yaml}\n---\n`);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'course [1] '));
  writePage('index', VALID);
  writePage('r4/index', `${VALID}code: R4`);
  writePage('r4-01/index', `${VALID}code: R4.01`);
});
afterEach(() => rmSync(root, { recursive: true }));

test('sorts lessons numerically and other pages by order, skipping drafts', () => {
  writePage('r4-01/a', `${VALID}code: R4.01.10`);
  writePage('r4-01/b', `${VALID}code: R4.01.2`);
  writePage('about', VALID);
  writePage('notes', `${VALID}order: 1`);
  write('_draft', '');
  expect(readCourse(root).map(({ kind, url }) => `${kind} ${url}`)).toEqual([
    'home /',
    'chapter /r4/',
    'module /r4-01/',
    'dive /r4-01/b/',
    'dive /r4-01/a/',
    'page /review/',
    'page /score/',
    'page /build/',
    'page /notes/',
    'page /on-call/',
    'page /finish/',
    'page /lab/',
    'page /playground/',
    'page /inspect/',
    'page /about/',
  ]);
});

test('reads quoted and folded text from a file with a BOM and CRLF line endings', () => {
  write('index', '\uFEFF---\r\ntitle: "A: b"\r\nclaim: >\r\n  One\r\n  two\r\n---\r\n');
  expect(readCourse(root)[0]).toMatchObject({ title: 'A: b', claim: 'One two' });
});

test.each([
  ['title is required', ''],
  ['claim is required', 'title: A'],
  ['claim must not be empty', 'title: A\nclaim: " "'],
  ['title must be text', 'title: 404\nclaim: A'],
  ['invalid YAML', 'title: A: b'],
  ['unknown field "cod"', `${VALID}cod: R4.02`],
  ['code must look like R4', `${VALID}code: 4.02`],
  ['code R4 is also used by content/r4/index.mdx', `${VALID}code: R4`],
  ['code R4.09.1 needs a parent page with code R4.09', `${VALID}code: R4.09.1`],
  ['remove order', `${VALID}code: R4.02\norder: 1`],
  ['sources.0.id "nope" is not in', `${VALID}sources: [{ id: nope, why: a }]`],
  ['related page /r5/#a does not exist', `${VALID}related: [{ page: /r5/#a, why: a }]`],
])('reports: %s', (message, yaml) => {
  writePage('wrong', yaml);
  expect(() => readCourse(root)).toThrow(`content/wrong.mdx: ${message}`);
});

test.each([
  ['My Page', 'use lower-case letters'],
  ['r4', 'url /r4/ is also used by'],
  ['playground', 'url /playground/ is also used by src/pages/playground.astro'],
])('rejects a file named %s.mdx', (name, message) => {
  writePage(name, VALID);
  expect(() => readCourse(root)).toThrow(message);
});

test('accepts the example in docs/lessons.md', () => {
  writePage('r4-03/index', `${VALID}code: R4.03`);
  writePage('r4-03/zpopmin', `${VALID}code: R4.03.3`);
  write('r4-03/peek', /```mdx\n(.*?)```/s.exec(readFileSync('docs/lessons.md', 'utf8'))![1]!);
  expect(readCourse(root).find(({ url }) => url === '/r4-03/peek/')?.kind).toBe('dive');
});
