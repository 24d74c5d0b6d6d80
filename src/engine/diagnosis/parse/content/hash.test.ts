import { inspect } from 'node:util';
import { describe, expect, test } from 'vitest';
import { formatReply } from '#engine/redis/index.ts';
import { diagnoseText, exchange, NOW } from '../../testing/diagnose-text.ts';
import { readPaste } from '../index.ts';

type Pairs = [name: string, value: string][];

const TIME = String(NOW - 60_000);
const quote = (text: string): string => JSON.stringify(text);
const tuples = (pairs: Pairs): string[] => pairs.map(([name, value]) => `(b'${name}', b'${value}')`);

const PRINTERS: Readonly<Record<string, (pairs: Pairs) => string>> = {
  'Python tuples': (pairs) => `[${tuples(pairs).join(', ')}]`,
  'one tuple per line': (pairs) => tuples(pairs).join('\n'),
  'a call with a variable key': (pairs) => `>>> list(r.hscan_iter(key))\n[${tuples(pairs).join(', ')}]`,
  'JavaScript entries': (pairs) => inspect(pairs),
  'a flat array': (pairs) => inspect(pairs.flat()),
  Elixir: (pairs) => `{:ok, [${pairs.map((pair) => `{${pair.map(quote).join(', ')}}`).join(', ')}]}`,
  Ruby: (pairs) => `=> [${pairs.map((pair) => `[${pair.map(quote).join(', ')}]`).join(', ')}]`,
  'redis-cli': (pairs) => formatReply(pairs.flat()),
  'nested redis-cli': (pairs) => formatReply(pairs),
  'a scan': (pairs) => formatReply(['0', pairs.flat()]),
  'raw output': (pairs) => pairs.flat().join('\n'),
};

const kindsIn = (text: string): string[] => readPaste(text).replies.map(({ content }) => content.kind);

describe.each(Object.entries(PRINTERS))('pairs printed as %s', (_, print) => {
  test.each<Record<string, string>>([
    { name: 'send', data: '{}', opts: '{"attempts":3}', timestamp: TIME, delay: '0', priority: '0' },
    { name: 'send', data: '{"to":"ann"}', opts: '{}', timestamp: TIME },
    { timestamp: TIME, delay: '0', priority: '0' },
  ])('are read as a job: %j', (hash) => {
    expect(diagnoseText(print(Object.entries(hash))).headline).toContain('was added at 2026-11-29T23:59');
  });

  test.each<Record<string, string>>([
    { processedOn: TIME, finishedOn: TIME },
    { timestamp: TIME },
    { every: '60000', ic: '4', offset: '120' },
    { waiting: '4', active: '1', failed: '9' },
    { status: 'queued', timeout: '180', result_ttl: '500' },
    { created_at: TIME, retries: '3', max_retries: '5' },
    { state: 'done', startedAt: TIME, endedAt: TIME },
    { owner: 'ann', seen: TIME },
  ])('are not read as scores: %j', (hash) => {
    expect(kindsIn(print(Object.entries(hash)))).not.toContain('scored');
  });

  test.each<Record<string, string>>([
    { ann: '5', bo: '31', cy: '44' },
    { max: '5', bo: '31', cy: '44' },
    { welcome: TIME, lightsOn: TIME, digest: TIME },
    { 'job:1': '3', 'job:2': TIME },
  ])('are still read as scores: %j', (set) => {
    expect(kindsIn(print(Object.entries(set)))).toEqual(['scored']);
  });
});

test.each([
  `[[:timestamp, ${TIME}], [:delay, 0]]`,
  `[{:timestamp, ${TIME}}, {:delay, 0}]`,
  `[{timestamp ${TIME}} {delay 0}]`,
])('reads the job in %s', (text) => {
  expect(diagnoseText(text).headline).toContain('was added at 2026-11-29T23:59');
});

test('does not read a hash that starts with a value as scores', () => {
  expect(kindsIn(formatReply([TIME, 'delay', '0', 'priority', '0']))).not.toContain('scored');
});

test('reads a hash with omitted pairs', () => {
  const text = `[('name', 'send'), ('timestamp', '${TIME}'), ..., ('delay', '120000')]`;
  expect(diagnoseText(text).headline).toContain('is due at 2026-11-30T00:01');
});

test('trusts a sorted-set command over the names of the members', () => {
  expect(kindsIn(exchange('ZRANGE words 0 -1 WITHSCORES', ['name', '1', 'data', '2']))).toEqual(['scored']);
});

test.each([
  [['a', '5', 'b', '31', 'c', '44'], 'These numbers don’t look like timestamps'],
  [['a', '5', 'b', '31', 'c', TIME], '`c` looks like a Unix time in milliseconds'],
  [['a', '5', 'b', '31', 'c', `${TIME}000`], '`c` looks like a Unix time in microseconds'],
  [['a', '5', 'b', `${TIME}000000`], '`b` looks like a Unix time in nanoseconds'],
  [['a', '5', 'b', TIME, 'c', TIME], '`b` looks like a Unix time in milliseconds'],
])('only says what is true of each number in %j', (reply, expected) => {
  expect(diagnoseText(formatReply(reply)).headline).toContain(expected);
});

test('does not read a small score as a time because its neighbours are times', () => {
  const text = exchange('ZRANGE seen 0 -1 WITHSCORES', ['a', '5', 'b', TIME, 'c', TIME]);
  expect(diagnoseText(text).headline).toBe('The member `a` has the lowest score shown, 5.');
});
