import { connect, type NetConnectOpts } from 'node:net';
import { expect, test } from 'vitest';
import { RealRedis } from '../helpers/real-redis.ts';
import { startSimulator } from '../helpers/simulator.ts';

/** Each kind of reply that RESP3 writes in its own way, the empty ones too. */
const LINES = String.raw`
  CLIENT GETNAME
  ZADD z 1 a 2.5 b inf c
  ZADD z INCR 1 a
  ZADD z NX INCR 1 a
  ZINCRBY z 1 a
  ZSCORE z a
  ZSCORE z nosuch
  ZMSCORE z a nosuch
  ZRANGE z 0 -1
  ZRANGE z 0 -1 WITHSCORES
  ZRANGE nosuch 0 -1 WITHSCORES
  ZREVRANGE z 0 0 withscores
  ZRANGEBYSCORE z 1 3 WITHSCORES LIMIT 0 1
  ZREVRANGEBYSCORE z 3 1 WITHSCORES
  ZUNION 2 z z WITHSCORES
  ZINTER 1 z WITHSCORES
  ZDIFF 1 z WITHSCORES
  ZDIFF 1 z
  ZSCAN z 0
  ZRANK z nosuch
  ZMPOP 1 z MIN COUNT 2
  ZMPOP 1 nosuch MIN
  ZPOPMAX z
  ZPOPMAX z
  ZADD z 1 a 2 b 3 c
  ZPOPMIN z 1
  ZPOPMIN z 0
  BZPOPMIN z 0
  ZRANDMEMBER z
  ZRANDMEMBER z 2
  ZRANDMEMBER z 2 WITHSCORES
  BZMPOP 0 1 z MIN
  BZPOPMIN z 0.01
  BLPOP l 0.01
  BLMOVE l m LEFT RIGHT 0.01
  RPUSH l 1 2 3
  LPOP l 1
  LPOP nosuch 1
  BLPOP l 0
  BLMPOP 0 1 l LEFT
  HSET h f 1
  HGETALL h
  HGETALL nosuch
  HKEYS h
  HRANDFIELD h
  HRANDFIELD h 1
  HRANDFIELD h 1 WITHVALUES
  HSCAN h 0
  HINCRBYFLOAT h f 1.5
  MGET nosuch h
  SADD s 1
  SMEMBERS s
  SMEMBERS nosuch
  SINTER s s
  SUNION s nosuch
  SDIFF nosuch s
  SMISMEMBER s 1 2
  SRANDMEMBER s 1
  SPOP s 1
  SPOP s 1
  SPOP s
  XADD x 1-1 f v
  XADD x 1-2 f v
  XREAD COUNT 1 STREAMS x 0
  XREAD STREAMS x 9
  XRANGE x - +
  CONFIG GET maxmemory
  CONFIG GET nosuch
  INFO nosuch
  CLIENT LIST ID 999
  EVAL "return {1, 'a', false, redis.call('zrange', 'nosuch', 0, -1), redis.status_reply('OK')}" 0
  EVAL "return redis.call('hgetall', 'h')" 0
  EVAL "return nil" 0
  MULTI
  ZADD z 1 a
  ZSCORE z a
  HGETALL h
  GET nosuch
  EXEC
  WATCH z
  ZADD z 2 a
  MULTI
  EXEC
  SUBSCRIBE c d
  PSUBSCRIBE c*
  GET nosuch
  PING
  UNSUBSCRIBE c d
  UNSUBSCRIBE
  NOSUCH a
  RESET
  GET nosuch
`
  .trim()
  .split('\n');

/** What a server answers to all lines, one after the other, without its name, version, modules and client id. */
async function answers(address: NetConnectOpts, hasModules = false): Promise<string[]> {
  const socket = connect(address).setEncoding('latin1');
  socket.write(['FLUSHALL', 'HELLO 3', ...LINES, 'QUIT', ''].join('\r\n'));
  const bytes = (await socket.toArray()).join('');
  return bytes
    .replace(/\$\d+\r\n(redis|valkey)/, 'SERVER')
    .replace(/modules\r\n[^]*?(?=\r\n_\r\n)/, (modules) => (hasModules ? 'modules\r\n*0' : modules))
    .replace(/\$\d+\r\n\d+\.\d+\.\d+/, 'VERSION')
    .replace(/id\r\n:\d+/, 'ID')
    .split('\r\n');
}

test('clients that ask for RESP3 get what the real server sends them, byte by byte', { timeout: 60_000 }, async () => {
  const real = await RealRedis.start();
  const simulator = await startSimulator();
  const theirs = await Promise.race([
    answers({ path: real.socketPath }, real.differences.has('moreCommands')),
    real.died,
  ]);
  const ours = await Promise.race([answers({ port: simulator.port, host: '127.0.0.1' }), simulator.died]);
  await Promise.all([real.stop(), simulator.stop()]);
  expect(theirs).toContain(',3');
  expect(ours).toEqual(theirs);
});
