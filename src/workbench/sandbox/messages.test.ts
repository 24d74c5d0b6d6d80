import { expect, test } from 'vitest';
import { createMessageValidator } from './messages.ts';

const line = { at: 5, process: 'main.js', stream: 'stdout', text: 'hello' };
const record = { jobs: [], workers: [], holds: [], writes: [] };
const result = { lines: [line], errors: [], endedAt: 5, processes: [], record };

test('passes a well-formed result through', () => {
  expect(createMessageValidator()({ type: 'result', result })).toEqual({ type: 'result', result });
});

test.each([
  null,
  { type: 'other' },
  { type: 'progress', at: Number.NaN },
  { type: 'line', line: { ...line, at: Infinity } },
  { type: 'line', line: { ...line, text: {} } },
  { type: 'result', result: { ...result, errors: [null] } },
  { type: 'result', result: { ...result, record: { ...record, jobs: [{}] } } },
  { type: 'result', result: { ...result, notices: [{ at: 0, message: {} }] } },
  { type: 'result', result: { ...result, processes: [{ name: 'a', startedAt: 0, exitCode: '1' }] } },
  ...['duplicates', 'concurrencyLimits', 'workerStates', 'busyPeriods'].map((field) => ({
    type: 'result',
    result: { ...result, record: { ...record, [field]: [{ queue: 'bull:mail' }] } },
  })),
])('rejects %j', (data) => {
  expect(createMessageValidator()(data)).toHaveProperty('message', expect.stringContaining('could not read'));
});

test.each([
  { count: 20_001, text: '', limit: '20,000 messages' },
  { count: 5, text: 'x'.repeat(1_000_000), limit: '5,000,000 characters' },
])('limits a run to $limit', ({ count, text, limit }) => {
  const validate = createMessageValidator();
  const messages = Array.from({ length: count }, () => validate({ type: 'line', line: { ...line, text } }));
  expect(messages.slice(-2)).toMatchObject([{ type: 'line' }, { message: expect.stringContaining(limit) }]);
});
