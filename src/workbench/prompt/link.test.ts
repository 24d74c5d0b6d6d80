import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Scripting } from '#engine/lua/index.ts';
import { splitArgs } from '#engine/redis/index.ts';
import { commandAction, encodeSession, type Action } from '#engine/replay/index.ts';
import { SCRIPT_SIGNATURES } from '#engine/replay/share-session.ts';
import { DATA_LINES, SHELL_LINES } from '#engine/replay/testing/shell-lines.ts';
import { readLines } from './lines.ts';
import { decodeSession, linkOf } from './link.ts';
import { Simulation } from './simulation.ts';

const PRIVATE = [
  'hunter2',
  'REDIS_URL=redis://default:hunter2@db:6379',
  'export REDIS_PASSWORD=hunter2',
  'set REDIS_PASSWORD=hunter2',
  'KEYS = hunter2',
  'AUTH hunter2',
  'auth default hunter2',
  'HELLO 3 AUTH default hunter2',
  'CONFIG SET requirepass hunter2',
  'CONFIG SET hunter2',
  'CONFIG hunter2',
  'CLIENT SETNAME hunter2',
  'SCRIPT hunter2',
  'ACL SETUSER ann on >hunter2',
  'MIGRATE db 6379 a 0 5 AUTH hunter2',
  'SENTINEL SET main auth-pass hunter2',
  'echo hunter2',
  'echo hunter2 >> .env',
  'PING hunter2',
  'INFO hunter2',
  'HELP hunter2',
  '? hunter2',
  'exec redis-server --requirepass hunter2',
  'watch "redis-cli -a hunter2 LLEN l"',
  'KEYS bull:* | xargs redis-cli -a hunter2 DEL',
  `redis-cli KEYS '*' -a hunter2`,
  'KEYS * -a hunter2',
  'set REDIS_PASSWORD=hunter2 && node app.js',
  'EXISTS n --pass hunter2',
  'ZRANGE z 0 -1 -u redis://:hunter2@db',
  'MULTI hunter2',
  'DISCARD hunter2',
  'RESET hunter2',
  'QUIT hunter2',
  'POST /login?password=hunter2',
  'Host: hunter2',
];
const ON_DATA = [
  'INCR n',
  'rpush l a',
  'INCR l',
  'ZADD z',
  'SET t 1 EX 5',
  'SADD s a b c d',
  'SPOP s',
  'SELECT 1',
  'WATCH n',
  `EVAL "return redis.call('INCR', 'e')" 0`,
  'SCRIPT FLUSH',
];
const CONTROL = ['MULTI', 'multi', 'EXEC', 'exec', 'DISCARD', 'UNWATCH', 'RESET', 'QUIT', 'PING'];

const logOf = (lines: readonly string[]): Action[] => lines.map((line) => commandAction(splitArgs(line)!));
const received = (log: readonly Action[]): readonly Action[] => decodeSession(linkOf(log)!).log!;

function keysAfter(log: readonly Action[]): string {
  const simulation = new Simulation();
  simulation.useScripting(Scripting);
  return simulation.script(log);
}

test('a link holds no private line, gives the same keys, and can be shared again unchanged', async () => {
  const anyLine = fc.oneof(...[PRIVATE, ON_DATA, CONTROL].map((lines) => fc.constantFrom(...lines)));
  await fc.assert(
    fc.property(fc.array(anyLine, { maxLength: 30, size: 'max' }), (lines) => {
      const log = logOf(lines);
      expect(linkOf(log)).not.toContain('hunter2');
      expect(keysAfter(received(log))).toBe(keysAfter(log));
      expect(linkOf(received(log))).toBe(linkOf(log));
    }),
    { numRuns: 500 },
  );
});

test.each(PRIVATE)('a transaction ends in the same way without %s', (line) => {
  const log = logOf(['SELECT 1', 'MULTI', 'INCR a', line, 'INCR b', 'EXEC', 'INCR c']);
  expect(linkOf(log)).not.toContain('hunter2');
  expect(keysAfter(received(log))).toBe(keysAfter(log));
});

test('commands on data are shared as they are, including mistakes', () => {
  const log = logOf([...ON_DATA, ...CONTROL]);
  expect(linkOf(log)).toBe(encodeSession(log));
});

test('one note stands for consecutive lines, so that a long paste still fits in a link', () => {
  const log = logOf(['AUTH hunter2', 'GET a', ...Array.from({ length: 900 }, () => 'TOKEN=hunter2')]);
  expect(received(log).map(({ args }) => args.join(' '))).toEqual([
    '1 line left out: only commands on data are shared.',
    'GET a',
    '900 lines left out: only commands on data are shared.',
  ]);
});

test.each([
  '1706648460.123456 [0 127.0.0.1:5000] "AUTH" "hunter2"\n1706648460.123457 [0 127.0.0.1:5000] "INCR" "n"',
  'redis-cli -a hunter2 INCR n',
  '$ redis-cli -u redis://default:hunter2@db INCR n',
  'REDISCLI_AUTH=hunter2 redis-cli INCR n',
  'watch -n 1 redis-cli --pass hunter2 INCR n',
  '127.0.0.1:6379> auth hunter2\nOK\n127.0.0.1:6379> INCR n\n(integer) 1',
])('shares only the command of the paste %j', (text) => {
  const link = linkOf(readLines(text).commands.map(commandAction));
  expect(link).toContain('INCR+n');
  expect(link).not.toContain('hunter2');
});

const typed = (lines: readonly string[]): Action[] =>
  lines.flatMap((line) => readLines(line).commands.map(commandAction));

test.each([
  ...SHELL_LINES,
  `redis-cli KEYS '*' -a hunter2`,
  'redis-cli -h db DEL a -a hunter2',
  'redis-cli -a x PING && redis-cli RPUSH l a --pass hunter2',
  '$ set X=hunter2 && node',
  '127.0.0.1:6379> DEL a | redis-cli -a hunter2',
  'watch -n 1 curl -u ann:hunter2 db',
])('the shell command %s stays out of the link, which gives the same keys', (line) => {
  for (const lines of [[line], ['MULTI', 'INCR n', line, 'EXEC']]) {
    const log = typed(['SET a 1', ...lines, 'INCR m']);
    expect(linkOf(log)).not.toContain('hunter2');
    expect(keysAfter(received(log))).toBe(keysAfter(log));
  }
});

test('a redis-cli login that would be data is given back with the reason', () => {
  const text = 'SET a 1\nDEL a | xargs redis-cli -a b DEL';
  expect(readLines(text)).toEqual({ commands: [], problem: expect.stringMatching(/Line 2: .*login/), rest: text });
});

test.each([...DATA_LINES, `EVAL "local a = 1; return a > 0 and redis.call('INCR', 'e')" 0`])(
  'runs and shares the data in %s',
  (line) => expect(received(typed([`${line} # a | b`]))).toEqual(logOf([line])),
);

test.each([
  `redis-cli -a x RPUSH l '-a' b "|" c \\; d | cat`,
  '1706648460.123456 [0 lua] "RPUSH" "l" "-a" "b" "|" "c" ";" "d"',
])('runs and shares the quoted data in %s', (line) =>
  expect(received(typed([line]))).toEqual(logOf(['RPUSH l -a b | c ; d'])),
);

test.each(['RENAME a; c', 'LSET l 0 $(date)'])('shares %s, which fails only without the key', (line) => {
  const log = typed(['SET a; 1', 'RPUSH l x', line]);
  expect(received(log)).toEqual(log);
});

test('a link that already holds a password opens unchanged', () => {
  expect(decodeSession('3.AUTH+hunter2._end').log).toEqual(logOf(['AUTH hunter2']));
});

const signatures = (table: object): unknown =>
  JSON.parse(JSON.stringify(table, (key, value) => (key === 'write' ? undefined : value)));

test('sharing knows the signature of every scripting command', () => {
  expect(SCRIPT_SIGNATURES).toEqual(signatures(new Scripting().commands));
});
