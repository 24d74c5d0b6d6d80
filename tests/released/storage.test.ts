/** Opens the released lab links and localStorage items. progress.test.ts opens the progress. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { FileDraft } from '#workbench/drafts/file-draft.ts';
import { EXERCISES } from '#practice/exercises/catalogue.ts';
import { run } from '#engine/runtime/run.ts';
import { addDraft, findLastDraft, listDrafts, type Draft } from '#workbench/drafts/store.ts';
import { decodeLink } from '#tools/lab/share/link.ts';
import { getMisses } from '#progress/misses.ts';
import { getRoute } from '#progress/route.ts';
import { REVIEW_QUESTIONS } from '#site/review/topics.ts';
import { createStorage } from '../helpers/storage.ts';
import { readList, storedUnder } from './releases.ts';

/** The theme and the playback speed need a browser, so e2e/moved.spec.ts tests those. */
const TESTED_KEYS =
  /^(?:progress|starlight-theme|playback-speed|route|missed-questions|lab-draft:.+|last-draft:.+|exercise-.+)$/;

describe.each(readList('storage'))('localStorage of $release', (sample) => {
  const stored = sample.localStorage;

  beforeEach(() => {
    vi.stubGlobal('localStorage', createStorage(stored));
    vi.stubGlobal('location', { search: '' });
  });
  afterEach(() => vi.unstubAllGlobals());

  test('has no item that goes untested', () => {
    expect(Object.keys(stored).filter((key) => !TESTED_KEYS.test(key))).toEqual([]);
  });

  if (stored['route']) test('keeps the route', () => expect(getRoute()).toBe(stored['route']));

  if (stored['missed-questions']) {
    test('keeps the missed questions', () => {
      expect(getMisses().join(' ')).toBe(stored['missed-questions']);
      const known = REVIEW_QUESTIONS.flatMap(({ name, replaces }) => [name, ...replaces]);
      expect(known).toEqual(expect.arrayContaining(getMisses()));
    });
  }

  test.each(storedUnder('lab-draft:', sample))('opens the lab draft %s whole', (id, json) => {
    const { title, savedAt, spec, owner, starterHash } = JSON.parse(json) as Draft;
    expect(listDrafts(owner)).toContainEqual({ key: `lab-draft:${id}`, title, savedAt, spec, owner, starterHash });
  });

  test.each(storedUnder('last-draft:', sample))(
    'reopens the last draft of %s, even if another is newer',
    (name, key) => {
      const owner = name === 'lab' ? undefined : name;
      addDraft({ ...JSON.parse(stored[key]), title: 'Newer', savedAt: Number.MAX_SAFE_INTEGER });
      expect(listDrafts(owner)[0].title).toBe('Newer');
      expect(findLastDraft(owner).key).toBe(key);
    },
  );

  test.each(storedUnder('exercise-', sample))('opens the exercise draft of %s whole', (name, source) => {
    vi.stubGlobal('window', new EventTarget());
    const draft = new FileDraft(`exercise/${name}`, EXERCISES.get(name)!.starter);
    draft.subscribe(() => {})();
    expect(draft.getState().file.source).toBe(source);
  });
});

test.each(readList('lab'))('the lab link of $release prints the same output', async (lab) => {
  const { lines, errors } = await run(await decodeLink(lab.link.split('#')[1]!));
  expect(errors).toEqual([]);
  expect(lines.map(({ text }) => text).join('\n')).toBe(lab.console);
});
