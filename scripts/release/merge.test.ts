import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readList, readRoutes, RECORD } from '#tests/released/releases.ts';
import { addRelease } from './merge.ts';

let folder: URL;

beforeEach(() => {
  folder = pathToFileURL(`${mkdtempSync(join(tmpdir(), 'record-'))}/`);
  cpSync(RECORD, folder, { recursive: true });
});
afterEach(() => rmSync(folder, { recursive: true }));

const readAll = () =>
  Object.fromEntries(readdirSync(folder).map((file) => [file, readFileSync(new URL(file, folder), 'utf8')]));
const entriesOf = (list) => readList(list).map(({ release: _release, ...entry }) => entry);

/** A release that has nothing new. */
const repeated = (change = {}) => ({
  name: 'abcd1234',
  routes: readRoutes(),
  ...Object.fromEntries(
    ['links', 'sessions', 'lab', 'score', 'sizing', 'blocks'].map((list) => [list, entriesOf(list)]),
  ),
  storage: entriesOf('storage').slice(-1),
  ...change,
});

test('a release with nothing new adds only its name', () => {
  const before = readAll();
  addRelease(repeated(), folder);
  expect(readAll()).toEqual({ ...before, 'releases.txt': `${before['releases.txt']}abcd1234\n` });
});

test('adds a new anchor and a link that now replays differently, and keeps the old ones', () => {
  const link = { ...entriesOf('links')[0], digest: 'other' };
  const release = repeated({ routes: new Map([['/r4/', ['#new']]]), links: [link] });
  addRelease(release, folder);
  expect(readRoutes(folder)).toEqual(new Map(readRoutes()).set('/r4/', [...readRoutes().get('/r4/'), '#new']));
  expect(readList('links', folder)).toEqual([...readList('links'), { release: 'abcd1234', ...link }]);

  const once = readAll();
  addRelease({ ...release, links: [{ ...link, digest: 'a third' }] }, folder);
  expect(readAll()).toEqual(once);
});

test.each([
  [
    'another draft id and time',
    (text) => text.replaceAll('lab-draft:', 'lab-draft:x').replaceAll('"savedAt":', '"savedAt":1'),
    0,
  ],
  ['a new version', (text) => text.replace('"version":2', '"version":9'), 1],
  ['a new field in a draft', (text) => text.replace('"savedAt":', '"pinned":true,"savedAt":'), 1],
  ['a new question', (text) => text.replace('"right":["', '"right":["new-'), 1],
  ['a new challenge', (text) => text.replace('"goals":["', '"goals":["new-'), 1],
  ['a new key', (text) => text.replace('playback-speed', 'font-size'), 1],
])('given storage with %s', (_, edit, added) => {
  const [sample] = entriesOf('storage').slice(-1);
  const localStorage = Object.fromEntries(Object.entries(sample.localStorage).map((item) => item.map(edit)));
  addRelease(repeated({ storage: [{ ...sample, localStorage }] }), folder);
  expect(readList('storage', folder)).toHaveLength(readList('storage').length + added);
});
