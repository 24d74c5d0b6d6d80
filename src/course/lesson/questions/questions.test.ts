import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ErrorReply } from '#engine/redis/index.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { isRight, readNumber, startingOrder } from '../quiz/answer.ts';
import { solve } from '../quiz/question.ts';
import { expectSameReplies } from '../testing/same-replies.ts';
import { pose } from '../quiz/posed.ts';
import { QUESTIONS } from './index.ts';
import { REASONING } from './reasoning/index.ts';

const SEEDS = Array.from({ length: 200 }, (_, index) => index + 1);

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

const FOLDER = 'src/course/lesson/questions';
const files = globSync('*.ts', { cwd: FOLDER }).filter((file) =>
  readFileSync(`${FOLDER}/${file}`, 'utf8').match(/^export const \w+: QuestionMaker = /m),
);

test.each(files)('%s is in index.ts', (file) => {
  const name = basename(file, '.ts');
  expect(
    Object.keys(QUESTIONS),
    `${FOLDER}/${file} cannot be asked: add '${name}' to QUESTIONS in index.ts.`,
  ).toContain(name);
});

/** The share of variants that the most common value has. */
const topShare = (values) =>
  Math.max(
    ...Map.groupBy(values, String)
      .values()
      .map((group) => group.length),
  ) / values.length;

test('reasoning questions with the same seed have their answers in different positions', () => {
  for (const seed of SEEDS) {
    const posed = Object.keys(REASONING).map((name) => pose(name, seed));
    const positions = posed.map(({ asked, answer }) => asked.options.indexOf(answer[0]));
    // Lessons open with seed 1.
    expect(topShare(positions)).toBeLessThanOrEqual(seed === 1 ? 0.4 : 0.6);
  }
});

describe.each(Object.keys(REASONING))('%s', (name) => {
  const { asked, answer } = pose(name, 1);

  test('has feedback for each of at least two wrong options', () => {
    const wrong = asked.options.filter((option) => option !== answer[0]);
    expect(wrong.length).toBeGreaterThanOrEqual(2);
    for (const text of [asked.why, ...asked.options, ...wrong.map((option) => asked.feedback[option])]) {
      expect(text).toMatch(/[.?]$/);
      expect(text.split('`').length % 2).toBe(1);
    }
  });

  test('does not give its answer away by length', () => {
    const longestWrong = Math.max(
      ...asked.options.filter((option) => option !== answer[0]).map(({ length }) => length),
    );
    expect(answer[0].length).toBeLessThanOrEqual(longestWrong * 1.1);
  });
});

describe.each(Object.entries(QUESTIONS).filter(([name]) => !(name in REASONING)))('%s', (name, make) => {
  const asked = SEEDS.map((seed) => make(seed));

  test('has one right answer among those that can be given', () => {
    for (const question of asked) {
      const { answer } = solve(question);
      expect(isRight(question, answer, answer)).toBe(true);
      switch (question.kind) {
        case 'pick':
          expect(new Set(question.options).size).toBe(question.options.length);
          expect(question.options.length).toBeGreaterThan(2);
          expect(answer).toHaveLength(1);
          expect(question.options).toContain(answer[0]);
          break;
        case 'number':
          expect(answer).toHaveLength(1);
          expect(readNumber(answer[0]!)).toBe(Number(answer[0]));
          break;
        case 'order':
          expect(new Set(answer).size).toBe(question.items.length);
          expect(answer.toSorted()).toEqual(question.items.toSorted());
          expect(isRight(question, startingOrder(question, answer), answer)).toBe(false);
      }
    }
  });

  test('explains it by commands that succeed, and a sentence', () => {
    for (const question of asked) {
      const { evidence } = solve(question);
      expect(evidence.length).toBeGreaterThan(0);
      for (const { reply } of evidence) expect(reply).not.toBeInstanceOf(ErrorReply);
      expect(question.why).toMatch(/^[A-Z`].+[.]$/);
      expect(`${question.prompt}${question.why}`.split('`').length % 2).toBe(1);
    }
  });

  test('is another one each time, and the same for the same seed', () => {
    const texts = SEEDS.map((seed) => JSON.stringify(make(seed)));
    for (const [index, text] of texts.entries()) expect(text).not.toBe(texts[index - 1]);
    expect(texts[6]).toBe(JSON.stringify(make(7)));
  });

  test('cannot be guessed, because neither its answer nor the answer’s position hardly varies', () => {
    const variants = SEEDS.map((seed) => pose(name, seed));
    expect(topShare(variants.map(({ answer }) => answer))).toBeLessThanOrEqual(0.6);
    const positions = variants.map(({ asked: shown, answer }) => {
      const listed = shown.kind === 'pick' ? shown.options : shown.kind === 'order' ? shown.items : undefined;
      return listed ? answer.map((item) => listed.indexOf(item)) : answer;
    });
    expect(topShare(positions)).toBeLessThanOrEqual(0.6);
  });

  test('gets the same replies from the real server', async () => {
    for (const question of asked) {
      const given = question.given.map((words) => words.map(String));
      await expectSameReplies(real, [...given, ...solve(question).evidence.map(({ command }) => command)]);
    }
  });
});
