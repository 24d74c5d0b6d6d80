import { expect, test } from 'vitest';
import { parseLine } from '../formula/line.ts';
import { finish } from '../search/find-pair.ts';
import { check } from './check.ts';
import { RANGES } from './inputs.ts';
import { askQuestion, NO_SETTINGS } from './question.ts';
import { describeAnswer } from './verdict.ts';

function judge(text) {
  const question = askQuestion(parseLine(text), NO_SETTINGS);
  const answer = finish(check(parseLine(text), question));
  return { ...answer, text: describeAnswer(answer, question).text };
}

test('gives the wrap of a score like BullMQ’s, and names rounding as the cause of its lower limit', () => {
  expect(judge('timestamp * 4096 + (jobId % 4096)').text).toMatch(
    /`jobId` wrap around at 4,096.*`jobId` is below 4\. The limit on `jobId` comes from rounding in 2039/,
  );
});

/** Counts up to the first id that doesn't score above the one before it, at each end of the range of times. */
function findFirstFault(step, modulus) {
  const { min, max } = RANGES.milliseconds;
  const times = Array.from({ length: 16 }, (_, offset) => [min + offset, max - offset]).flat();
  const score = (time, id) => time * step + (id % modulus);
  for (let id = 2; ; id++) {
    const time = times.find((one) => score(one, id) <= score(one, id - 1));
    if (time) return { id, isRounding: id % modulus !== 0 };
  }
}

test.each([
  [10, 10],
  [100, 1000],
  [1000, 1000],
  [1024, 1024],
  [4000, 4000],
  [4096, 256],
  [4096, 4096],
  [4500, 4500],
  [5000, 777],
])('agrees with brute force about timestamp * %i + jobId %% %i', (step, modulus) => {
  const { limits, text } = judge(`timestamp * ${step} + jobId % ${modulus}`);
  const { id, isRounding } = findFirstFault(step, modulus);
  expect(limits).toMatchObject([{ name: 'jobId', value: id }]);
  expect(text).toContain(`wrap around at ${modulus.toLocaleString('en-GB')},`);
  const year = new Date(2 ** 53 / step).getUTCFullYear();
  expect(/rounding in (\d+)/.exec(text)?.[1]).toBe(isRounding ? String(year) : undefined);
});

test.each([
  ['timestamp * 2 + seq % 2', 'wrap around at 2,'],
  ['timestamp * 1000 + (seq + 5) % 1000', 'wrap around at 995,'],
  ['timestamp * 4096 + (seq % 4096) % 100', 'wrap around at 100,'],
  ['priority * 1e9 + now % 1e9', '`now` wrap around, so'],
  ['priority * 10 + seq % 1000', '`seq` spills into `priority`'],
  ['timestamp * 65536 + seq % 65536', 'round to the same number'],
])('names the cause in %s', (text, cause) => {
  expect(judge(text).text).toContain(cause);
});
