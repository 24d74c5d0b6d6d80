import { describe, expect, test } from 'vitest';
import { STEPS } from '#practice/build/steps/index.ts';
import { LEVELS } from '#practice/score/levels/levels.ts';
import { toStored } from '#workbench/drafts/store.ts';
import { BUILD_PATH } from '#progress/build-steps.ts';
import { moves, parseItem, type Item } from '#progress/move-table.ts';
import { MOVES } from '#progress/moves.ts';
import { parseProgress } from '#progress/progress-format.ts';
import { pageProgress, type Progress } from '#progress/progress.ts';
import { SCORE_PATH } from '#progress/score-levels.ts';
import { questionsOn } from '#site/build/course-files.ts';
import { coursePage } from '#site/course-map.ts';
import { readFile } from '#site/progress/file-format.ts';
import { figuresOn, listChallenges } from './figures.ts';
import { readList } from './releases.ts';

const FIELDS = [
  ['question', 'right'],
  ['challenge', 'goals'],
] as const;

async function exists(kind: 'question' | 'challenge', { path, name }: Item): Promise<boolean> {
  const page = coursePage(path);
  if (kind === 'question') return page !== undefined && questionsOn(page).includes(name);
  if (path === BUILD_PATH) return STEPS.some((step) => `build/${step.name}` === name);
  if (path === SCORE_PATH) return LEVELS.some(({ id }) => `score/${id}` === name);
  return (await Promise.all(figuresOn(path).map(listChallenges))).flat().includes(name);
}

describe.each(readList('storage'))('$release', ({ progressFile, localStorage }) => {
  test.each([
    ['downloaded', progressFile, async (json) => (await readFile(new Blob([json]))).backup],
    ['stored', localStorage.progress, parseProgress],
  ])('%s progress opens whole', async (_, json, open) => {
    const { version, last, pages } = JSON.parse(json) as Progress;
    const progress = (await open(json)).progress;
    const [before, after] = [pages, progress.pages].map((all) => Object.values(all).flatMap(({ goals = [] }) => goals));
    expect(after).toHaveLength(before.length);
    expect(coursePage(progress.last!)?.url).toBe(moves.resolvePage(last!, version));
    for (const [path, page] of Object.entries(pages)) {
      const current = moves.resolvePage(path, version);
      // A challenge reached in an embed or a field note is stored under that path, which is not a lesson's.
      if (/^\/field-notes\/./.test(current)) expect(figuresOn(current), path).not.toEqual([]);
      else if (!current.startsWith('/embed/')) expect(coursePage(current), path).toBeDefined();
      if (page.read) expect(pageProgress(progress, current).read, path).toBe(true);
      for (const [kind, field] of FIELDS) {
        for (const name of page[field] ?? []) {
          const item = moves.resolve(kind, { path, name }, version);
          expect(pageProgress(progress, item.path)[field]).toContain(item.name);
          expect
            .soft(await exists(kind, item), `check ${kind} ${path}#${name} in src/progress/moves.ts`)
            .toBe(!item.isRetired);
        }
      }
    }
    expect(parseProgress(JSON.stringify(progress))).toEqual({ progress });
  });

  test('the downloaded file keeps its drafts and missed questions', async () => {
    const { drafts = [], misses = [] } = JSON.parse(progressFile);
    const { backup } = await readFile(new Blob([progressFile]));
    expect(backup.misses).toEqual(misses);
    expect(backup.drafts.map(toStored)).toEqual(drafts);
  });
});

test('no move is listed twice', () => {
  const keys = MOVES.map(({ kind, from }) => `${kind} ${from}`);
  expect(keys).toEqual([...new Set(keys)]);
});

test('every moved question and challenge has left its page, and arrived unless retired', async () => {
  for (const { kind, from } of MOVES) {
    if (kind !== 'question' && kind !== 'challenge') continue;
    const item = moves.resolve(kind, parseItem(from));
    expect.soft(await exists(kind, parseItem(from)), from).toBe(false);
    if (item.path) expect.soft(await exists(kind, item), from).toBe(!item.isRetired);
  }
});
