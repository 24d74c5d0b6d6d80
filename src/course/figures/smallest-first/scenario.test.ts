import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { KEY, smallestFirst } from './scenario.ts';

const after = (link: string) => new Replay(smallestFirst, link).view().frame;

test('runs jobs by score and breaks ties by name', () => {
  const { taken } = after(`1.score-password-1.score-backup-3${'.run'.repeat(6)}`).state;
  expect(taken.map(({ member }) => member)).toEqual(['password', 'backup', 'newsletter', 'report', 'invoice']);
});

test('starts again with the original scores', () => {
  const { keys, state } = after('1.score-password-1.run.run.again');
  expect([keys.sortedSet(KEY), state.taken]).toEqual([after('').keys.sortedSet(KEY), []]);
});

test('does not bring back a job that has run', () => {
  expect(after('1.run.score-newsletter-1').keys.sortedSet(KEY)).toEqual(after('1.run').keys.sortedSet(KEY));
});
