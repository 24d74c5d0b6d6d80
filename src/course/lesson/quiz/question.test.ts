import { expect, test } from 'vitest';
import { solve, type Question } from './question.ts';

const NUMBER: Question = {
  kind: 'number',
  prompt: '',
  label: 'n',
  given: [['SET', 'n', 41]],
  answer: (send) => [String(send('INCR', 'n'))],
  why: '',
};

test('a solution is computed after what is given, and shows its commands', () => {
  expect(solve(NUMBER)).toEqual({ answer: ['42'], evidence: [{ command: ['INCR', 'n'], reply: 42 }] });
});
