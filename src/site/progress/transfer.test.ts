import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FileDraft } from '#workbench/drafts/file-draft.ts';
import { findLastDraft, listDrafts, saveDraft, setLastDraft } from '#workbench/drafts/store.ts';
import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { addMisses, getMisses } from '#progress/misses.ts';
import { EMPTY_PROGRESS, markRead } from '#progress/progress.ts';
import { getProgress, updateProgress } from '#progress/progress-store.ts';
import { getRoute, setRoute } from '#progress/route.ts';
import { readList } from '#tests/released/releases.ts';
import { createStorage } from '#tests/helpers/storage.ts';
import { formatFile, readFile } from './file-format.ts';
import { MAX_FILE_BYTES } from './limit.ts';
import fixture from './progress-3.json';
import { createBackup, importProgress } from './transfer.ts';

const STARTER = { name: 'queue.js', source: '' };
const useNewBrowser = (items) => vi.stubGlobal('localStorage', createStorage(items));
const save = (source, owner, savedAt) =>
  saveDraft(
    { title: 'Mine', owner, spec: { ...DEFAULT_SETTINGS, files: [{ ...STARTER, source }] } },
    undefined,
    savedAt,
  );
const downloadFile = () => new Blob([formatFile(createBackup())]);
const fileOf = (value) => new Blob([JSON.stringify(value)]);
const withAnswer = (letter) =>
  fileOf({ ...EMPTY_PROGRESS, pages: { '/': { read: true, right: [letter.repeat(MAX_FILE_BYTES * 0.6)] } } });
const sourcesOf = (owner) => listDrafts(owner).map(({ spec }) => spec.files[0].source);

function openEditor() {
  const editor = new FileDraft('build', STARTER);
  editor.subscribe(() => {});
  return editor;
}

beforeEach(() => {
  useNewBrowser();
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('location', new URL('http://localhost/'));
  vi.stubGlobal('history', { replaceState() {} });
  vi.stubGlobal('dispatchEvent', () => {});
});
afterEach(() => {
  useNewBrowser();
  updateProgress(() => EMPTY_PROGRESS);
  vi.unstubAllGlobals();
});

test('a download carries progress, the route, missed questions and every kind of draft', async () => {
  useNewBrowser({ 'exercise-high-scores': 'from an earlier release' });
  updateProgress((progress) => markRead(progress, '/r4/'));
  setRoute('core');
  addMisses(['ladder-order']);
  save('lab');
  save('build', 'build');
  const file = downloadFile();

  useNewBrowser();
  expect(await importProgress(file)).toBe('Loaded the file, including 3 programs.');
  expect([getProgress().pages['/r4/'].read, getRoute(), getMisses()]).toEqual([true, 'core', ['ladder-order']]);
  expect([undefined, 'build', 'exercise/high-scores'].flatMap(sourcesOf)).toEqual([
    'lab',
    'build',
    'from an earlier release',
  ]);
});

test('an import overwrites nothing, even with newer code, and a second import adds nothing', async () => {
  setRoute('core');
  save('theirs', 'build', 2000);
  const file = downloadFile();

  useNewBrowser();
  setRoute('full');
  save('mine', 'build', 1000);
  expect(await importProgress(file)).toContain('it stays open');
  expect(await importProgress(file)).not.toContain('it stays open');
  expect([openEditor().getState().file.source, sourcesOf('build'), getRoute()]).toEqual([
    'mine',
    ['theirs', 'mine'],
    'full',
  ]);
});

test.each([undefined, 'build', 'score/level-3'])('an import reopens the chosen version of %s', async (owner) => {
  setLastDraft(save('chosen', owner, 1000));
  save('newer', owner, 2000);
  const file = downloadFile();
  useNewBrowser();
  await importProgress(file);
  expect(findLastDraft(owner).spec.files[0].source).toBe('chosen');
});

test.each([undefined, [-1, 9, 0.5, 'length']])('opens the newest version if a file’s choices are %j', async (open) => {
  setLastDraft(save('older', 'build', 1000));
  save('newer', 'build', 2000);
  const file = fileOf({ ...JSON.parse(formatFile(createBackup())), open });
  useNewBrowser();
  await importProgress(file);
  expect(openEditor().getState().file.source).toBe('newer');
});

test('imported versions keep their own titles and dates', async () => {
  const versions = [3000, 2000, 1000].map((savedAt) =>
    saveDraft({ ...save(`v${savedAt}`), title: `At ${savedAt}`, owner: 'build' }, undefined, savedAt),
  );
  const file = downloadFile();
  useNewBrowser();
  save('mine', 'build', 500);
  await importProgress(file);
  expect(listDrafts('build').slice(0, 3)).toMatchObject(versions.map(({ title, savedAt }) => ({ title, savedAt })));
});

test('an imported version with a future date does not reopen in place of a later one', async () => {
  save('from the future', 'build', Date.now() + 86_400_000);
  const file = downloadFile();
  useNewBrowser();
  await importProgress(file);
  openEditor().add('Later', { ...STARTER, source: 'later' });
  expect(openEditor().getState().file.source).toBe('later');
});

test.each([
  ['utf8', '', ['// café']],
  ['utf8', '\uFEFF', ['// café']],
  ['utf16le', '\uFEFF', ['// café']],
  ['utf16le', '', ['// café']],
  ['latin1', '', []],
])('a file saved as %s with the prefix %j loads intact or is refused', async (encoding, prefix, expected) => {
  save('// café');
  const file = new Blob([Buffer.from(prefix + formatFile(createBackup()), encoding)]);
  useNewBrowser();
  expect(await importProgress(file)).toContain(expected.length > 0 ? '1 program' : 'not UTF-8 or UTF-16');
  expect(sourcesOf(undefined)).toEqual(expected);
});

test('a download from a full browser can be imported', async () => {
  // Five million characters of three bytes each.
  for (let index = 0; index < 5; index++) save(String(index).padEnd(1_048_576, '語'));
  const file = downloadFile();
  useNewBrowser();
  expect(await importProgress(file)).toBe('Loaded the file, including 5 programs.');
});

test('says when storage has no room for the code', async () => {
  save('lab');
  const file = downloadFile();
  useNewBrowser();
  vi.spyOn(Object.getPrototypeOf(localStorage), 'setItem').mockImplementation(() => {
    throw new Error('full');
  });
  expect(await importProgress(file)).toContain('1 program could not be saved');
});

test('opens version 3 and the recorded files of earlier releases', async () => {
  expect(await importProgress(fileOf(fixture))).toBe('Loaded the file, including 2 programs.');
  for (const { progressFile } of readList('storage'))
    expect(await importProgress(new Blob([progressFile]))).toMatch(/^Loaded the file/);
});

test.each([
  ['a newer version, whatever its shape', { version: 4 }, 'newer version'],
  ['a damaged draft', { ...fixture, drafts: [...fixture.drafts, { version: 1 }] }, 'damaged'],
  ['damaged missed questions', { ...fixture, misses: [1] }, 'damaged'],
  ['other JSON', null, 'not a progress file'],
])('refuses %s and changes nothing', async (_, value, reason) => {
  expect(await importProgress(fileOf(value))).toContain(reason);
  expect(Object.keys(localStorage)).toEqual([]);
});

test('refuses a file that would make the next download too large', async () => {
  expect(await importProgress(withAnswer('a'))).toBe('Loaded the file.');
  expect(await importProgress(withAnswer('b'))).toContain('Together with what you have here');
});

test('accepts a file at the limit and refuses a larger one without reading it', async () => {
  const json = JSON.stringify(EMPTY_PROGRESS).padEnd(MAX_FILE_BYTES);
  expect((await readFile(new Blob([json]))).backup.progress).toEqual(EMPTY_PROGRESS);
  const file = new Blob([json, ' ']);
  const read = vi.spyOn(file, 'arrayBuffer');
  expect(await readFile(file)).toEqual({ error: 'too-large' });
  expect(read).not.toHaveBeenCalled();
});

test('reports a file that cannot be read', async () => {
  const file = new Blob([]);
  vi.spyOn(file, 'arrayBuffer').mockRejectedValue(new DOMException('gone', 'NotFoundError'));
  expect(await readFile(file)).toEqual({ error: 'unreadable' });
});

test('keeps all of 15,000 unknown pages', async () => {
  const page = { read: true, right: ['a#b'], goals: [] };
  const pages = Object.fromEntries(Array.from({ length: 15_000 }, (_, index) => [`/${index}/`, page]));
  await importProgress(fileOf({ ...EMPTY_PROGRESS, pages }));
  expect(JSON.stringify(getProgress().pages)).toBe(JSON.stringify(pages));
});

test.each([
  ['has only pressed Start', EMPTY_PROGRESS, ['full', '/r4-02/'], /^Loaded the file\.$/],
  ['has read a lesson', markRead(EMPTY_PROGRESS, '/basics/'), ['core', '/basics/'], /your place in it are unchanged/],
])('chooses the route and place for a reader who %s', async (_, progress, expected, message) => {
  setRoute('core');
  updateProgress(() => ({ ...progress, last: '/basics/' }));
  const file = fileOf({ ...EMPTY_PROGRESS, version: 3, route: 'full', last: '/r4-02/' });
  expect(await importProgress(file)).toMatch(message);
  expect([getRoute(), getProgress().last]).toEqual(expected);
});
