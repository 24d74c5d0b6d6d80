import * as fc from 'fast-check';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { judgeText, LEVELS } from '../levels/levels.ts';
import { ScoreStage } from './ScoreStage.tsx';

const NUMBERS = ['0', '1', '(-3)', '0.1', '1000', '1e13', '1e300', '5e-324'];

test.each(LEVELS)('draws or refuses any formula in $id', async (level) => {
  const operand = fc.oneof(
    fc.constantFrom(...NUMBERS),
    fc.constantFrom(...Object.keys(level.variables), `(${level.answer})`),
  );
  const operator = fc.constantFrom('+', '-', '*', '/', '%', '**', '<');
  await fc.assert(
    fc.property(fc.tuple(operand, operator, operand, operator, operand), (words) => {
      const { problem, fault = '', pictures } = judgeText(level, words.join(' '));
      const shown = problem ?? fault + renderToStaticMarkup(createElement(ScoreStage, { picture: pictures[0] }));
      expect(shown).toMatch(problem ? /^The formula gives/ : /^(?!.*(?:NaN|undefined|Infinity)).*data-member/s);
    }),
    { numRuns: 25 },
  );
});
