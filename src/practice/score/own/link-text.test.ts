import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseLine } from '../formula/line.ts';
import { EXAMPLES } from './examples.ts';
import { writeLinkText } from './link-text.ts';
import { askQuestion, NO_SETTINGS } from './question.ts';
import { readSaved, writeSaved } from './saved-text.ts';

const constant = (name, value) => ({ name, kind: 'constant', value });
const orderOf = (keys, others = []) => ({
  keys: keys.map((name, index) => ({ name, isDescending: index === 0 })),
  isHighestFirst: false,
  others,
});
const names = (limits) => fc.shuffledSubarray(['priority', 'now', 'tier', 'counter', 'STEP', 'end'], limits);
const ask = ({ text, settings, units }) => askQuestion(parseLine(text), settings, undefined, units);

test('holds nothing of an earlier formula', () => {
  const linked = writeLinkText({
    text: 'priority * STEP + now',
    settings: {
      order: orderOf(['acmeTier', 'now'], ['acmeSalt']),
      choices: [constant('acmeSalt', '987654'), constant('STEP', '1e13'), { name: 'acmeTier', max: 987654 }],
    },
    units: [{ name: 'acmeTime', kind: 'seconds' }],
  });
  expect(linked).not.toMatch(/acme|987654/);
  expect(readSaved(linked).settings.choices).toEqual([constant('STEP', '1e13')]);
});

test.each([
  ['a refused line', 'new Redis("redis://admin:hunter2@db:6379")', '1'],
  ['a comment', 'priority * STEP # from redis://admin:hunter2@db', '1'],
  ['a constant', 'priority * STEP', 'redis://admin:hunter2@db'],
])('leaves out a login in %s', (_, text, value) => {
  expect(writeLinkText({ text, settings: { choices: [constant('STEP', value)] } })).not.toMatch(/admin|hunter2/);
});

test.each(EXAMPLES)('leaves the example “$title” unchanged', ({ title, text }) => {
  const saved = { text, settings: NO_SETTINGS, example: title };
  expect(writeLinkText(saved)).toBe(writeSaved(saved));
});

test('asks the recipient the same question', async () => {
  const few = names({ minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(few, few, names(), names(), names({ maxLength: 2 }), (used, keys, others, ranged, constants) => {
      const choices = [
        ...constants.map((name) => constant(name, '1000')),
        ...ranged.filter((name) => !constants.includes(name)).map((name) => ({ name, min: 2, max: 50 })),
      ];
      const saved = { text: used.join(' * 1e4 + '), settings: { order: orderOf(keys, others), choices } };
      expect(ask(readSaved(writeLinkText(saved)))).toEqual(ask(saved));
    }),
    { seed: 1, numRuns: 2000 },
  );
});
