import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatMessages } from '../share/messages.ts';
import { readPaste } from './index.ts';
import { extractMessages } from './messages.ts';
import { matchPattern } from './messages/match.ts';
import { MESSAGE_IDS, MESSAGES } from '../messages/table.ts';

function readSamples(path: string): { name: string; text: string; answer: string }[] {
  const [, ...samples] = readFileSync(new URL(path, import.meta.url), 'utf8').split(/^## /m);
  return samples.map((sample) => {
    const [paste = '', answer = ''] = sample.trimEnd().split('\n→ ');
    const [name = '', ...lines] = paste.split('\n');
    return { name, text: lines.join('\n'), answer };
  });
}

const samples = readSamples('messages/samples.txt');

test.each(samples)('$name', ({ text, answer }) => {
  const { messages, server, rest } = extractMessages(text);
  const found = [
    ...messages.map(({ id, source }) => (source === 'job' ? `job:${id}` : id)),
    ...Object.entries(server).map(([name, value]) => `${name}=${value}`),
  ];
  const kept = rest.split('\n').flatMap((line, at) => (line ? [at + 1] : []));
  expect(`${found.join(' ')}; ${rest === text ? 'all' : kept.join(' ') || 'nothing'}`).toBe(answer);
});

test.each(readdirSync(new URL('pastes/', import.meta.url)))('leaves the replies in %s unchanged', (file) => {
  for (const { name, text } of readSamples(`pastes/${file}`))
    expect.soft(readPaste(extractMessages(text).rest).replies, name).toEqual(readPaste(text).replies);
});

const PATTERNS = MESSAGE_IDS.flatMap((id) =>
  MESSAGES[id].patterns.map((pattern) => ({ id, wording: pattern.replace('^', '') })),
);

test('no pattern is hidden by an earlier one', () => {
  for (const pattern of PATTERNS) expect.soft(matchPattern(pattern.wording)).toEqual(pattern);
});

test('recognises every pattern when it is pasted alone', () => {
  for (const { id, wording } of PATTERNS)
    expect.soft(extractMessages(wording.replace(/[…#]/g, '7')).messages).toEqual([{ id, wording, source: 'output' }]);
});

test('reads back every pattern as it is shared, even below an unanswered command', () => {
  for (const pattern of PATTERNS) {
    const messages = (['output', 'job'] as const).map((source) => ({ ...pattern, source }));
    const found = extractMessages(`> HGETALL bull:mail:7\n${formatMessages({ messages, server: {} })}`);
    expect.soft(found.messages).toEqual(messages);
    expect.soft(found.rest.trim(), pattern.wording).toBe('> HGETALL bull:mail:7');
  }
});

test('reads back any combination of shared patterns', async () => {
  await fc.assert(
    fc.property(fc.subarray(PATTERNS), fc.constantFrom('output', 'job'), (patterns, source) => {
      const messages = [...new Map(patterns.map((pattern) => [pattern.id, { ...pattern, source }])).values()];
      expect(extractMessages(formatMessages({ messages, server: {} })).messages).toEqual(messages);
    }),
  );
});

test('joined and cut samples keep their line numbers, survive formatting and leak no text', async () => {
  const sample = fc.constantFrom(...samples.map(({ text }) => text));
  await fc.assert(
    fc.property(sample, sample, fc.nat(400), fc.nat(100), (first, second, end, start) => {
      const text = `${first.slice(0, end)}hunter2\n${second.slice(start)}`;
      const { rest, ...found } = extractMessages(text);
      expect(rest.split('\n')).toHaveLength(text.split('\n').length);
      expect(JSON.stringify(found)).not.toContain('hunter2');
      expect(extractMessages(formatMessages(found))).toEqual({ ...found, rest: expect.stringMatching(/^\n*$/) });
    }),
    { numRuns: 1000 },
  );
});
