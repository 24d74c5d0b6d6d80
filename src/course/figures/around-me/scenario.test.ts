import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { aroundMe } from './scenario.ts';

const after = (link: string) => new Replay(aroundMe, link).view().frame;

test('omits the leader from her own page', () => {
  expect(after('1.open-ann').state.shown).toEqual([]);
  expect(after('1.open-ann').sentence).toBe(
    'The page shows no players, because Redis counts index -2 from the end of the board.',
  );
  expect(after('1.open-ann.side-6').state.shown).toEqual(['bob', 'cat', 'dan', 'eve', 'fay', 'gus']);
});

test('returns a shorter range at either end when clamped', () => {
  expect(after('1.way-clamped.open-ann').state.shown).toEqual(['ann', 'bob', 'cat']);
  expect(after('1.way-clamped.open-gus').state.shown).toEqual(['eve', 'fay', 'gus']);
});

test('omits a player who scores between the reads, unless a script makes them atomic', () => {
  expect(after('1.scores-yes').exchanges.map(({ command }) => command[0])).toEqual(['ZREVRANK', 'ZINCRBY', 'ZRANGE']);
  expect(after('1.scores-yes.side-3').sentence).toMatch(/^`dan` had rank 3/);
  expect(after('1.scores-yes').state.shown).toEqual(['ann', 'bob', 'cat', 'eve', 'fay']);
  expect(after('1.scores-yes.way-script').exchanges.map(({ command }) => command[0])).toEqual(['ZINCRBY', 'EVAL']);
  expect(after('1.scores-yes.way-script').state.shown).toEqual(['dan', 'ann', 'bob']);
});

test('names only the ranks that exist', () => {
  expect(after('1.slide-gus').sentence).toBe('`gus` has rank 6, so the page shows ranks 4 to 6.');
});

test('does not credit the challenge about Clamp for a page that a score change broke', () => {
  const { isReached } = aroundMe.goals.find(({ name }) => name === 'missing');
  expect(isReached(new Replay(aroundMe, '1.way-clamped.scores-yes').view().frame)).toBe(false);
});
