import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { ErrorReply, Status } from '#engine/redis/index.ts';
import { ReplyDecoder } from '#engine/redis/protocol/resp-client.ts';
import { RealRedis } from './real-redis.ts';

const NIL_ARRAY = new Status('(nil array)');
let real: RealRedis;

beforeAll(async () => {
  real = await RealRedis.start(NIL_ARRAY);
});
afterAll(() => real.stop());

test('gives replies in the shape of the simulator, bytes kept', async () => {
  const replies = await real.pipeline([
    ['SET', 'k', '\x00\r\n\xff'],
    ['GET', 'k'],
    ['GET', 'missing'],
    ['LPOP', 'missing', '1'],
    ['INCRBY', 'n', '9223372036854775807'],
    ['LPOP', 'k'],
    ['STRLEN', 'k'],
    ['RPUSH', 'l', 'a', ''],
    ['LRANGE', 'l', '0', '-1'],
  ]);
  expect(replies).toEqual([
    new Status('OK'),
    '\x00\r\n\xff',
    null,
    NIL_ARRAY,
    9223372036854775807n,
    new ErrorReply('WRONGTYPE Operation against a key holding the wrong kind of value'),
    4,
    2,
    ['a', ''],
  ]);
});

test('takes thousands of commands at once', async () => {
  const replies = await real.pipeline(Array.from({ length: 20_000 }, () => ['INCR', 'counter']));
  expect(replies.at(-1)).toBe(20_000);
});

test('knows its version', () => {
  expect(real.name).toMatch(/^(Redis|Valkey) \d+\.\d+\.\d+$/);
});

test('names the server that it cannot find', async () => {
  vi.stubEnv('REDIS_SERVER', '/nowhere/redis-server');
  try {
    await expect(RealRedis.start()).rejects.toThrow('/nowhere/redis-server');
  } finally {
    vi.unstubAllEnvs();
  }
});

test('says so when the server does not come up', async () => {
  vi.stubEnv('REDIS_SERVER', '/bin/false');
  try {
    await expect(RealRedis.start()).rejects.toThrow('/bin/false did not come up');
  } finally {
    vi.unstubAllEnvs();
  }
});

test('starts when the environment names a locale that is not installed', async () => {
  for (const name of ['LANG', 'LC_ALL']) vi.stubEnv(name, 'xx_XX.UTF-8');
  try {
    const server = await RealRedis.start();
    expect(await server.call('PING')).toEqual(new Status('PONG'));
    await server.stop();
  } finally {
    vi.unstubAllEnvs();
  }
});

test('rejects pending and later calls with the log when the server dies', async () => {
  const mortal = await RealRedis.start();
  const info = await mortal.call('INFO', 'server');
  const waiting = mortal.call('BLPOP', 'nothing', '0');
  process.kill(Number(/process_id:(\d+)/.exec(String(info))?.[1]), 'SIGKILL');
  const itsLog = /has ended \(SIGKILL\):[^]*ready to accept connections/i;
  await expect(waiting).rejects.toThrow(itsLog);
  await expect(mortal.died).rejects.toThrow(itsLog);
  await expect(mortal.call('PING')).rejects.toThrow(itsLog);
  await mortal.stop();
});

test('rejects pending calls when the server hangs up', async () => {
  const deaf = await RealRedis.start();
  const replies = deaf.pipeline([
    ['CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'no'],
    ['BLPOP', 'nothing', '0'],
  ]);
  await expect(replies).rejects.toThrow('has ended');
  await deaf.stop();
});

test('replies may arrive cut anywhere', () => {
  const wire = '*3\r\n$2\r\n\r\n\r\n:-7\r\n*1\r\n+OK\r\n-ERR no\r\n$-1\r\n*-1\r\n';
  for (let cut = 0; cut <= wire.length; cut++) {
    const decoder = new ReplyDecoder(NIL_ARRAY);
    const replies = [...decoder.decode(wire.slice(0, cut)), ...decoder.decode(wire.slice(cut))];
    expect(replies).toEqual([['\r\n', -7, [new Status('OK')]], new ErrorReply('ERR no'), null, NIL_ARRAY]);
  }
});
