import { expect, test } from 'vitest';
import { KeyReplay } from '../record/key-replay.ts';
import { decodeWrite } from '../record/write.ts';
import { DEFAULT_SETTINGS } from '../run-spec.ts';
import { runSource } from '../testing/run-source.ts';

const PRELUDE = `import { Queue, Worker } from 'bullmq'; import Redis from 'ioredis';
  const redis = new Redis(), other = new Redis('redis://localhost/2');
  const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
  const show = (reply) => reply.then((value) => console.log(JSON.stringify(value)), (error) => console.log(error.message));`;

async function runCommands(source: string) {
  const result = await runSource(PRELUDE + source, { duration: 2000 });
  expect(result.errors).toEqual([]);
  return result;
}

test('a worker does not see a queue in another database', async () => {
  const { printed, record, notices } = await runCommands(`
    const queue = new Queue('parcels', { connection: { db: 2 } });
    new Worker('parcels', async (job) => console.log('ran', job.name), { connection: {} });
    await queue.add('ship', {}); await sleep(600);
    await show(queue.getWaitingCount());
    await new Queue('parcels', { connection: {} }).add('local', {});`);
  expect(printed).toEqual(['1', 'ran local']);
  expect(record.jobs.map(({ queue, spans }) => [queue, spans.at(-1).state])).toEqual([
    ['bull:parcels (database 2)', 'waiting'],
    ['bull:parcels', 'completed'],
  ]);
  const orders = record.jobs.flatMap(({ spans }) => spans.map(({ order }) => order));
  expect(orders).toEqual([...orders.keys()]);
  const databases = record.jobs.map(({ writes }) => new Set(writes.map((i) => decodeWrite(record.writes[i]).database)));
  expect(databases).toEqual([new Set([2]), new Set([undefined])]);
  expect(new KeyReplay(record.writes, DEFAULT_SETTINGS.startTime).seek(500).get('bull:parcels:1')).toBeUndefined();
  expect(notices).toMatchObject([{ message: expect.stringContaining('database 0 only') }]);
});

test.each([
  [
    'SELECT',
    `await other.set('k', 2); await show(redis.get('k')); await redis.select(2); await show(redis.get('k')); await show(redis.select(16));`,
    ['null', '"2"', 'ERR DB index is out of range'],
  ],
  [
    'SELECT in a script',
    `await redis.eval("redis.call('select', 2); redis.call('set', 'k', 2)", 0); await show(redis.get('k')); await show(other.get('k'));`,
    ['null', '"2"'],
  ],
  [
    'FLUSHDB and FLUSHALL',
    `await redis.set('k', 0); await other.set('k', 2); await other.flushdb(); await show(redis.dbsize());
    await other.flushall(); await show(redis.dbsize());`,
    ['1', '0'],
  ],
  [
    'pub/sub',
    `await redis.subscribe('c'); redis.on('message', console.log); await other.publish('c', 'hello');`,
    ['c hello'],
  ],
  [
    'blocking commands',
    `show(other.blpop('l', 0)); await sleep(20); await redis.rpush('l', 'a');
    await redis.multi().select(2).rpush('l', 'b').select(0).exec();`,
    ['["l","b"]'],
  ],
  [
    'WATCH',
    `await other.watch('k'); await redis.set('k', 0); await show(other.multi().get('k').exec());
    await other.watch('k'); await redis.select(2); await redis.set('k', 2); await show(other.multi().get('k').exec());`,
    ['[[null,null]]', 'null'],
  ],
  [
    'INFO and CLIENT INFO',
    `await other.set('k', 2); console.log((await redis.info('keyspace')).match(/db\\d:keys=\\d/g).join(), /db=\\d/.exec(await other.client('INFO'))[0]);`,
    ['db2:keys=1 db=2'],
  ],
])('%s across databases', async (_, source, expected) => {
  expect((await runCommands(source)).printed).toEqual(expected);
});

test('setting the policy that BullMQ needs succeeds without a notice', async () => {
  const source = `await show(redis.config('SET', 'maxmemory-policy', 'noeviction')); await show(redis.config('GET', 'maxmemory-policy'));`;
  expect(await runCommands(source)).toMatchObject({
    printed: ['"OK"', '["maxmemory-policy","noeviction"]'],
    notices: [],
  });
});

test.each([
  [`redis.sort('k')`, '`SORT` is a real Redis command'],
  [`redis.multi().xgroup('CREATE', 's', 'g', '$').exec()`, '`XGROUP`'],
  [`redis.client('PAUSE', 1)`, '`CLIENT PAUSE`'],
  [`redis.eval("return redis.call('object', 'encoding', 'k')", 0)`, '`OBJECT`'],
  [`redis.config('SET', 'notify-keyspace-events', 'Ex')`, 'no keyspace notifications'],
  [`redis.config('SET', 'maxmemory-policy', 'allkeys-lru')`, 'never evicts'],
  [`redis.config('GET', 'port')`, 'only a few'],
  [`redis.info('memory')`, 'only a few'],
  [`new Redis(6380).ping()`, 'only one Redis server'],
  [`new Redis.Cluster([{ port: 7000 }]).ping()`, 'Cluster'],
  [`new Redis({ sentinels: [{ port: 26379 }], name: 'main' }).ping()`, 'Sentinel'],
])('%s gives one notice', async (call, message) => {
  const { notices } = await runCommands(`await show(${call}); await show(${call});`);
  expect(notices).toMatchObject([{ message: expect.stringContaining(message) }]);
});

test("the reader's own mistakes are not blamed on the lab", async () => {
  const { printed, notices } = await runCommands(`await show(redis.call('SROT')); await show(redis.client('NOPE'));
    await show(redis.config('SET', 'maxmemory-policy', 'never'));`);
  expect(printed).toEqual(Array(3).fill(expect.stringMatching(/^ERR /)));
  expect(notices).toEqual([]);
});

test.each([
  ['by default', '{}', 'null'],
  ['with protocol 2', '{ protocol: 2 }', 'Connection in subscriber mode, only subscriber commands may be used'],
])('a subscriber’s GET, %s, gets the reply that ioredis gets from Redis', async (_, options, reply) => {
  const { printed } = await runCommands(`const client = new Redis(${options}).on('message', console.log);
    await client.subscribe('news'); await show(client.get('a')); await redis.publish('news', 'hello');`);
  expect(printed).toEqual([reply, 'news hello']);
});

test('replyMapping gives RESP3’s shapes, and the default keeps those of RESP2', async () => {
  const { printed } = await runCommands(`await redis.zadd('jobs', 1.5, 'a');
    for (const client of [new Redis({ replyMapping: 'resp3' }), redis]) await show(client.zrange('jobs', 0, -1, 'WITHSCORES'));`);
  expect(printed).toEqual(['[["a",1.5]]', '["a","1.5"]']);
});
