/** Parses live redis-cli and Node.js output for a real bullmq queue and a set of awkward members. */
import { execFileSync } from 'node:child_process';
import { inspect } from 'node:util';
import { Queue } from 'bullmq';
import { Redis as IORedis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { pairs, scoredMembers, toBytes, type Reply, type ScoredMember } from '#engine/redis/index.ts';
import { findRedisCli, RealRedis } from '#tests/helpers/real-redis.ts';
import { readPaste, type Content } from './index.ts';

const redisCli = findRedisCli();

/** Byte strings, in score order. */
const ODD: readonly ScoredMember[] = [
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
  { member: 'inf', score: Infinity },
];

let real: RealRedis;
let client: IORedis;
let queue: Queue;
beforeAll(async () => {
  real = await RealRedis.start();
  client = new IORedis(real.socketPath);
  queue = new Queue('mail', { prefix: 'emq', connection: { path: real.socketPath, maxRetriesPerRequest: null } });
  for (let at = 0; at < 12; at += 1) {
    await queue.add('send', { note: `it’s "late" ${at}` }, { jobId: `later-${at}`, delay: 60_000 * at + 1 });
    await queue.add('send', {}, { jobId: `soon-${at}`, priority: at + 1, attempts: 3, backoff: 1000 });
    await queue.add('send', {});
  }
  for (const { member, score } of ODD) await real.call('ZADD', 'odd', String(score).replace('Infinity', 'inf'), member);
});
afterAll(async () => {
  await queue.close();
  client.disconnect();
  await real.stop();
});

const scored = (reply: Reply): Content => ({ kind: 'scored', entries: scoredMembers(reply) });
const members = (reply: Reply): Content => ({ kind: 'members', members: reply as string[] });
const fields = (reply: Reply): Content => ({ kind: 'fields', fields: new Map(pairs(reply)) });

/** Asserts that the paste holds exactly one reply and no problems, and returns its content. */
function contentOf(paste: string): Content | undefined {
  const { replies, problems } = readPaste(paste);
  expect(problems).toEqual([]);
  expect(replies).toHaveLength(1);
  return replies[0]?.content;
}

const COMMANDS: readonly (readonly [command: string, content: (reply: Reply) => Content])[] = [
  ['ZRANGE emq:mail:delayed 0 -1 WITHSCORES', scored],
  ['ZSCAN emq:mail:prioritized 0 COUNT 1000', (reply) => scored((reply as Reply[])[1]!)],
  ['ZRANGE emq:mail:delayed 0 -1', members],
  ['LRANGE emq:mail:wait 0 -1', members],
  ['HGETALL emq:mail:soon-3', fields],
];

describe('redis-cli output', () => {
  describe.each([
    '--no-raw',
    '-3 --no-raw',
    '--raw',
    '-3 --raw',
    '--csv',
    '-3 --csv',
    '--json',
    '-2 --json',
    '--quoted-json',
  ])('%s', (options) => {
    const printed = (command: string): string => {
      const words = ['-s', real.socketPath, ...options.split(' '), ...command.split(' ')];
      return execFileSync(redisCli, words, { encoding: 'utf8' });
    };

    test.each(COMMANDS)('%s', async (command, content) => {
      const expected = content(await real.call(...command.split(' ')));
      const output = printed(command);
      expect(contentOf(output)).toEqual(expected);
      expect(contentOf(`$ redis-cli ${options} ${command}\n${output}`)).toEqual(expected);
    });

    test('a set with awkward members', () => {
      const command = 'ZRANGE odd 0 -1 WITHSCORES';
      const expected = { kind: 'scored', entries: ODD };
      expect(contentOf(`$ redis-cli ${options} ${command}\n${printed(command)}`)).toEqual(expected);
    });
  });
});

describe.each([
  ['Python’s JSON', '{"id": 7, "task": "send"}'],
  ['a Sidekiq retry', '{"class":"ReceiptJob","jid":"a1","error_message":"connection refused","retry_count":2}'],
  ['a JSON array', '["send", 7]'],
  ['a phrase', 'send the weekly report'],
])('a raw head that contains a space, as in %s', (_, member) => {
  test.each([
    'ZRANGE head 0 0 WITHSCORES',
    'ZREVRANGE head 0 0 withscores',
    'ZRANGEBYSCORE head -inf +inf WITHSCORES LIMIT 0 1',
    'ZPOPMIN head',
  ])('is one member with its score after %s', async (command) => {
    await real.pipeline([
      ['DEL', 'head'],
      ['ZADD', 'head', '1798696400.5', member],
    ]);
    const output = execFileSync(redisCli, ['-s', real.socketPath, ...command.split(' ')], { encoding: 'utf8' });
    for (const prefix of ['docker exec redis redis-cli', 'kubectl exec redis-0 -- redis-cli', 'redis-cli --raw'])
      expect(contentOf(`$ ${prefix} ${command}\n${output}`)).toEqual(scored([member, '1798696400.5']));
  });
});

/** Pipes a command into redis-cli. FAKETTY makes it behave as if its output were a terminal. */
const send = (input, options = [], env = { FAKETTY: '1' }) =>
  execFileSync(redisCli, ['-s', real.socketPath, ...options], { input, env, encoding: 'utf8' });

describe.each([
  ['echo', (command, options) => `$ echo "${command}" | redis-cli ${options}`],
  ['a here-string', (command, options) => `$ redis-cli ${options} <<< '${command}'`],
])('a command that redis-cli reads from %s', (_, typed) => {
  test.each(COMMANDS)('parses the numbered, raw and CSV replies to %s', async (command, content) => {
    const expected = content(await real.call(...command.split(' ')));
    expect(send(command)).toMatch(/^ ?1\) /);
    for (const options of [[], ['--raw'], ['--csv']])
      expect(contentOf(`${typed(command, options)}\n${send(command, options)}`)).toEqual(expected);
    expect(contentOf(`${typed(command, [])} | cat\n${send(command, [], {})}`)).toEqual(expected);
  });

  test('keeps every JSON member of piped output, and notes when the pipe cuts it', async () => {
    const jobs = ['{"id":1}', '{"id":2}', '{"id":3}'];
    await real.pipeline([
      ['DEL', 'eu|jobs'],
      ['RPUSH', 'eu|jobs', ...jobs],
    ]);
    const command = 'LRANGE eu|jobs 0 -1';
    const read = (pipe) => readPaste(`${typed(command, [])} | ${pipe}\n${send(command, [], {})}`).replies;
    expect(read('cat')).toMatchObject([{ content: members(jobs), cut: undefined }]);
    expect(read('head -3')).toMatchObject([{ content: members(jobs), cut: 'end' }]);
  });
});

describe('Node.js console output', () => {
  test('ioredis replies', async () => {
    const delayed = await client.zrange('emq:mail:delayed', 0, -1, 'WITHSCORES');
    expect(contentOf(inspect(delayed))).toEqual(scored(delayed));
    const wait = await client.lrange('emq:mail:wait', 0, -1);
    expect(contentOf(inspect(wait))).toEqual(members(wait));
    const job = await client.hgetall('emq:mail:later-3');
    const entries = Object.entries(job).map(([field, value]) => [field, toBytes(value)] as const);
    expect(contentOf(inspect(job))).toEqual({ kind: 'fields', fields: new Map(entries) });
    const several = await client.multi().zrange('emq:mail:delayed', 0, -1, 'WITHSCORES').llen('emq:mail:wait').exec();
    expect(readPaste(inspect(several, { depth: 3 })).replies.map(({ content }) => content)).toEqual([
      scored(delayed),
      { kind: 'value', value: String(wait.length) },
    ]);
  });

  test('one bullmq job and a list of jobs', async () => {
    const job = (await queue.getJob('later-3'))!;
    const expected = { kind: 'fields', fields: expect.any(Map) };
    for (const paste of [JSON.stringify(job), JSON.stringify(job, undefined, 2), inspect(job)]) {
      const content = contentOf(paste);
      expect(content).toEqual(expected);
      const read = content?.kind === 'fields' ? content.fields : new Map();
      expect([read.get('name'), read.get('timestamp')]).toEqual(['send', String(job.timestamp)]);
    }
    const jobs = await queue.getDelayed();
    expect(readPaste(JSON.stringify(jobs)).replies).toHaveLength(jobs.length);
  });
});
