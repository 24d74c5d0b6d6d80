/** Checks the patterns against what bullmq, ioredis, redis-cli and a real server print. */
import { spawnSync } from 'node:child_process';
import { inspect } from 'node:util';
import { Queue, QueueEvents, RedisConnection, Worker, type Job } from 'bullmq';
import { Queue as Queue4 } from 'bullmq-4';
import { Queue as Queue5 } from 'bullmq-5';
import { Redis as IORedis } from 'ioredis';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { findRedisCli, RealRedis } from '#tests/helpers/real-redis.ts';
import { extractMessages } from '../messages.ts';
import type { MessageId } from '../../messages/table.ts';

let real: RealRedis;
let client: IORedis;
let queue: Queue;
let worker: Worker;
beforeEach(async () => {
  real = await RealRedis.start();
  client = new IORedis(real.socketPath);
  queue = new Queue('mail', real.queueOptions);
  worker = new Worker('mail', null, { ...real.queueOptions, stalledInterval: 20, maxStalledCount: 0 });
  await Promise.all([client.ping(), queue.waitUntilReady(), worker.waitUntilReady()]);
});
afterEach(async () => {
  await Promise.all([worker.close(true), queue.close()]);
  client.disconnect();
  await real.stop();
});

function runCli(args: string, socket = real.socketPath): string {
  const { stdout, stderr } = spawnSync(findRedisCli(), ['-s', socket, ...args.split(' ')], { encoding: 'utf8' });
  return stderr + stdout;
}

const idsIn = (text: string): MessageId[] => extractMessages(text).messages.map(({ id }) => id);

/** Expects the action's error to be recognised and blanked, however it is logged. */
async function expectError(id: MessageId, action: () => unknown): Promise<void> {
  const error = await Promise.resolve()
    .then(action)
    .then(
      () => new Error(`Expected ${id}`),
      (thrown: Error) => thrown,
    );
  const record = { level: 50, err: { ...error, message: error.message, stack: error.stack } };
  const dump = inspect(error);
  for (const text of [
    error.message,
    dump,
    dump.replace(/^/gm, 'api-1  | '),
    inspect(error, { colors: true }),
    JSON.stringify(record),
    JSON.stringify(record, null, 2),
  ]) {
    const { messages, rest } = extractMessages(text);
    expect
      .soft({ messages, rest: rest.trim() }, text.slice(0, 200))
      .toMatchObject({ messages: [{ id, source: 'output' }], rest: '' });
  }
}

async function takeJob(data = {}): Promise<Job> {
  await queue.add('send', data, { attempts: 2, backoff: { type: 'typo' } });
  return worker.getNextJob('token');
}

test('recognises invalid options', async () => {
  await expectError('queue-name', () => new Queue('a:b', real.queueOptions));
  await expectError('retries-option', () => new RedisConnection(client, { blocking: true }));
  await expectError(
    'key-prefix',
    () => new Queue('mail', { connection: client.duplicate({ keyPrefix: 'a', lazyConnect: true }) }),
  );
  await expectError('worker-option', () => (worker.concurrency = 0));
  await expectError('processor-missing', () => worker.run());
  for (const jobId of ['42', 'a:b', '0', 'failed', 'de:42:pay'])
    await expectError('job-id', () => queue.add('send', {}, { jobId }));
  for (const priority of [1.5, 2 ** 22]) await expectError('priority', () => queue.add('send', {}, { priority }));
  await expectError('jitter', () => queue.add('send', {}, { backoff: { type: 'fixed', jitter: 2 } }));
  await expectError('job-too-large', () => queue.add('send', {}, { sizeLimit: 1 }));
  await expectError('deduplication-option', () => queue.add('send', {}, { deduplication: { id: '' } }));
  await expectError('parent-missing', () => queue.add('send', {}, { parent: { id: 'x', queue: 'emq:mail' } }));
  for (const options of [{}, { every: 1, pattern: '* * * * *' }])
    await expectError('schedule-option', () => queue.upsertJobScheduler('digest', options));
});

test.each([
  ['4', Queue4],
  ['5', Queue5],
  ['6', Queue],
])('recognises an option that is not finite in BullMQ %s, which adds no job', async (_, QueueClass) => {
  const producer = new (QueueClass as typeof Queue)('mail', real.queueOptions);
  for (const value of [Number.NaN, Infinity])
    for (const options of [{ delay: value }, { attempts: value }, { backoff: { type: 'fixed', delay: value } }])
      await expectError('option-not-finite', () => producer.add('send', {}, options));
  await expectError('option-not-finite', () => producer.add('send', {}, { priority: Number.NaN }));
  await producer.close();
  expect(await queue.count()).toBe(0);
});

test('recognises waitUntilFinished() on a job that has completed and been removed', async () => {
  const job = await queue.add('send', {}, { removeOnComplete: true });
  await (await worker.getNextJob('token')).moveToCompleted('sent', 'token', false);
  const events = new QueueEvents('mail', real.queueOptions);
  await expectError('awaited-job-missing', () => job.waitUntilFinished(events));
  await events.close();
});

test('recognises errors about a job’s state', async () => {
  const job = await takeJob();
  await expectError('not-failed', () => job.retry());
  await expectError('wrong-state', () => job.retry('completed'));
  await expectError('not-delayed', () => job.promote());
  await expectError('job-locked', () => job.remove());
  await expectError('unknown-backoff', () => job.moveToFailed(new Error('no'), 'token'));
  await expectError('lock-mismatch', () => job.moveToCompleted(1, 'other'));
  await expectError('obliterate-active', () => queue.obliterate());
  await client.del('emq:mail:active');
  await expectError('not-active', () => job.moveToCompleted(1, 'token'));
  await expectError('lock-lost', () => job.moveToCompleted(1, 'token'));
  await queue.add('child', {}, { parent: { id: job.id!, queue: 'emq:mail' } });
  await expectError('children-pending', () => job.moveToCompleted(1, 'token'));
  await client.del('emq:mail:1');
  await expectError('job-missing', () => job.updateProgress(1));
  const schedule = (): Promise<Job> => queue.upsertJobScheduler('digest', { pattern: '0 0 1 1 *' });
  await expectError('scheduled-job-removal', async () => (await schedule()).remove());
  await client.del('emq:mail:delayed');
  await expectError('schedule-collision', schedule);
  await expectError('control-signal', () => Promise.reject(Worker.RateLimitError()));
});

test('reports a stalled job’s failure, ignores its data and leaves it intact', async () => {
  await takeJob({ error: 'Error: read ECONNRESET', failedReason: 'NOAUTH', maxmemory: 1 });
  await client.del('emq:mail:1:lock');
  await worker.startStalledCheckTimer();
  await expect.poll(() => client.hget('emq:mail:1', 'defa'), { timeout: 10_000 }).toBeTruthy();
  const job = await queue.getJob('1');
  const replies = ['--raw', '--no-raw', '--csv', '-3 --no-raw'].map((format) => runCli(`${format} HGETALL emq:mail:1`));
  for (const text of [...replies, inspect(job), JSON.stringify(job), inspect(await client.hgetall('emq:mail:1'))])
    expect
      .soft(extractMessages(text))
      .toEqual({ messages: [expect.objectContaining({ id: 'stall-limit', source: 'job' })], server: {}, rest: text });
});

test('recognises refusals from the server and from ioredis', async () => {
  await client.config('SET', 'maxmemory', 1);
  await expectError('out-of-memory', () => queue.add('send', {}));
  await client.config('SET', 'maxmemory', 0);
  await client.config('SET', 'min-replicas-to-write', 1);
  await expectError('too-few-replicas', () => client.set('a', 1));
  await client.config('SET', 'min-replicas-to-write', 0);
  await expectError('wrong-type', () => client.llen('emq:mail:meta'));
  await expectError('script-not-cached', () => client.evalsha('0'.repeat(40), 0));
  await expectError('cluster-disabled', () => client.cluster('INFO'));
  await expectError('unknown-database', () => client.select(99));
  await expectError('unneeded-password', () => client.auth('secret'));
  await expectError('already-connected', () => client.connect());
  client.options.commandTimeout = 1;
  await expectError('reply-timeout', () => client.bzpopmin('empty', 0.1));
  delete client.options.commandTimeout;
  // RESP3, which is the default from ioredis 6, lets a subscriber send any command.
  const subscriber = client.duplicate({ protocol: 2 });
  await subscriber.subscribe('news');
  await expectError('subscriber-mode', () => subscriber.get('a'));
  subscriber.disconnect();
  client.disconnect();
  await expect.poll(() => client.status, { timeout: 10_000 }).toBe('end');
  await expectError('closed', () => client.ping());
  for (const [id, options] of [
    ['offline', { enableOfflineQueue: false }],
    ['retries-exhausted', { maxRetriesPerRequest: 0 }],
  ] as const) {
    const offline = new IORedis(`${real.socketPath}.missing`, options).on('error', () => {});
    await expectError(id, () => offline.get('a'));
    offline.disconnect();
  }
});

test('recognises errors from a Lua script', async () => {
  await client.zadd('due', ...Array.from({ length: 8000 }, (_, id) => [id, id]).flat());
  const sweep = `local ids = redis.call('ZRANGEBYSCORE', KEYS[1], 0, '+inf', unpack(ARGV))
    return redis.call('ZREM', KEYS[1], unpack(ids))`;
  await expectError('script-unpack', () => client.eval(sweep, 1, 'due'));
  expect(await client.eval(sweep, 1, 'due', 'LIMIT', 0, 1000)).toBe(1000);
  for (const comparison of ['1 < tonumber(redis.call("GET", "a"))', 'ARGV[1] < 1'])
    await expectError('script-nil', () => client.eval(`return ${comparison}`, 0));
  await expectError('script-failed', () => client.eval('return KEYS()', 0));
});

test('recognises the eviction warning', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  await client.config('SET', 'maxmemory-policy', 'allkeys-lru');
  const other = new Queue('other', real.queueOptions);
  await other.count();
  await other.close();
  expect(idsIn(warn.mock.calls.join('\n'))).toEqual(['eviction-policy']);
});

test('recognises errors from redis-cli', async () => {
  expect(idsIn(runCli('--eval missing.lua'))).toEqual(['script-file-not-found']);
  expect(idsIn(runCli('PING', `${real.socketPath}.missing`))).toEqual(['redis-refused']);
  const hasEvalRo = !real.name.startsWith('Redis 6');
  expect(idsIn(runCli('EVAL_RO return 0'))).toEqual(hasEvalRo ? [] : ['eval-ro-unknown']);
  await real.call('ACL', 'SETUSER', 'guest', 'on', '>secret', '+eval');
  expect(idsIn(runCli('--user guest --pass secret INFO'))).toEqual(['info-denied']);
  for (const command of ['GET a', 'EVAL redis.call("TIME") 0'])
    expect(idsIn(runCli(`--user guest --pass secret ${command}`))).toEqual(['no-permission']);
  await client.config('SET', 'requirepass', 'secret');
  expect(idsIn(runCli('PING'))).toEqual(['no-password']);
  expect(idsIn(runCli('-a wrong PING'))[0]).toBe('wrong-password');
});

test('reads and blanks INFO, CONFIG GET and CLIENT LIST in every format', async () => {
  await client.config('SET', 'maxmemory', '1gb');
  void worker
    .getNextJob('token')
    .then(() => worker.getNextJob('token'))
    .catch(() => {});
  await expect.poll(() => client.info('clients'), { timeout: 10_000 }).toContain('blocked_clients:1');
  const memory = { maxmemory: 2 ** 30, maxmemory_policy: 'noeviction' };
  const waiting = { listed_waiting_workers: 1 };
  for (const [command, facts] of [
    ['INFO everything', memory],
    ['CONFIG GET maxmemory*', memory],
    ['CONFIG GET *', memory],
    ['CLIENT LIST', waiting],
  ] as const) {
    const reply = await real.call(...command.split(' '));
    const printed = ['--raw', '--no-raw', '--csv', '-3 --no-raw'].map((format) => runCli(`${format} ${command}`));
    const outputs = [
      ...printed,
      JSON.stringify(reply),
      JSON.stringify(reply, null, 2),
      inspect(reply, { maxArrayLength: null, maxStringLength: null }),
    ];
    for (const text of outputs.flatMap((output) => [output, `$ redis-cli ${command}\n${output}`])) {
      const { rest, ...found } = extractMessages(text);
      expect
        .soft({ ...found, rest: rest.trim().slice(0, 200) }, text.slice(0, 60))
        .toMatchObject({ messages: [], server: facts, rest: '' });
    }
  }
  expect(extractMessages(inspect(await queue.getWorkers())).server).toMatchObject(waiting);
});
