import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createStorage } from '#tests/helpers/storage.ts';
import fixture from './build-draft-1.json';
import { FileDraft } from './file-draft.ts';
import { deleteDraft, listDrafts } from './store.ts';

const STARTER = { name: 'api.js', source: 'starter' };

function openTab(owner = 'exercise/demo') {
  const draft = new FileDraft(owner, STARTER);
  draft.subscribe(() => {});
  return draft;
}
const sourceOf = (draft) => draft.getState().file.source;
const versionsOf = (owner) =>
  listDrafts(owner)
    .map(({ spec }) => spec.files[0].source)
    .toSorted();
const notifyTabs = () => window.dispatchEvent(new Event('storage'));

beforeEach(() => {
  vi.stubGlobal('localStorage', createStorage());
  vi.stubGlobal('window', new EventTarget());
});
afterEach(() => {
  listDrafts('exercise/demo').forEach(deleteDraft);
  vi.unstubAllGlobals();
});

test('a second tab follows the first instead of overwriting it', () => {
  const [first, second] = [openTab(), openTab()];
  first.edit('my fix');
  notifyTabs();
  second.edit(`${sourceOf(second)} `);
  expect(versionsOf('exercise/demo')).toEqual(['my fix ']);
});

test('both versions are kept if a tab missed the other’s edit', () => {
  openTab().edit('shared');
  const [first, second] = [openTab(), openTab()];
  first.edit('left');
  second.edit('right');
  expect(versionsOf('exercise/demo')).toEqual(['left', 'right']);
});

test('a new version keeps the old one, even if it is the starter', () => {
  const draft = openTab('build');
  draft.edit('mine');
  draft.add('Our code', STARTER);
  expect([sourceOf(draft), versionsOf('build')]).toEqual(['starter', ['mine', 'starter']]);
});

test('a file that is back at the starter is not stored', () => {
  const draft = openTab();
  draft.edit('changed');
  draft.edit('starter');
  expect(Object.keys(localStorage)).toEqual([]);
});

test('an exercise draft from an earlier release moves to the store, and stays out of the lab’s list', () => {
  localStorage.setItem('exercise-demo', 'old fix');
  expect(sourceOf(openTab())).toBe('old fix');
  expect([localStorage.getItem('exercise-demo'), sourceOf(openTab()), listDrafts()]).toEqual([null, 'old fix', []]);
});

test('with full storage, the earlier draft stays in place and leaving the page asks first', () => {
  localStorage.setItem('exercise-demo', 'old fix');
  vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new Error('full');
  });
  expect(openTab().getState()).toMatchObject({ file: { source: 'old fix' }, isSaved: false });
  expect(localStorage.getItem('exercise-demo')).toBe('old fix');
  expect(window.dispatchEvent(new Event('beforeunload', { cancelable: true }))).toBe(false);
});

test('a version 1 build draft opens', () => {
  localStorage.setItem('lab-draft:a', JSON.stringify(fixture));
  expect(openTab('build').getState().file).toEqual(fixture.spec.files[0]);
});
