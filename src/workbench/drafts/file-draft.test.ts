import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createStorage } from '#tests/helpers/storage.ts';
import fixture from './build-draft-1.json';
import { FileDraft } from './file-draft.ts';
import { deleteDraft, listDrafts } from './store.ts';

const STARTER = { name: 'api.js', source: 'starter' };

function openTab(owner = 'exercise/demo', starter = STARTER) {
  const draft = new FileDraft(owner, starter);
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
  first.edit('shared left');
  second.edit('shared right');
  expect(versionsOf('exercise/demo')).toEqual(['shared left', 'shared right']);
});

test('a new version keeps the old one, even if it is the starter', () => {
  const draft = openTab('build');
  draft.edit('mine');
  draft.add('Our code', STARTER);
  expect([sourceOf(draft), versionsOf('build')]).toEqual(['starter', ['mine', 'starter']]);
});

test('a reset keeps the code as a version, which survives a reload and more typing', () => {
  const [first, second] = [openTab(), openTab()];
  first.edit('mine');
  notifyTabs();
  first.reset();
  notifyTabs();
  const reloaded = openTab();
  expect([sourceOf(reloaded), sourceOf(second)]).toEqual(['starter', 'mine']);
  reloaded.edit('starter!');
  expect(versionsOf('exercise/demo')).toEqual(['mine', 'starter!']);
});

test('undoing a reset returns to the earlier version and edits it in place', () => {
  const draft = openTab();
  draft.edit('mine');
  draft.reset();
  draft.getState().notice.undo();
  draft.edit(`${sourceOf(draft)}!`);
  expect([sourceOf(openTab()), versionsOf('exercise/demo')]).toEqual(['mine!', ['mine!', 'starter']]);
});

test('a version that another tab deleted stays in the editor with a warning, and can be restored', () => {
  openTab().edit('mine');
  const [first, second] = [openTab(), openTab()];
  first.discardDraft(first.getState().draft);
  notifyTabs();
  expect(second.getState()).toMatchObject({ file: { source: 'mine' }, notice: { isProblem: true } });
  second.getState().notice.undo();
  expect(versionsOf('exercise/demo')).toEqual(['mine']);
});

test('a file that is back at the starter is not stored', () => {
  const draft = openTab();
  draft.edit('starter!');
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

test('keeps replaced code even if the editor reports only the new text', () => {
  const draft = openTab();
  draft.edit('mine');
  draft.edit('pasted');
  expect(versionsOf('exercise/demo')).toEqual(['mine', 'pasted']);
});

test('reports a changed starter through edits and reloads, until the code is reset', () => {
  const changed = { ...STARTER, source: 'new starter' };
  openTab('build').edit('mine');
  expect(openTab('build').getState().starterChange).toBeUndefined();
  openTab('build', changed).edit('mine!');
  const draft = openTab('build', changed);
  expect(draft.getState().starterChange).toBe('certain');
  draft.reset();
  draft.edit('new starter!');
  expect(openTab('build', changed).getState().starterChange).toBeUndefined();
  expect(versionsOf('build')).toEqual(['mine!', 'new starter!']);
});

test.each([
  ['exercise/auction', 'possible'],
  ['exercise/reminders', 'possible'],
  ['exercise/refunds', undefined],
])('reports the starter change of an edited %s draft without a hash as %s', (owner, change) => {
  localStorage.setItem('lab-draft:a', JSON.stringify({ ...fixture, owner }));
  openTab(owner).edit('edited');
  expect(openTab(owner).getState().starterChange).toBe(change);
});
