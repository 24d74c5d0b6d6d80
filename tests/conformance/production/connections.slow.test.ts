import { LINKS, simulation, type Link } from '#course/figures/cut-link/simulation.ts';
import { simulate } from '#course/figures/shared/scenarios/lab-simulation.ts';
import type { Fault } from '#engine/runtime/run-spec.ts';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import type { RedisOptions } from 'bullmq';
import { Redis } from 'ioredis';
import { connect } from 'node:net';
import { dirname } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { beforeAll, describe, expect } from 'vitest';
import { crash, direct, test, through, until, untilInfo, untilReplicated } from '../../helpers/deployment.ts';
import { startCluster } from '../../helpers/real-cluster.ts';

const HOUR = 3_600_000;

describe.concurrent('on real servers', () => {
  test('a cluster needs a hash tag, and a renamed queue starts empty', async ({ app }) => {
    const node = app.own(await startCluster(), (server) => server.stop());
    await expect(app.queue(direct(node)).add('a', {})).rejects.toThrow(
      "CROSSSLOT Keys in request don't hash to the same slot",
    );
    await app.queue(direct(node), '{mail}').add('b', {});
    app.worker(direct(node), {}, '{mail}');
    await until(() => app.ran.includes('b'));

    const server = await app.server();
    await app.queue(direct(server)).add('old', {});
    expect(await app.queue(direct(server), '{mail}').count()).toBe(0);
  });

  test('the worker replaces a silent blocking connection without reporting an error', async ({ app }) => {
    const server = await app.server();
    const link = await app.link(server);
    app.worker(through(link));
    await untilInfo(server, 'cmdstat_bzpopmin');
    link.silence(/bzpopmin/i);
    await app.queue(direct(server)).add('a', {}, { delay: 300 });
    await until(() => app.ran.includes('a'));
    expect(app.errors).toEqual([]);
  });

  test('when both connections go silent, only a worker with socketTimeout recovers', async ({ app }) => {
    const server = await app.server();
    const silenceWorker = async (name: string, options: RedisOptions): Promise<FaultyLink> => {
      const link = await app.link(server);
      const worker = app.worker({ ...through(link), ...options }, {}, name);
      await new Promise<void>((resolve) => worker.once('drained', resolve));
      link.silence(/./);
      await app.queue(direct(server), name).add(name, {});
      return link;
    };
    const link = await silenceWorker('default', {});
    await silenceWorker('timeout', { socketTimeout: 2000 });
    await until(() => /eval/i.test(link.dropped) && app.ran.length > 0);
    expect(app.ran).toEqual(['timeout']);
  });

  const cuts = LINKS.reduce<Link[][]>((sets, link) => sets.flatMap((set) => [set, [...set, link]]), [[]]);
  const outages = cuts.flatMap((cut) => (['failover', 'reconnect'] as const).map((ending) => ({ cut, ending })));
  // Computed first, so that the lab does not hold up the real clients.
  const expected = new Map<unknown, string[]>();
  beforeAll(async () => {
    for (const outage of outages)
      expected.set(
        outage,
        (await simulate(simulation, outage)).attempts.map(({ id }) => id),
      );
  });

  test.for(outages)('the figure runs the same jobs: $cut cut, then $ending', async (outage, { app }) => {
    const { cut, ending } = outage;
    const { primary, replica, link } = await app.replicatedPair();
    const links = { producer: await app.link(primary), worker: await app.link(primary), replica: link };
    const producer = app.queue({ ...through(links.producer), maxRetriesPerRequest: null });
    const worker = app.worker(through(links.worker));
    await new Promise<void>((resolve) => worker.once('drained', resolve));
    // Promoting stands in for the passing of time.
    const runDelayedJobs = async (server: RealRedis): Promise<void> => {
      const queue = app.queue(direct(server));
      const count = await queue.getDelayedCount();
      let completed = 0;
      worker.on('completed', () => (completed += 1));
      await queue.promoteJobs();
      await until(() => completed === count);
      await queue.close();
    };
    await producer.add('charge', {}, { jobId: 'charge', delay: HOUR });
    await untilReplicated(primary, replica);

    for (const name of cut) links[name].cut();
    if (!cut.includes('worker')) await runDelayedJobs(primary);
    const adding = producer.add('email', {}, { jobId: 'email', delay: HOUR });
    if (!cut.includes('producer')) await adding;
    if (!cut.includes('replica')) await untilReplicated(primary, replica);

    const live = ending === 'failover' ? replica : primary;
    if (ending === 'failover') {
      await crash(primary);
      await replica.call('REPLICAOF', 'NO', 'ONE');
    }
    for (const name of LINKS) links[name].routeTo(live.socketPath);
    await adding;
    await runDelayedJobs(live);
    expect(app.ran).toEqual(expected.get(outage));
    if (cut.includes('worker')) expect(app.errors.join()).toMatch(/ECONNRESET|EPIPE/);
    if (ending === 'reconnect') await untilReplicated(primary, replica);
  });

  test.for([
    { settings: ['--save', '3600 1 300 100 60 10000'], kept: 0 },
    { settings: ['--appendonly', 'yes'], kept: 50 },
  ])('$kept of 50 jobs survive kill -9 with $settings', async ({ settings, kept }, { app }) => {
    const server = await app.server(...settings);
    const queue = app.queue(direct(server));
    for (let job = 0; job < 50; job += 1) await queue.add('a', {});
    await queue.close();
    // On a busy disk, Redis postpones writing to the log.
    if (kept > 0) await untilInfo(server, 'aof_buffer_length:0');
    await crash(server);
    const restarted = await app.server(...settings, '--dir', dirname(server.socketPath));
    expect(await app.queue(direct(restarted)).count()).toBe(kept);
  });

  test('WAIT reports a write that the replica lacks, and adding the same id again is safe', async ({ app }) => {
    const { primary, link } = await app.replicatedPair();
    const client = app.client(primary);
    const queue = app.queue(client);
    await queue.add('a', {});
    expect(await client.wait(1, 0)).toBe(1);
    link.silence(/./);
    await queue.add('b', {}, { jobId: 'b' });
    expect(await client.wait(1, 50)).toBe(0);
    expect(await queue.count()).toBe(2);
    await queue.add('b', {}, { jobId: 'b' });
    expect(await queue.count()).toBe(2);
  });

  test('WAIT confirms a lost job if the client has reconnected to a new primary', async ({ app }) => {
    const { primary, replica, link } = await app.replicatedPair();
    const endpoint = await app.link(primary);
    const client = app.own(new Redis(through(endpoint)), (redis) => redis.disconnect());
    const queue = app.queue(client);
    link.cut();
    await queue.add('lost', {});
    await app.swapRoles(primary, replica);
    endpoint.cut();
    endpoint.routeTo(replica.socketPath);
    expect(await client.wait(1, 0)).toBe(1);
    expect(await queue.count()).toBe(0);
  });

  test('without a replica, WAIT holds up add() on its own connection, but not on another', async ({ app }) => {
    const server = await app.server();
    const client = app.client(server);
    const [sharing, separate] = [app.queue(client), app.queue(direct(server))];
    await sharing.add('important', {});
    const id = await client.client('ID');
    // With no timeout, it blocks until the test releases it.
    const replicas = client.wait(1, 0);
    const blocked = sharing.add('blocked', {});
    await untilInfo(server, 'blocked_clients:1');
    await separate.add('ordinary', {});
    await server.call('CLIENT', 'UNBLOCK', String(id));
    await blocked;
    expect(await replicas).toBe(0);
    expect((await separate.getWaiting()).map(({ name }) => name)).toEqual(['important', 'ordinary', 'blocked']);
  });

  test('without a replica, a client that calls WAIT after each job adds about one a second', async ({ app }) => {
    const client = app.client(await app.server());
    const queue = app.queue(client);
    const start = Date.now();
    for (const name of ['a', 'b', 'c']) await queue.add(name, {}).then(() => client.wait(1, 1000));
    // A busy machine can only make it slower.
    expect(Date.now() - start).toBeGreaterThan(2900);
  });

  test('reconnectOnError leaves a demoted primary and resends the command', async ({ app }) => {
    const [old, next] = [await app.server(), await app.server()];
    const endpoint = await app.link(old);
    const { host, port } = (await app.link(next)).address;
    const options: RedisOptions = {
      ...through(endpoint),
      reconnectOnError: (error) => error.message.includes('READONLY') && 2,
    };
    const [plain, fixed] = [app.queue(through(endpoint)), app.queue(options)];
    const failFast = app.queue({ ...options, enableOfflineQueue: false });
    app.worker(options);
    await Promise.all([plain.count(), fixed.count(), failFast.count(), untilInfo(old, 'cmdstat_bzpopmin')]);
    endpoint.routeTo(next.socketPath);
    await old.call('REPLICAOF', host, String(port));
    await untilReplicated(next, old);
    await expect(plain.add('a', {})).rejects.toThrow("READONLY You can't write against a read only replica");
    await fixed.add('b', {});
    // Without the offline queue, there is nowhere to keep the command while reconnecting.
    await expect(failFast.add('c', {})).rejects.toThrow("Stream isn't writeable");
    await until(() => failFast.add('d', {}).catch(() => false));
    await until(() => app.ran.includes('d'));
    expect(app.ran).toEqual(['b', 'd']);
  });

  test('a queue uses one connection and a worker two, until maxclients is reached', async ({ app }) => {
    // The test itself holds one.
    const server = await app.server('--maxclients', '4');
    const queue = app.queue(direct(server));
    await queue.add('a', {});
    await untilInfo(server, 'connected_clients:2');
    await app.worker(direct(server)).waitUntilReady();
    await untilInfo(server, 'connected_clients:4');
    expect(await readText(connect(server.socketPath))).toContain('ERR max number of clients reached');
    await queue.add('b', {});
    await until(() => app.ran.includes('b'));
  });

  test('a worker with another prefix or database sees no jobs', async ({ app }) => {
    const server = await app.server();
    await app.queue(direct(server)).add('a', {});
    const workers = [app.worker(direct(server), { prefix: 'staging' }), app.worker({ ...direct(server), db: 1 })];
    await Promise.all(workers.map((worker) => new Promise<void>((resolve) => worker.once('drained', resolve))));
    expect([app.ran, app.errors]).toEqual([[], []]);
  });

  test('two workers share the jobs, and getWorkers lists their addresses', async ({ app }) => {
    const server = await app.server();
    const queue = app.queue(direct(server));
    const counts = new Map<string, number>();
    for (const name of ['new', 'old']) {
      app.worker(direct(server), { name }).on('completed', () => counts.set(name, (counts.get(name) ?? 0) + 1));
    }
    await until(async () => (await queue.add('a', {})) && counts.size === 2);
    await until(async () => (await queue.getWorkers()).filter(({ addr }) => addr).length === 2);
  });
});

const disconnect = (at: number, ms: number): Fault => ({ kind: 'disconnect', process: 'app.js', at, ms });

describe('in the lab', () => {
  const PRELUDE = `
    import { Queue, Worker } from 'bullmq';
    import Redis from 'ioredis';
    import { setTimeout as sleep } from 'node:timers/promises';
    const report = (error) => console.log(error.message);
    const handler = async () => console.log('ran');
    const openQueue = (connection = {}) => new Queue('mail', { connection }).on('error', () => {});`;

  /** Returns the printed lines, each prefixed with its virtual time. */
  async function linesOf(source: string, ...faults: Fault[]): Promise<string[]> {
    const { lines, errors } = await runSource(PRELUDE + source, {
      faults,
      duration: faults.length > 0 ? 540_000 : 65_000,
    });
    expect(errors).toEqual([]);
    return lines.map(({ at, text }) => `${Math.round(at / 1000)} s: ${text}`);
  }

  test('the worker abandons a BZPOPMIN that is one second overdue', async () => {
    const source = `
      const { bzpopmin } = Redis.prototype;
      Redis.prototype.bzpopmin = function (key) { return bzpopmin.call(this, key, 0); };
      await openQueue().add('a', {}, { delay: 3000 });
      new Worker('mail', handler, { connection: {} });`;
    expect(await linesOf(source)).toEqual(['4 s: ran']);
  });

  test.each([
    [9000, true],
    [11_000, false],
    [30_000, false],
  ])('socketTimeout %i interrupts a healthy worker: %s', async (socketTimeout, interrupts) => {
    const lines = await linesOf(`
      await openQueue().add('a', {}, { delay: 60_000 });
      new Worker('mail', handler, { connection: { socketTimeout: ${socketTimeout} } }).on('error', report);`);
    expect(lines.join().includes('Socket timeout')).toBe(interrupts);
  });

  test.each([
    ['{}', /^2[345]\d s: Reached the max retries per request limit/],
    ['{ enableOfflineQueue: false }', /^2 s: Stream isn't writeable/],
  ])('add() rejects during an outage with %s', async (connection, line) => {
    const source = `const queue = openQueue(${connection}); await sleep(2000); await queue.add('a', {}).catch(report);`;
    expect(await linesOf(source, disconnect(1000, 500_000))).toEqual([expect.stringMatching(line)]);
  });

  test.each(["add('a', {})", 'waitUntilReady()'])(
    '%s waits for the first connection, even without the offline queue',
    async (call) => {
      const source = `await sleep(2000); await openQueue({ enableOfflineQueue: false }).${call}; console.log('done');`;
      expect(await linesOf(source, disconnect(1000, 500_000))).toEqual([expect.stringMatching(/^5\d\d s: done/)]);
    },
  );

  test('a worker defaults to 127.0.0.1:6379 and keeps retrying after ECONNREFUSED', async () => {
    const source = `
      await openQueue().add('a', {}, { delay: 3000 });
      new Worker('mail', handler, { connection: {} }).on('error', report);`;
    const lines = await linesOf(source, disconnect(1000, 400_000));
    expect(lines.join()).toContain('ECONNREFUSED 127.0.0.1:6379');
    expect(lines.at(-1)).toMatch(/^4\d\d s: ran/);
  });

  test('a worker only accepts an ioredis client that retries forever', async () => {
    const source = `
      try { new Worker('mail', handler, { connection: new Redis() }); } catch (error) { report(error); }
      new Worker('mail', handler, { connection: new Redis({ maxRetriesPerRequest: null }) });
      await openQueue().add('a', {});`;
    expect(await linesOf(source)).toEqual([
      '0 s: BullMQ: Your redis options maxRetriesPerRequest must be null.',
      '0 s: ran',
    ]);
  });

  test('a worker in a frozen function runs nothing until the function resumes', async () => {
    const source = `new Worker('mail', handler, { connection: {} }); await openQueue().add('a', {}, { delay: 2000 });`;
    expect(await linesOf(source, { kind: 'freeze', process: 'app.js', at: 100, ms: 300_000 })).toEqual(['300 s: ran']);
  });

  test.each([
    ['await', '1'],
    ['void', '0'],
  ])('a function that is stopped after "%s queue.add()" leaves %s waiting', async (operator, count) => {
    const files = [
      { name: 'function.js', source: `${PRELUDE} ${operator} openQueue().add('a', {}); process.exit();` },
      { name: 'check.js', source: `${PRELUDE} console.log(await openQueue().count());`, startAt: 1000 },
    ];
    expect((await runSource('', { files })).printed).toEqual([count]);
  });
});
