import * as fc from 'fast-check';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { CliffChart } from './CliffChart.tsx';
import { estimate, formatBeside, formatEstimate, waitWith } from './estimate.ts';
import { FIELD_NAMES, OPENING, readField } from './fields.ts';

function wordsFor(changes) {
  const { headline, details } = estimate({ ...OPENING, ...changes });
  return [headline, ...details].map((line) => line.replaceAll('\u00A0', ' '));
}

const wordsOf = (jobsPerMinute, duration, target, backlog = '') =>
  wordsFor({ jobsPerMinute, duration, target, backlog });
const read = (name, text) => readField(name, { ...OPENING, [name]: text });

test('repeats the numbers, and says where the answer stops keeping up', () => {
  expect(wordsOf('6000', '3', '0.5')).toEqual([
    'Run 313 jobs at a time',
    'This assumes that jobs arrive at random (6,000 a minute), take 3 s and can wait 0.5 s.',
    expect.stringMatching(/^About 95% of jobs start within 0\.\d+ s\.$/),
    'The workers stop keeping up at 6,260 a minute.',
    expect.stringMatching(/^For twice the traffic, run 6\d\d at a time\.$/),
  ]);
});

test('says how long a backlog takes at larger sizes, and promises the usual wait only afterwards', () => {
  const words = wordsOf('59', '5', '600', '20000');
  expect(words).toHaveLength(6);
  expect(words.slice(2, 4)).toEqual([
    'Clearing a backlog of 20,000 takes 14 days, or 26 h if you run 6, or 5.5 h if you run 10.',
    'Once it has cleared, about 95% of jobs start within 3 min.',
  ]);
  expect(wordsOf('40', '45', '60', '5000')[2]).toBe(
    'Clearing a backlog of 5,000 takes 31 h, or 110 min if you run 63.',
  );
  expect(['', '20000'].map((backlog) => estimate({ ...OPENING, backlog }).isBehind)).toEqual([false, true]);
});

test('sizes a batch that has no new arrivals', () => {
  expect(wordsOf('0', '2', '3600', '100000')).toEqual([
    'Run 56 jobs at a time to finish in 60 min',
    'This assumes a batch of 100,000, at 2 s a job, and no new arrivals.',
    'The last job finishes within your deadline of 60 min.',
    'The batch takes 60 min, or 30 min if you run 112.',
  ]);
  expect(wordsOf('0', '30', '30', '3')[0]).toBe('Run 3 jobs at a time to finish in 30 s');
  expect(wordsOf('0', '30', '30', '1M')[0]).toBe('Too large to estimate');
});

test.each([
  ['30 min', '1 h', '300', 150],
  ['10 min', '1 h', '100', 17],
  ['25 min', '1 h', '7', 4],
])('finishes jobs of %s within %s, when there are %s, with the fewest slots', (duration, target, backlog, slots) => {
  const { answer } = estimate({ jobsPerMinute: '0', duration, target, backlog });
  expect(answer.slots).toBe(slots);
  expect(waitWith(slots, answer)).toBeLessThanOrEqual(3600);
  expect(waitWith(slots - 1, answer)).toBeGreaterThan(3600);
});

test('rounds a time that is near the deadline or the acceptable wait in the same way', () => {
  expect(wordsOf('0', '60', '105 min', '5000')).toEqual([
    'Run 48 jobs at a time to finish in 105 min',
    'This assumes a batch of 5,000, at 60 s a job, and no new arrivals.',
    'The last job finishes within your deadline of 105 min.',
    'The batch takes 105 min, or 53 min if you run 96.',
  ]);
  const { answer } = estimate({ jobsPerMinute: '0', duration: '60', target: '105 min', backlog: '5000' });
  expect(renderToStaticMarkup(createElement(CliffChart, { answer }))).toContain('48 jobs at a time: 105\u00A0min');
  expect(wordsOf('30', '1', '106', '53').slice(0, 3)).toEqual([
    'Run 1 job at a time to catch up in 106 s',
    expect.stringContaining('can wait 106 s'),
    'Clearing a backlog of 53 takes 106 s, or 35 s if you run 2.',
  ]);
  expect(wordsOf('30', '1', '4.61')).toContain('About 95% of jobs start within 4.61 s.');
});

const UNITS = { ms: 0.001, s: 1, min: 60, h: 3600, days: 86_400 };

function toSeconds(shown) {
  const [value, unit] = shown.split('\u00A0');
  return Number((value * UNITS[unit]).toPrecision(12));
}

test('never rounds a time to the other side of the target, in any unit', async () => {
  const targets = fc
    .tuple(fc.integer({ min: 200, max: 30_000 }), fc.constantFrom(...Object.values(UNITS)))
    .map(([hundredths, unit]) => (hundredths / 100) * unit);
  await fc.assert(
    fc.property(targets, fc.integer({ min: -600, max: 600 }), (target, offset) => {
      const time = toSeconds(formatBeside(target * (1 + offset / 10_000), target));
      expect([0, Math.sign(offset)]).toContain(Math.sign(time - toSeconds(formatEstimate(target, 4))));
    }),
    { numRuns: 200 },
  );
});

test('gives no size if one job takes longer than the deadline', () => {
  expect(estimate({ jobsPerMinute: '0', duration: '90 min', target: '1 h', backlog: '3' })).toEqual({
    headline: 'One job takes longer than the deadline',
    details: ['A job takes 90\u00A0min, and the deadline is 60\u00A0min.', 'No number of workers can meet it.'],
  });
});

test('puts the time that a backlog takes in the headline', () => {
  expect(wordsOf('1200', '1.5', '5', '50000')[0]).toBe('Run 31 jobs at a time to catch up in 21 h');
});

test('asks for a batch’s deadline until the wait has been changed', () => {
  const batch = { ...OPENING, jobsPerMinute: '0', duration: '3', backlog: '100000' };
  expect(estimate(batch)).toEqual({ headline: 'Enter your deadline', details: expect.any(Array) });
  expect(estimate({ ...batch, duration: '1', target: '1 s' }).answer.slots).toBe(100_000);
  expect(estimate({ ...batch, jobsPerMinute: '1' }).answer).toBeDefined();
});

test('does not round a quotient down because of a floating-point error', () => {
  expect(wordsOf('0', '0.1', '0.3', '1000')[0]).toMatch(/^Run 334 jobs/);
  expect(wordsOf('0', '100ms', '300ms', '300')[0]).toMatch(/^Run 100 jobs/);
  expect(wordsOf('5900', '0.07', '60')).toContain('The workers stop keeping up at 6,000 a minute.');
});

test.each([
  [
    'jobsPerMinute',
    1200,
    [
      '1200',
      '1 200',
      '1\u202F200',
      '1’200',
      '\u200E1200',
      '1.2k',
      '1,2 k',
      '20/s',
      '20 rps',
      '20 req/sec',
      '72k per hour',
      '1.200,0',
      '1,200.0',
      '1200 jobs/min',
      '1.2e3',
    ],
  ],
  ['jobsPerMinute', 0.5, ['0,5', ' .5 ', '0.500', '0,500', '30/h']],
  ['jobsPerMinute', 1_200_000, ['1,200,000', '1.200.000', '12,00,000', '1.2M']],
  ['jobsPerMinute', 100, ['144,000/day', '6,000/h']],
  ['backlog', 1_250_000, ['1.250m', '1.250M', '12,50,000']],
  ['duration', 0.2, ['200ms', '200 MS', '0,2 s']],
  ['duration', 1.2, ['1.200', '1 200 ms']],
  ['target', 300, ['5m', '5 minutes', '300.']],
  ['backlog', 50_000, ['50.000', '50,000', '50k', '50 000 jobs', '0.05m']],
  ['backlog', 0, ['', ' ', '0']],
])('reads %s as %d in the ways that people type it', (name, value, texts) => {
  expect(texts.map((text) => read(name, text))).toEqual(texts.map(() => ({ value })));
});

test.each([
  ['jobsPerMinute', '1.200', 'Do you mean 1200 or 1.2?'],
  ['jobsPerMinute', '1,200', 'Do you mean 1200 or 1.2?'],
  ['duration', '1,500', 'Do you mean 1500 or 1.5?'],
  ['duration', '1.500ms', 'Do you mean 1500 or 1.5?'],
  ['jobsPerMinute', '5m', 'Write a rate as 5k, 20/s or 900/h.'],
  ['jobsPerMinute', '0', 'Enter more than 0, or a backlog.'],
  ['duration', '2 weeks', 'Use one unit: ms, s, min, h or d.'],
  ['duration', '1m30s', 'Use one unit: ms, s, min, h or d.'],
  ['jobsPerMinute', '2m/day', 'Write a rate as 5k, 20/s or 900/h.'],
  ['duration', '0', 'Enter a number above 0.'],
  ['target', ' ', 'Enter a number.'],
  ['backlog', '1.5', 'Enter a whole number from 0.'],
])('answers %s “%s” with “%s”', (name, text, problem) => {
  expect(read(name, text)).toEqual({ problem });
});

test.each(['-3', '1 2', '1,2,3', '10-20', '1h30m', '2²', '0x10', 'NaN', 'Infinity', '1e999', '1'.repeat(100_000)])(
  'refuses nonsense in every field (%#)',
  (text) => {
    for (const name of FIELD_NAMES) expect(wordsFor({ [name]: text }).join(' ')).not.toMatch(/\d/);
  },
);

test('says when the traffic, or only twice the traffic, is over the limit', () => {
  expect(estimate({ ...OPENING, jobsPerMinute: '3000000' })).toEqual({
    headline: 'Too large to estimate',
    details: [expect.stringContaining('more than 100,000')],
  });
  const [headline, , , , growth] = wordsFor({ jobsPerMinute: '2000000' });
  expect([headline, growth]).toEqual([expect.stringMatching(/^Run 66,6\d\d jobs/), expect.stringContaining('limit')]);
});

test('writes and draws only ordinary numbers for extreme values', () => {
  const values = ['0', '5e-324', '0.000001', '7', '1000000000000'];
  for (const jobsPerMinute of values)
    for (const duration of values)
      for (const target of values) {
        const { headline, details, answer } = estimate({ jobsPerMinute, duration, target, backlog: target });
        const chart = renderToStaticMarkup(createElement(CliffChart, { answer }));
        expect([headline, ...details, chart].join(' ')).not.toMatch(/NaN|Infinity|∞|undefined|\de[+-]?\d/);
      }
});
