/** The recommended connection options, through a link that breaks. */
import { Worker } from 'bullmq';
import { Worker as Worker5 } from 'bullmq-5';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { FaultyLink } from '../../helpers/faulty-link.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { RealRedis } from '../../helpers/real-redis.ts';
import { loadRecipe } from '../../helpers/recipe.ts';

const connectionOptions = loadRecipe('connection-settings');
const until = (condition) => vi.waitUntil(condition, { timeout: 40_000, interval: 20 });

async function startLinkedServer(onTestFinished) {
  const server = await RealRedis.start();
  const link = await FaultyLink.start(server.socketPath);
  onTestFinished(() => link.stop().then(() => server.stop()));
  return { server, link, options: connectionOptions({ ...link.address, retryStrategy: () => 50 }) };
}

describe.concurrent.each(BULLMQ_VERSIONS)('a producer on BullMQ $version', ({ bullmq }) => {
  async function openQueue(connection, onTestFinished) {
    const queue = new bullmq.Queue('mail', { connection }).on('error', () => {});
    onTestFinished(() => queue.disconnect());
    await queue.add('first', {}, { jobId: 'first' });
    return queue;
  }

  test('needs commandTimeout to fail when the server goes silent', async ({ onTestFinished }) => {
    const { link, options } = await startLinkedServer(onTestFinished);
    const withDeadline = await openQueue(options.producer, onTestFinished);
    const without = await openQueue({ ...options.producer, commandTimeout: undefined }, onTestFinished);
    link.silence(/./);
    const hanging = without.add('a', {}).catch(String);
    await expect(withDeadline.add('b', {})).rejects.toThrow('Command timed out');
    expect(await Promise.race([hanging, sleep(200, 'still waiting')])).toBe('still waiting');
    link.cut();
  });

  test.for([
    [undefined, 2],
    ['order-42', 1],
  ])('with jobId %s, an add() whose reply is lost creates %i jobs', async ([jobId, count], { onTestFinished }) => {
    const { server, link, options } = await startLinkedServer(onTestFinished);
    const queue = await openQueue({ ...options.producer, commandTimeout: 50_000 }, onTestFinished);
    link.dropReplies();
    const adding = queue.add('pay', {}, { jobId });
    await until(async () => (await server.call('LLEN', 'bull:mail:wait')) === 2);
    link.cut();
    link.routeTo(server.socketPath);
    await adding;
    expect(await queue.count()).toBe(1 + count);
  });

  test('gives different jobs the same automatic id after lost writes', async ({ onTestFinished }) => {
    const { server } = await startLinkedServer(onTestFinished);
    const before = await openQueue({ path: server.socketPath }, onTestFinished);
    await server.call('SAVE');
    const lost = await before.add('pay', { order: 1 });
    await before.close();
    const restored = await RealRedis.start(null, '--dir', dirname(server.socketPath));
    onTestFinished(() => restored.stop());
    const after = new bullmq.Queue('mail', { connection: { path: restored.socketPath } });
    expect((await after.add('pay', { order: 2 })).id).toBe(lost.id);
    await after.close();
  });
});

describe.concurrent.each(BULLMQ_VERSIONS)('an idle worker on BullMQ $version', ({ bullmq }) => {
  test('runs a delayed job unless it has a short commandTimeout', async ({ onTestFinished }) => {
    const { options } = await startLinkedServer(onTestFinished);
    async function delayJob(name, connection) {
      const errors = [];
      const queue = new bullmq.Queue(name, { connection: options.producer });
      const job = await queue.add('remind', {}, { delay: 8000 });
      const worker = new bullmq.Worker(name, async () => {}, { connection, runRetryDelay: 50 });
      worker.on('error', ({ message }) => errors.push(message));
      onTestFinished(() => Promise.all([worker.close(true), queue.close()]));
      return { job, errors };
    }
    const withTimeout = await delayJob('short', { ...options.worker, commandTimeout: options.producer.commandTimeout });
    const without = await delayJob('none', options.worker);

    await until(() => without.job.isCompleted());
    const count = withTimeout.errors.length;
    // By the second timeout from now, the worker has been through a whole wait that began after the due time.
    await until(() => withTimeout.errors.length >= count + 2);
    expect(await withTimeout.job.getState()).toBe('delayed');
    expect([new Set(withTimeout.errors), without.errors]).toEqual([new Set(['Command timed out']), []]);
  });
});

describe.concurrent('socketTimeout after one dropped connection', () => {
  const socketTimeout = 3000;

  async function dropConnection(WorkerClass, onTestFinished) {
    const { server, options } = await startLinkedServer(onTestFinished);
    const connection = { ...options.worker, socketTimeout };
    const timeouts = [];
    const worker = new WorkerClass('mail', async () => {}, { connection, drainDelay: 1 });
    worker.on('error', ({ message }) => message.includes('Socket timeout') && timeouts.push(message));
    onTestFinished(() => worker.close(true));
    await until(async () => String(await server.call('INFO', 'clients')).includes('blocked_clients:1'));
    await server.call('CLIENT', 'KILL', 'TYPE', 'normal');
    return timeouts;
  }

  test('fires on a healthy server with BullMQ 5, which uses ioredis 5', async ({ onTestFinished }) => {
    const timeouts = await dropConnection(Worker5, onTestFinished);
    await vi.waitFor(() => expect(timeouts.length).toBeGreaterThan(0), { timeout: 40_000 });
  });

  test('does not fire on ioredis 6', async ({ onTestFinished }) => {
    const timeouts = await dropConnection(Worker, onTestFinished);
    await sleep(2 * socketTimeout);
    expect(timeouts).toEqual([]);
  });
});

test('the recipe leaves socketTimeout off, because it must work on ioredis 5', () => {
  expect(JSON.stringify(connectionOptions({}))).not.toContain('socketTimeout');
});
