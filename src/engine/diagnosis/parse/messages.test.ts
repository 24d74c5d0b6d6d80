import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatMessages } from '../share/messages.ts';
import { readPaste } from './index.ts';
import { extractMessages } from './messages.ts';
import { matchMessage } from './messages/match.ts';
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

test('no pattern is hidden by an earlier entry', () => {
  for (const id of MESSAGE_IDS)
    for (const pattern of MESSAGES[id].patterns) expect.soft(matchMessage(pattern.replace('^', '')), pattern).toBe(id);
});

test('recognises every pattern when it is pasted alone', () => {
  for (const id of MESSAGE_IDS)
    for (const pattern of MESSAGES[id].patterns)
      expect
        .soft(extractMessages(pattern.replace('^', '').replace(/[…#]/g, '7')).messages, pattern)
        .toEqual([{ id, source: 'output' }]);
});

test('reads back every formatted message, even below an unanswered command', () => {
  const messages = MESSAGE_IDS.flatMap((id) => (['output', 'job'] as const).map((source) => ({ id, source })));
  const found = extractMessages(`> HGETALL bull:mail:7\n${formatMessages({ messages, server: {} })}`);
  expect(found.messages).toEqual(messages);
  expect(found.rest.trim()).toBe('> HGETALL bull:mail:7');
});

test('joined and cut samples keep their line numbers, survive formatting and leak no text', () => {
  const sample = fc.constantFrom(...samples.map(({ text }) => text));
  fc.assert(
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
