import { execFileSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ScoredMember } from '#engine/redis/index.ts';
import { findRedisCli, RealRedis } from '#tests/helpers/real-redis.ts';
import { readPaste } from './index.ts';

const redisCli = findRedisCli();
const KEY = 'emq:mail:delayed';

/** Byte strings, in score order. */
const SET: readonly ScoredMember[] = [
  { member: 'never', score: -Infinity },
  { member: '', score: 0 },
  { member: "it's", score: 0.1 },
  { member: '17', score: 17 },
  { member: 'in seconds', score: 1_706_648_460 },
  { member: '\xf0\x9f\x98\x80\xc3\xa9', score: 6_990_432_092_160_003 },
  { member: 'q"uote\\', score: 9_007_199_254_740_990 },
  { member: 'a,b', score: 9_007_199_254_740_992 },
  { member: '[1]', score: 9_007_199_254_740_994 },
  { member: '1) x', score: 1e21 },
  { member: 'big', score: 1.7e308 },
  { member: 'inf', score: Infinity },
];
/** Members that only quoted formats can represent. */
const BINARY: readonly ScoredMember[] = [
  { member: '\xff\x00\t\n\r\x07\b', score: 5 },
  { member: 'a\nb', score: 6 },
];

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

async function printed(entries: readonly ScoredMember[], ...options: string[]): Promise<string> {
  await real.call('DEL', KEY);
  for (const { member, score } of entries)
    await real.call('ZADD', KEY, String(score).replace('Infinity', 'inf'), member);
  const words = ['-s', real.socketPath, ...options, 'ZRANGE', KEY, '0', '-1', 'WITHSCORES'];
  return execFileSync(redisCli, words, { encoding: 'utf8' });
}

function entriesIn(text: string): readonly ScoredMember[] {
  return readPaste(text).replies.flatMap(({ content }) => (content.kind === 'scored' ? content.entries : []));
}

describe('redis-cli output modes', () => {
  test.each([
    ['numbered', ['--no-raw']],
    ['nested', ['-3', '--no-raw']],
    ['--raw', ['--raw']],
    ['--raw', ['-3', '--raw']],
    ['--csv', ['--csv']],
    ['--csv', ['-3', '--csv']],
    ['--json', ['--json']],
    ['--json', ['-2', '--json']],
  ] as const)('%s (%j)', async (form, options) => {
    expect(entriesIn(await printed(SET, ...options)), form).toEqual(SET);
  });

  test.each([[['--no-raw']], [['-3', '--no-raw']], [['--csv']]])('binary members (%j)', async (options) => {
    expect(entriesIn(await printed(BINARY, ...options))).toEqual(BINARY);
  });

  test('--json with a line break in a member', async () => {
    expect(entriesIn(await printed(BINARY.slice(1), '--json'))).toEqual(BINARY.slice(1));
  });

  test.each([[['--no-raw']], [['--json']]])('an empty set (%j)', async (options) => {
    expect(readPaste(await printed([], ...options)).replies).toMatchObject([{ content: { kind: 'nothing' } }]);
  });

  test.each([['--raw'], ['--csv']])('an empty set prints nothing with %s', async (option) => {
    expect(readPaste(await printed([], option)).replies).toEqual([]);
  });
});
