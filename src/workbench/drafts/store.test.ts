import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createStorage } from '#tests/helpers/storage.ts';
import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { deleteDraft, hasUnsavedDrafts, listDrafts, saveDraft, type Program } from './store.ts';
import fixture from './draft-1.json';

const program = (source: string): Program => ({
  title: 'a',
  spec: { ...DEFAULT_SETTINGS, files: [{ name: 'a.js', source }] },
});
const sources = (): string[] =>
  listDrafts()
    .map(({ spec }) => spec.files[0]!.source)
    .toSorted();

function refuseNextWrite(): void {
  vi.spyOn(localStorage, 'setItem').mockImplementationOnce(() => {
    throw new Error('full');
  });
}

beforeEach(() => void vi.stubGlobal('localStorage', createStorage()));
afterEach(() => vi.unstubAllGlobals());

test('a version 1 draft opens beside unreadable ones', () => {
  localStorage.setItem('lab-draft:a', JSON.stringify(fixture));
  localStorage.setItem('lab-draft:b', JSON.stringify({ ...fixture, version: 2 }));
  localStorage.setItem('lab-draft:c', '{');
  expect(listDrafts().map(({ spec }) => spec)).toEqual([fixture.spec]);
});

test('conflicting edits are both kept, without duplicates', () => {
  const original = saveDraft(program('original'));
  for (const source of ['left', 'right', 'right']) saveDraft(program(source), original);
  expect(sources()).toEqual(['left', 'right']);
});

test('a draft that is too long to run still opens', () => {
  saveDraft(program('x'.repeat(2_000_000)));
  expect(sources()[0]).toHaveLength(2_000_000);
});

test('a draft stays in memory while storage is full', () => {
  refuseNextWrite();
  const draft = saveDraft(program('kept'));
  expect([hasUnsavedDrafts(), sources()]).toEqual([true, ['kept']]);
  saveDraft(draft, draft);
  expect([hasUnsavedDrafts(), sources()]).toEqual([false, ['kept']]);
});

test('deleting a draft saves the ones that storage refused', () => {
  const old = saveDraft(program('old'));
  refuseNextWrite();
  saveDraft(program('new'));
  deleteDraft(old);
  expect([hasUnsavedDrafts(), sources()]).toEqual([false, ['new']]);
});

test('an edit that storage refused does not later overwrite another tab’s edit', () => {
  const original = saveDraft(program('original'));
  refuseNextWrite();
  const refused = saveDraft(program('mine'), original);
  localStorage.setItem(original.key, localStorage.getItem(original.key)!.replace('original', 'theirs'));
  saveDraft(program('mine, edited'), refused);
  expect([hasUnsavedDrafts(), sources()]).toEqual([false, ['mine, edited', 'theirs']]);
});
