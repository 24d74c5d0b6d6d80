import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { CliffChart } from './CliffChart.tsx';
import { estimate } from './estimate.ts';
import { FIELD_NAMES, findProblem, OPENING } from './fields.ts';

function wordsFor(changes) {
  const { headline, details } = estimate({ ...OPENING, ...changes });
  return [headline, ...details].map((line) => line.replaceAll('\u00A0', ' '));
}

test('gives the answer, the answer for twice the traffic and the time to clear a backlog', () => {
  expect(wordsFor({ backlog: '900' })).toEqual([
    'Run 9 jobs at a time',
    'By this estimate, 95% of jobs start within 0.91 s, and the workers are 67% busy.',
    'For twice the traffic, run 16 at a time.',
    'Clearing the backlog takes 10 min while jobs keep arriving. Until then, waits are longer.',
  ]);
  expect(wordsFor({})).toHaveLength(3);
});

test('reads decimals', () => {
  expect(wordsFor({ jobsPerMinute: ' 0.5 ', duration: '.25', target: '1.' })[0]).toBe('Run 1 job at a time');
});

test.each([
  ['0', /above 0|more than 0/],
  ['-3', /above 0|more than 0/],
  ['1,5', /commas/],
  ['1,500', /commas/],
  ['1 500', /such as/],
  ['2 s', /such as/],
  ['0x10', /such as/],
  ['NaN', /such as/],
  ['Infinity', /such as/],
  ['1e999', /too large/],
])('refuses “%s” in every field', (text, problem) => {
  for (const name of FIELD_NAMES) {
    expect(findProblem(name, text)).toMatch(problem);
    expect(wordsFor({ [name]: text }).join(' ')).not.toMatch(/\d/);
  }
});

test('lets only the backlog be empty', () => {
  expect(FIELD_NAMES.filter((name) => !findProblem(name, ' '))).toEqual(['backlog']);
});

test('says when the traffic, or only twice the traffic, is over the limit', () => {
  expect(estimate({ ...OPENING, jobsPerMinute: '3000000' })).toEqual({
    headline: 'Too large to estimate',
    details: [expect.stringContaining('more than 100,000')],
  });
  const [headline, , growth] = wordsFor({ jobsPerMinute: '2000000' });
  expect([headline, growth]).toEqual([expect.stringMatching(/^Run 66,6\d\d jobs/), expect.stringContaining('limit')]);
});

test('writes and draws only ordinary numbers for extreme values', () => {
  const values = ['5e-324', '0.0000001', '7', '1000000000000'];
  for (const jobsPerMinute of values)
    for (const duration of values)
      for (const target of values) {
        const { headline, details, answer } = estimate({ jobsPerMinute, duration, target, backlog: target });
        const chart = renderToStaticMarkup(createElement(CliffChart, { answer }));
        expect([headline, ...details, chart].join(' ')).not.toMatch(/NaN|Infinity|∞|undefined|\de[+-]?\d/);
      }
});
