import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseLine } from '../formula/line.ts';
import { EXAMPLES } from './examples.ts';
import { readBound, readGap } from './field-text.ts';
import { RANGES } from './inputs.ts';
import { writeLinkText } from './link-text.ts';
import { askQuestion, chooseInput, chooseOrder, NO_SETTINGS } from './question.ts';
import { findLinkProblem, readSaved, salvageFormula, writeSaved } from './saved-text.ts';

const PRIORITY = { name: 'priority', kind: 'whole', min: 1, max: 10 };
const NOW = { name: 'now', kind: 'milliseconds', min: 1_767_225_600_000, max: 2_208_988_800_000 };
const keysOf = (order) => order.split(' ').map((key) => ({ name: key.replace('-', ''), isDescending: key[0] === '-' }));

/** Writes a text as the first release of this tab did. */
const firstFormat = (text, variables, order, isHighestFirst = false) =>
  JSON.stringify({ text, ordering: { variables, keys: keysOf(order), isHighestFirst } });

function open(saved) {
  const { text, settings, example } = readSaved(saved);
  return askQuestion(parseLine(text), settings, EXAMPLES.find(({ title }) => title === example)?.guesses);
}

const SAVED = {
  text: 'priority * 1e13 + time.time()',
  settings: {
    order: { keys: keysOf('priority time.time()'), isHighestFirst: false, others: [] },
    choices: [PRIORITY, { name: 'WEIGHT', kind: 'constant', value: '1e3' }],
  },
};

const FLAGGED = '(isPremium ? 0 : 1) * 1e13 + now';

test.each([
  firstFormat(FLAGGED, [{ name: 'isPremium', kind: 'whole', min: 0, max: 1000 }, NOW], '-isPremium now'),
  JSON.stringify({ text: FLAGGED, settings: { choices: [] } }),
])('keeps the range that a released text opened with, even when it is confirmed or shared again (%#)', (released) => {
  const saved = readSaved(released);
  const question = open(released);
  const confirmed = writeSaved({ ...saved, settings: chooseOrder(saved.settings, question, question) });
  for (const text of [released, confirmed, writeLinkText(saved)])
    expect(open(text).inputs[0]).toMatchObject({ name: 'isPremium', min: 0, max: 1000, isRangeGuessed: true });
});

test('guesses a flag in a new draft and its link, and refuses a later format', () => {
  const saved = { text: FLAGGED, settings: NO_SETTINGS };
  for (const text of [writeSaved(saved), writeLinkText(saved)])
    expect(open(text).inputs[0]).toMatchObject({ min: 0, max: 1, isRangeGuessed: true });
  expect(readSaved(writeSaved(saved).replace('"version":3', '"version":4'))).toBeUndefined();
});

test('reads back what it writes', () => {
  expect(readSaved(writeSaved(SAVED))).toEqual(SAVED);
});

test('reads back a suggestion’s units, and refuses damaged ones', () => {
  const suggested = { ...SAVED, units: [{ name: 'now', kind: 'seconds' }] };
  expect(readSaved(writeSaved(suggested))).toEqual(suggested);
  for (const units of ['seconds', [null], [{ name: 'now', kind: 'constructor' }]])
    expect(readSaved(writeSaved({ ...SAVED, units }))).toBeUndefined();
});

test.each([
  ['{', ''],
  ['"whole"', '"constructor"'],
  ['"min":1', '"min":0.5'],
  ['"min":1', '"min":1,"maxGap":-1'],
  ['"name":"priority"', '"name":"`"'],
  ['"keys":[', '"keys":[null,'],
  ['1e13', '1'.repeat(500)],
])('refuses a link in either format in which %s is damaged (%#)', (from, to) => {
  for (const text of [writeSaved(SAVED), firstFormat('priority * 1e13 + now', [PRIORITY, NOW], 'priority now')]) {
    expect(findLinkProblem(text)).toBeUndefined();
    expect(findLinkProblem(text.replace(from, to))).toBeDefined();
  }
});

test('treats the first format’s copy of an example’s settings as guesses', () => {
  const counter = { name: 'counter', kind: 'counter', min: 1, max: 5e9 };
  const bullmq = (text) => open(firstFormat(text, [{ ...PRIORITY, max: 1000 }, counter], 'priority counter'));
  expect(bullmq(EXAMPLES[1].text).inputs).toMatchObject([{ max: 1000, isRangeGuessed: true }, { max: 5e9 }]);
  expect(bullmq('priority * 1e9 + counter').inputs[0]).toMatchObject({ max: 10, isRangeGuessed: true });
  expect(open(firstFormat('-priority * 1e13 + now', [PRIORITY, NOW], 'priority now'))).toMatchObject({
    keys: keysOf('-priority now'),
    isOrderGuessed: true,
  });
});

test('keeps the order, ranges, unit and gap that a reader chose in the first format', () => {
  const now = { name: 'now', kind: 'seconds', min: 1_767_225_600, max: 2_208_988_800, maxGap: 60 };
  const question = open(firstFormat('priority * 1e6 + now', [{ ...PRIORITY, max: 1000 }, now], '-priority -now', true));
  expect(question).toMatchObject({
    keys: keysOf('-priority -now'),
    isHighestFirst: true,
    isOrderGuessed: false,
    inputs: [
      { max: 1000, isRangeGuessed: false },
      { ...now, isKindGuessed: false },
    ],
  });
});

test.each([
  [{ ...NOW, name: 'now_ns' }, { kind: 'nanoseconds' }],
  [
    { ...NOW, name: 'at_us', maxGap: 5 },
    { kind: 'microseconds', maxGap: 5000 },
  ],
  [{ name: 'millis', kind: 'whole', min: 0, max: 1000 }, { kind: 'milliseconds' }],
  [
    { name: 'millis', kind: 'whole', min: 0, max: 999 },
    { kind: 'whole', max: 999 },
  ],
])('corrects a kind that the first format guessed, but not one that was chosen (%#)', (variable, expected) => {
  const saved = firstFormat(`priority * 1e13 + ${variable.name}`, [PRIORITY, variable], `priority ${variable.name}`);
  expect(open(saved).inputs[1]).toMatchObject(expected);
});

test('reads the first format’s range of one value as a constant', () => {
  const variables = [PRIORITY, NOW, { name: 'K', kind: 'whole', min: 1e13, max: 1e13 }];
  const { inputs } = open(firstFormat('priority * K + now', variables, 'priority now'));
  expect(inputs[2]).toMatchObject({ kind: 'constant', value: '10000000000000' });
});

test('stores a deadline under its released name', () => {
  const saved = { text: 'now', settings: { choices: [{ name: 'now', isDeadline: true }] } };
  expect(writeSaved(saved)).toContain('{"name":"now","isChosen":true}');
  expect(readSaved(writeSaved(saved))).toEqual(saved);
});

test('recovers the formula from a text whose settings are damaged or cut off', () => {
  const text = 'job["p"] * 1e13 + now';
  const whole = writeSaved({ ...SAVED, text });
  for (const damaged of [whole.replace('"min":1', '"min":1e300'), whole.slice(0, 60)]) {
    expect(readSaved(damaged)).toBeUndefined();
    expect(salvageFormula(damaged)).toEqual({ text, settings: NO_SETTINGS });
  }
  expect(salvageFormula('{"te')).toBeUndefined();
});

/** Does what the editor's field does, or returns undefined if the field refuses the text. */
function apply(settings, question, { field, index, kind, typed: text }) {
  const input = question.inputs[index % question.inputs.length];
  const range = { kind: input.kind, min: input.min, max: input.max };
  const [bound, gap] = [readBound(input, text), readGap(input, text)];
  if (field === 'order') return chooseOrder(settings, question, question);
  if (field === 'end') return chooseOrder(settings, question, { ...question, isHighestFirst: true }, true);
  const change = {
    min: bound !== undefined && { ...range, min: bound },
    max: bound !== undefined && { ...range, max: bound },
    gap: gap && { kind: input.kind, ...gap },
    kind: { kind },
    value: { kind: 'constant', value: text },
    deadline: { isDeadline: !input.isDeadline },
    confirm: range,
  }[field];
  return change ? chooseInput(settings, input, change) : undefined;
}

test('whatever the editor can produce survives saving and loading', async () => {
  const formula = fc.constantFrom(
    'tier * 1e16 + time.Now().UnixMicro()',
    'weight * 86400 + 17',
    "$job['p'] * MAX + microtime(true)",
    'this.#seq + new Date(job.at).getTime() + delayMs',
    '@p * 1e13 + Time.now.to_f + now_ns + größe',
  );
  const typed = fc.oneof(
    fc.constantFrom('', '0', '-0', '-5', '2**53', '2**53 - 1', '1e300', '0.5', '1 d', '999999999 d', '-1 min'),
    fc
      .date({ min: new Date('0000-01-01'), max: new Date('9999-12-31'), noInvalidDate: true })
      .map((date) => date.toJSON().slice(0, 10)),
  );
  const edit = fc.record({
    field: fc.constantFrom('min', 'max', 'gap', 'kind', 'value', 'deadline', 'confirm', 'order', 'end'),
    index: fc.nat(),
    kind: fc.constantFrom(...Object.keys(RANGES)),
    typed,
  });

  await fc.assert(
    fc.property(formula, fc.array(edit, { maxLength: 8 }), (text, edits) => {
      let settings = NO_SETTINGS;
      for (const step of edits) {
        settings = apply(settings, askQuestion(parseLine(text), settings), step) ?? settings;
        // The copy turns −0 into 0, as saving does.
        expect(readSaved(writeSaved({ text, settings }))).toEqual(JSON.parse(JSON.stringify({ text, settings })));
      }
    }),
    { numRuns: 1500, seed: 2255 },
  );
});
