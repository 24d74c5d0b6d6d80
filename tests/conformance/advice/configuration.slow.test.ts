/** Server settings, changed on a server that already holds a queue. */
import { Queue } from 'bullmq';
import { dirname } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { crash, turnOnAof } from '../../helpers/deployment.ts';
import { BULLMQ_VERSIONS, compareInventories, LivedInQueue, takeInventory } from '../../helpers/lived-in-queue.ts';
import { startCluster } from '../../helpers/real-cluster.ts';
import { RealRedis } from '../../helpers/real-redis.ts';

let app: LivedInQueue;
beforeAll(async () => {
  app = await LivedInQueue.start(BULLMQ_VERSIONS[0].bullmq);
});
afterAll(() => app.stop());

async function startServer(...settings: string[]): Promise<RealRedis> {
  const server = await RealRedis.start(null, ...settings);
  onTestFinished(() => server.stop());
  return server;
}

async function infoOf(server: RealRedis): Promise<Record<string, string>> {
  const lines = String(await server.call('INFO', 'all')).split('\r\n');
  return Object.fromEntries(lines.map((line) => line.split(':')));
}

async function restartWithAof(prepare: (server: RealRedis) => Promise<unknown>) {
  const server = await startServer();
  await app.reset(server);
  await server.call('SAVE');
  await prepare(server);
  const before = await takeInventory(server);
  await crash(server);
  const restarted = await startServer('--appendonly', 'yes', '--dir', dirname(server.socketPath));
  return { before, after: await takeInventory(restarted) };
}

describe('turning on the append-only file', () => {
  test('with only a restart empties the database, despite its snapshot', async () => {
    const { before, after } = await restartWithAof(async () => {});
    expect(before.size).toBeGreaterThan(5000);
    expect(after.size).toBe(0);
  });

  test('on the live server first keeps everything', async () => {
    const { before, after } = await restartWithAof(turnOnAof);
    expect(compareInventories(before, after)).toEqual({});
  });
});

describe('switching a full cache to noeviction', () => {
  const ENTRY = 'x'.repeat(10_000);
  const cacheWrites = (from: number, count: number) =>
    Array.from({ length: count }, (_, n) => ['SET', `cache:${from + n}`, ENTRY, 'EX', '3600']);

  test.each([
    ['without making room refuses jobs', async () => {}, false],
    [
      'after deleting the cache accepts jobs',
      async (server) => server.call('DEL', ...(await server.call('KEYS', 'cache:*'))),
      true,
    ],
    ['after raising maxmemory accepts jobs', (server) => server.call('CONFIG', 'SET', 'maxmemory', '40mb'), true],
  ])('%s', async (_, makeRoom, accepts) => {
    // This policy evicts only the cache, so the queue is intact when the switch happens.
    const server = await startServer('--maxmemory', '12mb', '--maxmemory-policy', 'volatile-ttl');
    await app.reset(server);
    const before = await takeInventory(server);
    for (let batch = 0; batch < 120; batch++) await server.pipeline(cacheWrites(batch * 10, 10));
    expect(Number((await infoOf(server)).evicted_keys)).toBeGreaterThan(0);

    await makeRoom(server);
    await server.call('CONFIG', 'SET', 'maxmemory-policy', 'noeviction');
    const queue = new Queue('other', { connection: { path: server.socketPath }, skipMetasUpdate: true });
    const adds = await Promise.allSettled(Array.from({ length: 200 }, () => queue.add('a', { ENTRY })));
    await queue.close();
    expect(adds.every(({ status }) => status === 'fulfilled')).toBe(accepts);
    const changed = Object.keys(compareInventories(before, await takeInventory(server)));
    expect(changed.filter((name) => !/^(?:cache|other):/.test(name))).toEqual([]);
  });
});

test.each(BULLMQ_VERSIONS)(
  'on a cluster, a flow across queues needs a shared prefix ($version)',
  async ({ bullmq }) => {
    const node = await startCluster();
    onTestFinished(() => node.stop());
    async function addFlow(prefix: string, parent: string, child: string): Promise<unknown> {
      const flows = new bullmq.FlowProducer({ prefix, connection: { path: node.socketPath } });
      const children = [{ name: 'render', queueName: child }];
      return flows.add({ name: 'send', queueName: parent, children }).finally(() => flows.close());
    }
    await expect(addFlow('bull', '{mail}', '{pdf}')).rejects.toThrow(/CROSSSLOT|EXECABORT/);
    await addFlow('{app}', 'mail', 'pdf');
    expect(await node.call('LLEN', '{app}:pdf:wait')).toBe(1);
  },
);
