/** The production advice, followed on a primary whose replica later takes over, with a worker running. */
import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Redis } from 'ioredis';
import { describe, expect } from 'vitest';
import { DAY } from '#lib/time.ts';
import {
  test,
  through,
  turnOnAof,
  until,
  untilAofIsWritten,
  untilInfo,
  untilReplicated,
} from '../../helpers/deployment.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';

const connectionOptions = loadRecipe('connection-settings');
const folderOf = (server) => dirname(server.socketPath);
const countReminders = async (server) => (await server.call('KEYS', 'bull:mail:reminder-*')).length;

async function addReminders(queue, count, data = {}) {
  for (let n = 0; n < count; n++) await queue.add('reminder', data, { jobId: `reminder-${n}`, delay: DAY });
}

/** Stops a server cleanly, and keeps its files. The command has no reply. */
const shutDown = (server) => server.call('SHUTDOWN', 'SAVE').catch(() => {});

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ version, bullmq }) => {
  /** Starts a pair of servers, and a producer and a worker that reach the primary through one endpoint. */
  async function deploy(app, ...settings) {
    app.bullmq = bullmq;
    const servers = await app.pairWithEndpoint(...settings);
    const worker = app.worker(through(servers.endpoint));
    await worker.waitUntilReady();
    return { ...servers, worker };
  }

  test.for([
    ['only the primary', 0, ['primary']],
    ['every server', 500, ['primary', 'replica']],
  ])(
    'turning on the AOF on %s keeps %i of 500 jobs when the new primary restarts',
    async ([, kept, roles], { app }) => {
      const servers = await deploy(app);
      const { primary, replica, queue, reconnectTo } = servers;
      await addReminders(queue, 500);
      for (const role of roles) await turnOnAof(servers[role]);
      await untilReplicated(primary, replica);
      const link = await app.swapRoles(primary, replica);
      await reconnectTo(replica);
      expect(await countReminders(replica)).toBe(500);

      await shutDown(replica);
      const restarted = await app.server('--appendonly', 'yes', '--dir', folderOf(replica));
      link.routeTo(restarted.socketPath);
      await reconnectTo(restarted);
      await untilReplicated(restarted, primary);
      // Redis refuses to stop while it is writing the AOF for data that it has just copied.
      await untilAofIsWritten(primary);
      expect([await countReminders(restarted), await countReminders(primary)]).toEqual([kept, kept]);
    },
  );

  test.for([
    ['after its container has stopped', 0, ['stopClients', 'stopContainer', 'copy']],
    ['before its clients have stopped', 500, ['copy', 'stopClients', 'stopContainer']],
    ['while it is running without clients', 510, ['stopClients', 'copy', 'stopContainer']],
  ])('copying the primary’s data directory %s keeps %i of 510 jobs', async ([, kept, order], { app }) => {
    const { primary, replica, link, queue, worker } = await deploy(app);
    await addReminders(queue, 500);
    for (const server of [primary, replica]) await turnOnAof(server);
    const volume = mkdtempSync(join(folderOf(replica), 'volume-'));
    const steps = {
      async stopClients() {
        await addReminders(queue, 510);
        await Promise.all([queue.close(), worker.close()]);
        await untilAofIsWritten(primary);
        // On a busy disk, Redis postpones writing to the log.
        await untilInfo(primary, 'aof_buffer_length:0');
      },
      async stopContainer() {
        await shutDown(primary);
        for (const name of readdirSync(folderOf(primary))) rmSync(join(folderOf(primary), name), { recursive: true });
      },
      copy: () => cpSync(folderOf(primary), volume, { recursive: true, filter: (path) => path !== primary.socketPath }),
    };
    for (const step of order) await steps[step]();

    const moved = await app.server('--appendonly', 'yes', '--dir', volume);
    link.routeTo(moved.socketPath);
    await untilReplicated(moved, replica);
    await untilAofIsWritten(replica);
    expect([await countReminders(moved), await countReminders(replica)]).toEqual([kept, kept]);
  });

  const POLICY = ['maxmemory-policy', 'noeviction'];
  const BOTH = ['maxmemory', '64mb', ...POLICY];
  test.for([
    ['its old settings evicts jobs', [], { hasEveryJob: false }],
    ['only the new policy refuses jobs', POLICY, { hasEveryJob: true, reply: expect.stringContaining('OOM') }],
    ['the new limit and policy keeps and accepts jobs', BOTH, { hasEveryJob: true, reply: 'added' }],
  ])('a promoted replica with %s', async ([, settings, expected], { app }) => {
    const cache = ['--maxmemory', '8mb', '--maxmemory-policy', 'allkeys-lru'];
    const { primary, replica, queue, reconnectTo } = await deploy(app, ...cache);
    await primary.call('CONFIG', 'SET', ...BOTH);
    if (settings.length > 0) await replica.call('CONFIG', 'SET', ...settings);
    await addReminders(queue, 1000, { text: 'x'.repeat(10_000) });
    await untilReplicated(primary, replica);
    expect(await countReminders(replica)).toBe(1000);

    await replica.call('REPLICAOF', 'NO', 'ONE');
    await reconnectTo(replica);
    const reply = await queue.add('new', {}).then(() => 'added', String);
    await until(async () => settings.length > 0 || (await countReminders(replica)) < 1000);
    expect({ hasEveryJob: (await countReminders(replica)) === 1000, reply }).toMatchObject(expected);
  });

  test('a FlowProducer stays on the demoted server, and a new one needs a new connection', async ({ app }) => {
    const { primary, replica, endpoint } = await deploy(app);
    const flow = { name: 'ship', queueName: 'orders', children: [{ name: 'charge', queueName: 'orders' }] };
    const options = connectionOptions(through(endpoint)).producer;
    const connect = () => app.own(new Redis(options), (client) => client.disconnect());
    const createProducer = (connection) => app.own(new bullmq.FlowProducer({ connection }), (flows) => flows.close());
    const countFlows = () => replica.call('ZCARD', 'bull:orders:waiting-children');
    const client = connect();
    const stale = [createProducer(options), createProducer(client)];
    for (const producer of stale) await producer.add(flow);
    await untilReplicated(primary, replica);
    endpoint.routeTo(replica.socketPath);
    await app.swapRoles(primary, replica);

    for (const producer of [...stale, createProducer(client)]) {
      for (let attempt = 0; attempt < 3; attempt++) await expect(producer.add(flow)).rejects.toThrow('READONLY');
      const [{ status }] = await Promise.allSettled([producer.addBulk([flow])]);
      expect(status).toBe(version === '5.81.6' ? 'rejected' : 'fulfilled');
    }
    expect(await countFlows()).toBe(2);
    for (const connection of [options, connect()]) await createProducer(connection).addBulk([flow]);
    expect(await countFlows()).toBe(4);
  });
});
