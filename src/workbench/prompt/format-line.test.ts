/** The playground must accept what it writes itself: its history and its exported scripts. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isRedisCommand, quote, Redis, toBytes } from '#engine/redis/index.ts';
import { readAll } from '#engine/redis/testing/read-all.ts';
import { cliScript } from './cli.ts';
import { EarlierCommands } from './earlier-commands.ts';
import { readLines } from './lines.ts';

const PIECES = String.raw`a 1 | || & && ; > >> < $( ) $x # \ " ' = - -- -a -u --pass redis-cli valkey-cli xargs export
  REDISCLI_AUTH=x redis://:x@db 127.0.0.1:6379> redis.call( KEYS[1] return local (integer) OK EOF // “ – é`.split(
  /\s+/,
);
const piece = fc.constantFrom(...PIECES, '`', ' ', '\n', '\u00A0');
const word = fc.oneof(
  piece,
  fc.array(piece, { maxLength: 4 }).map((pieces) => pieces.join('')),
);
const words = fc.array(word, { minLength: 1, maxLength: 6 });
const name = fc.constantFrom('SET', 'set', 'RPUSH', 'SADD', 'HSET', 'DEL', 'MGET', 'echo', 'watch', 'EVAL');

/** A line as a reader might enter it: bare or quoted, at the prompt or as a shell's call. */
const line = fc
  .tuple(
    fc.constantFrom('', '127.0.0.1:6379> ', 'redis-cli '),
    name,
    fc.array(fc.tuple(word, fc.boolean()), { maxLength: 6 }),
  )
  .map(([prompt, command, args]) =>
    [prompt + command, ...args.map(([text, isQuoted]) => (isQuoted ? quote(toBytes(text)) : text))].join(' '),
  );

const withUpperCaseName = (command) => command.with(0, command[0].toUpperCase());

test('any command that ran can be run again from history', async () => {
  await fc.assert(
    fc.property(line, (text) => {
      const commands = readLines(text).commands.slice(0, 1);
      fc.pre(commands.length > 0 && isRedisCommand(commands[0]));
      const history = new EarlierCommands({ log: () => [] });
      history.add(commands);
      const again = readLines(history.move(1, ''));
      expect(again.problem).toBeUndefined();
      expect(again.commands.map(withUpperCaseName)).toEqual(commands.map(withUpperCaseName));
    }),
    { numRuns: 2000 },
  );
});

function redisAfter(commands) {
  const redis = new Redis();
  for (const command of commands) redis.run(command);
  return redis;
}

const contentsOf = (redis) =>
  Object.fromEntries(
    redis.call('KEYS', '*').map((key) => [key, redis.run(readAll(redis.call('TYPE', key).text, key))]),
  );

test('an exported script gives the same keys when it is pasted back', async () => {
  const write = fc.oneof(
    fc.tuple(fc.constantFrom('SET', 'RPUSH', 'SADD', 'HSET'), word, words),
    fc.tuple(
      fc.constant('ZADD'),
      word,
      words.map((members) => members.flatMap((member) => ['1', member])),
    ),
  );
  await fc.assert(
    fc.property(fc.array(write, { minLength: 1 }), (writes) => {
      const original = redisAfter(writes.map((command) => command.flat().map(toBytes)));
      const pasted = readLines(cliScript(original, 0));
      expect(pasted.problem).toBeUndefined();
      expect(contentsOf(redisAfter(pasted.commands))).toEqual(contentsOf(original));
    }),
    { numRuns: 500 },
  );
});
