import { expect, test } from 'vitest';
import { pose } from '#lesson/quiz/posed.ts';
import { QUESTIONS, type QuestionName } from '#lesson/questions/index.ts';
import { createRound } from './round.ts';

const names = Object.keys(QUESTIONS) as QuestionName[];
const questions = names.map((name) => ({ name, lesson: { url: '/', title: 'Lesson' } }));

test.each([1, 13, 61])('asks a new variant of every question, missed ones first (seed %i)', (seed) => {
  const misses = names.slice(-2);
  const round = createRound(questions, ['retired', ...misses], seed);
  const asked = round.map(({ name }) => name);
  expect(asked.toSorted()).toEqual(names.toSorted());
  expect(new Set(asked.slice(0, 2))).toEqual(new Set(misses));
  for (const { name, posed } of round) expect(posed).not.toEqual(pose(name, 1));
});
