/** The field notes on outboxes, payloads and connection options, on a queue that already holds data. */
import { once } from 'node:events';
import { DatabaseSync } from 'node:sqlite';
import { Queue, Worker, type ConnectionOptions } from 'bullmq';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { diagnoseText } from '#engine/diagnosis/testing/diagnose-text.ts';
import { FaultyLink } from '../../helpers/faulty-link.ts';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { runProgram } from '../../helpers/run-program.ts';
import { loadCode } from './advice-text.ts';
import { closeAfterTest } from './mixed-queue.ts';

let app: LivedInQueue, link: FaultyLink;
beforeAll(async () => {
  app = await LivedInQueue.start(BULLMQ_VERSIONS[0].bullmq);
  link = await FaultyLink.start(app.server.socketPath);
});
beforeEach(() => {
  link.routeTo(app.server.socketPath);
  return app.reset();
});
afterAll(() => link.stop().then(() => app.stop()));

function openQueue(name: string, connection: ConnectionOptions, prefix = 'bull'): Queue {
  const queue = new Queue(name, { connection, prefix }).on('error', () => {});
  onTestFinished(() => queue.close());
  return queue;
}

function openWorker(name: string, connection: ConnectionOptions, prefix = 'bull'): Worker {
  const worker = new Worker(name, async ({ data }) => data, { connection, prefix }).on('error', () => {});
  onTestFinished(() => worker.close(true));
  return worker;
}

describe('the outbox relay', () => {
  const relayOutbox = loadCode('after-commit');
  let sqlite: DatabaseSync;
  const db = {
    query: async (sql: string, values: string[] = []) => ({
      rows: sqlite.prepare(sql.replace('$1', '?')).all(...values),
    }),
  };
  const crashing = {
    query: (sql: string) => (sql.startsWith('DELETE') ? Promise.reject(new Error('crash')) : db.query(sql)),
  };
  beforeEach(() => {
    sqlite = new DatabaseSync(':memory:');
    sqlite.exec(`CREATE TABLE outbox (id TEXT PRIMARY KEY, name TEXT, data TEXT);
      BEGIN; INSERT INTO outbox VALUES ('a', 'receipt', '{"order":1}'), ('b', 'receipt', '{"order":2}'); COMMIT;
      BEGIN; INSERT INTO outbox VALUES ('c', 'receipt', '{"order":3}'); ROLLBACK;`);
    return () => sqlite.close();
  });

  test('adds each committed job once, despite a crash and a second relay, while it is still stored', async () => {
    const changes = await app.changesFrom(async () => {
      await expect(relayOutbox(crashing, app.queue)).rejects.toThrow('crash');
      await Promise.all([relayOutbox(db, app.queue), relayOutbox(db, app.queue)]);
    });
    expect(changes).toEqual({ 'mail:outbox-a': 'new → wait', 'mail:outbox-b': 'new → wait' });
    expect((await app.queue.getJob('outbox-b'))!.data).toEqual({ order: 2 });
    expect((await db.query('SELECT * FROM outbox')).rows).toEqual([]);
  });

  test.each([
    ['once with one relay', false, ['outbox-a', 'outbox-b']],
    ['twice if a second relay has read the same rows', true, ['outbox-a', 'outbox-b', 'outbox-a', 'outbox-b']],
  ])('runs a job that is deleted on completion %s', async (_, overlaps, ids) => {
    await app.dropBacklog();
    const queue = closeAfterTest(new Queue('mail', { ...app.options, defaultJobOptions: { removeOnComplete: true } }));
    const runs = [];
    async function relayAndRun(database) {
      await relayOutbox(database, queue);
      runs.push(...(await app.runReadyJobs()));
    }
    const overtaken = { query: (sql, values) => db.query(sql, values).finally(() => relayAndRun(db)) };
    await relayAndRun(overlaps ? overtaken : db);
    await relayAndRun(db);
    expect(runs.map(({ id }) => id)).toEqual(ids);
  });

  test('keeps the rows if Redis rejects the job', async () => {
    await app.redis.config('SET', 'maxmemory', '1');
    onTestFinished(async () => void (await app.redis.config('SET', 'maxmemory', '0')));
    await expect(relayOutbox(db, app.queue)).rejects.toThrow('OOM');
    expect((await db.query('SELECT * FROM outbox')).rows).toHaveLength(2);
  });

  test('adds a job again if the first one is no longer stored', async () => {
    await expect(relayOutbox(crashing, app.queue)).rejects.toThrow('crash');
    await app.queue.remove('outbox-a');
    await relayOutbox(db, app.queue);
    expect(await app.queue.getJobState('outbox-a')).toBe('waiting');
  });
});

describe('payloads', () => {
  test('old and new jobs complete with the same data, and an unknown version fails', async () => {
    const readPayload = loadCode('old-payloads');
    const worker = app.startWorker();
    const take = async (data: object) => {
      await app.queue.add('welcome', data, { lifo: true });
      return (await worker.getNextJob('token', { block: false })).data;
    };
    const current = { version: 2, to: 'ann' };
    expect([readPayload(await take({ email: 'ann' })), readPayload(await take(current))]).toEqual([
      { ...current, email: 'ann' },
      current,
    ]);
    await expect(take({ version: 3 }).then(readPayload)).rejects.toThrow('Unknown payload version 3');
    expect(await take({ at: new Date(0), tags: new Map([[1, 2]]) })).toEqual({ at: new Date(0).toJSON(), tags: {} });
  });

  test('a retried failure keeps its data, and a scheduler repeats its template until it is upserted', async () => {
    await (await app.queue.getJob('failed-7'))!.retry();
    expect((await app.queue.getJob('failed-7'))!.data).toEqual({ n: 7 });
    const pendingData = async () => {
      const { next } = (await app.queue.getJobScheduler('heartbeat'))!;
      return (await app.queue.getJob(`repeat:heartbeat:${next}`))!.data;
    };
    expect(await pendingData()).toEqual({ beat: true });
    await app.queue.upsertJobScheduler('heartbeat', { every: 3_600_000 }, { data: { version: 2 } });
    expect(await pendingData()).toEqual({ version: 2 });
  });
});

const prefixed = (): ConnectionOptions => ({ ...app.options.connection, keyPrefix: 'shop:' });

describe('keyPrefix', () => {
  test('splits the queue, so a job runs but stays active', async () => {
    await openQueue('labels', prefixed()).add('print', { parcel: 7 });
    const [error] = await once(openWorker('labels', prefixed()), 'error');
    expect(error.message).toBe('Missing key for job 1. moveToFinished');
    expect(diagnoseText(String(error)).subjects[0].diagnoses[0].fix).toContain('`keyPrefix`');
    expect(await app.redis.lrange('shop:bull:labels:active', 0, -1)).toEqual(['1']);
    expect(await app.redis.hget('bull:labels:1', 'data')).toBe('{"parcel":7}');
  });

  test('is refused on a client', () => {
    const connection = new Redis({ keyPrefix: 'shop:', lazyConnect: true });
    expect(() => new Queue('labels', { connection })).toThrow('ioredis does not support ioredis prefixes');
  });

  test('a new prefix starts an empty queue that works, whereas the combined one loses the data', async () => {
    const { connection } = app.options;
    await openQueue('labels', prefixed()).add('print', { parcel: 7 });
    const queue = openQueue('labels', connection, 'shop');
    expect(await queue.count()).toBe(0);
    await queue.add('print', { parcel: 8 });
    expect((await once(openWorker('labels', connection, 'shop'), 'completed'))[1]).toEqual({ parcel: 8 });
    expect((await once(openWorker('labels', connection, 'shop:bull'), 'active'))[0].data).toEqual({});
  });
});

describe('commandTimeout', () => {
  test('fires on an idle worker although Redis is healthy', async () => {
    const [error] = await once(openWorker('idle', { ...app.options.connection, commandTimeout: 1000 }), 'error');
    expect(error.message).toBe('Command timed out');
  });

  test('doesn’t cancel add(), and a retry with the same jobId adds nothing more', async () => {
    const queue = openQueue('mail', { ...link.address, commandTimeout: 1000 });
    await queue.add('warm-up', {});
    link.dropReplies();
    await expect(queue.add('receipt', {}, { jobId: 'receipt' })).rejects.toThrow('Command timed out');
    await vi.waitUntil(() => app.queue.getJob('receipt'));
    expect(await app.changesFrom(() => app.queue.add('receipt', {}, { jobId: 'receipt' }))).toEqual({});
    link.cut();
  });
});

test.each([
  ['before the workers connect', 'bullmq', 'hung,closed,hung'],
  ['while they are busy', 'bullmq', 'hung,closed,hung'],
  ['while they are idle', 'bullmq', 'closed,closed,closed'],
  // This version brings ioredis 5.
  ['while they are idle', 'bullmq-5', 'hung,closed,hung'],
])(
  'if Redis goes down %s, close(), close(true) and a second close(true) from %s are %s',
  async (when, bullmq, outcome) => {
    // A process of its own, because a hung close() can't be cleaned up. Its proxy refuses connections once it closes.
    const source = `
      import { once } from 'node:events';
      import { connect, createServer } from 'node:net';
      import { setTimeout as sleep } from 'node:timers/promises';
      import { Queue, Worker } from '${bullmq}';
      const { promise: outage, resolve: stop } = Promise.withResolvers();
      const sockets = [];
      const proxy = createServer((client) => {
        sockets.push(client.on('error', () => {}));
        client.pipe(connect(Number(process.env.REDIS_PORT), '127.0.0.1')).pipe(client);
      });
      await once(proxy.listen(0, '127.0.0.1'), 'listening');
      const connection = { host: '127.0.0.1', port: proxy.address().port };
      const workers = [0, 1, 2].map((n) => new Worker('q' + process.pid + n, () => outage, { connection }).on('error', () => {}));
      if (${when !== 'before the workers connect'}) await Promise.all(workers.map((worker) => once(worker, 'drained')));
      if (${when === 'while they are busy'}) {
        for (const { name } of workers) new Queue(name, { connection: { port: Number(process.env.REDIS_PORT) } }).add('a', {});
        await Promise.all(workers.map((worker) => once(worker, 'active')));
      }
      proxy.close();
      for (const socket of sockets) socket.destroy();
      stop();
      await sleep(500);
      workers[2].close();
      const calls = [workers[0].close(), workers[1].close(true), workers[2].close(true)];
      console.log(String(await Promise.all(calls.map((call) => Promise.race([call.then(() => 'closed'), sleep(3000, 'hung')])))));
      process.exit();`;
    expect((await runProgram(source, link.address.port)).stdout).toBe(`${outcome}\n`);
  },
);
