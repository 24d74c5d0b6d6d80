import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Inspection } from '../inspection.ts';
import { describePaste, FIXTURES } from '../testing/paste-fixtures.ts';
import { readPaste } from './index.ts';

test.each(FIXTURES)('$file: $name', ({ text, expected }) => {
  expect(describePaste(readPaste(text))).toEqual(expected);
});

test('joined and truncated fixtures never make the reader throw', async () => {
  const pastedAt = Date.UTC(2026, 0, 30);
  const whole = fc.constantFrom(...FIXTURES.map(({ text }) => text));
  const truncated = fc
    .tuple(whole, fc.nat(), fc.boolean())
    .map(([text, at, keepsStart]) => (keepsStart ? text.slice(0, at % text.length) : text.slice(at % text.length)));
  const parts = fc.array(fc.oneof(whole, truncated), { minLength: 1, maxLength: 4 });
  const property = fc.property(parts, fc.constantFrom('\n', '\n\n', ' ', ''), (texts, separator) => {
    expect(() => new Inspection({ text: texts.join(separator), pastedAt }).result()).not.toThrow();
  });
  await fc.assert(property, { numRuns: 1500 });
});

test.each([
  'AUTH hunter2',
  'auth app hunter2',
  'hello 3 auth app hunter2',
  '> AUTH hunter2\n(error) WRONGPASS invalid username-password pair',
  '> HELLO 2 AUTH app hunter2\n1) "server"\n2) "redis"',
  '> ACL SETUSER app on >hunter2\nOK',
  '> CONFIG GET requirepass\n1) "requirepass"\n2) "hunter2"',
  '> ping\n\n> config get requirepass\n1) "requirepass"\n2) "hunter2"',
  '$ redis-cli CONFIG GET masterauth\nmasterauth\nhunter2',
  'redis-cli CONFIG GET requirepass\nredis-cli TIME\n1) "requirepass"\n2) "hunter2"',
  '> MIGRATE cache 6379 a 0 50 AUTH hunter2\nNOKEY',
  "127.0.0.1:6379> hunter2\n(error) ERR unknown command 'hunter2', with args beginning with:",
  "(error) ERR unknown command 'HELLO', with args beginning with: '3' 'AUTH' 'app' 'hunter2'",
  '1706648460.123456 [0 127.0.0.1:5000] "auth" "hunter2"',
  '*2\n$4\nAUTH\n$7\nhunter2',
  ">>> r.auth('hunter2')\nTrue",
  "{ command: { name: 'auth', args: [ 'hunter2' ] } }",
  'REDIS_URL=redis://:hunter2@cache',
  'REDIS_PASSWORD=hunter2\nREDIS_PORT=6379',
])('drops the password in %j', (text) => {
  expect(describePaste(readPaste(text)).join('\n')).not.toContain('hunter2');
  const found = describePaste(readPaste(`${text}\n127.0.0.1:6379> LLEN bull:mail:wait\n(integer) 3`));
  expect(found.join('\n')).not.toContain('hunter2');
  expect(found).toContain('→ LLEN bull:mail:wait: 3');
});

test('deeply nested strings do not overflow the stack', () => {
  expect(readPaste('{"'.repeat(15_000)).replies).toEqual([]);
});
