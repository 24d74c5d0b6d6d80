/** The production advice, followed on a primary whose replica later takes over, with a worker running. */
import { cpSync, mkdtempSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect } from 'vitest';
import { DAY } from '#lib/time.ts';
import {
  crash,
  test,
  through,
  turnOnAof,
  until,
  untilAofIsWritten,
  untilReplicated,
} from '../../helpers/deployment.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';
import { replaceFlow, restoreJob } from '../../helpers/remedies.ts';
import { step } from './mixed-queue.ts';

const connectionOptions = loadRecipe('connection-settings');
const folderOf = (server) => dirname(server.socketPath);
const countReminders = async (server) => (await server.call('KEYS', 'bull:mail:reminder-*')).length;

async function addReminders(queue, count, data = {}) {
  for (let n = 0; n < count; n++) await queue.add('reminder', data, { jobId: `reminder-${n}`, delay: DAY });
}

/** Stops a server cleanly, and keeps its files. The command has no reply. */
const shutDown = (server) => server.call('SHUTDOWN', 'SAVE').catch(() => {});

async function runAll(app, queue) {
  const jobs = await queue.getDelayed();
  for (const job of jobs) await job.promote();
  await until(() => app.ran.length === jobs.length);
  return app.ran.toSorted();
}

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  /** Starts a pair of servers, and a producer and a worker that reach the primary through one endpoint. */
  async function deploy(app, ...settings) {
    app.bullmq = bullmq;
    const pair = await app.replicatedPair(...settings);
    const endpoint = await app.link(pair.primary);
    const queue = app.queue(through(endpoint));
    await Promise.all([queue.waitUntilReady(), app.worker(through(endpoint)).waitUntilReady()]);
    async function reconnectTo(server) {
      endpoint.cut();
      endpoint.routeTo(server.socketPath);
      await queue.count();
    }
    return { ...pair, endpoint, queue, reconnectTo };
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
    ['an empty directory', 0, false],
    ['a copy of its directory', 500, true],
  ])('moving the primary to %s keeps %i of 500 jobs', async ([, kept, copies], { app }) => {
    const { primary, replica, link, queue, reconnectTo } = await deploy(app);
    await addReminders(queue, 500);
    for (const server of [primary, replica]) await turnOnAof(server);
    await shutDown(primary);
    const volume = mkdtempSync(join(folderOf(replica), 'volume-'));
    if (copies) cpSync(folderOf(primary), volume, { recursive: true });
    const moved = await app.server('--appendonly', 'yes', '--dir', volume);
    link.routeTo(moved.socketPath);
    await reconnectTo(moved);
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

  describe.each(['failover', 'crash'])('after a %s', (outage) => {
    /** Adds a job that survives the outage, one that it loses and one after it, and returns the reader's records. */
    async function loseJob(app, hasOwnIds = false) {
      const { primary, replica, link, queue, reconnectTo } = await deploy(app);
      const add = (name) =>
        queue.add(name, { name }, { delay: DAY, deduplication: { id: name }, ...(hasOwnIds && { jobId: name }) });
      const older = await add('older');
      await untilReplicated(primary, replica);
      await primary.call('SAVE');
      link.cut();
      const lost = await add('lost');
      await crash(primary);
      if (outage === 'failover') await replica.call('REPLICAOF', 'NO', 'ONE');
      await reconnectTo(outage === 'failover' ? replica : await app.server('--dir', folderOf(primary)));
      const newer = await add('newer');
      expect(await queue.getDelayedCount()).toBe(2);
      return { queue, older, lost, newer };
    }

    test('removing a lost job’s id deletes a newer job', async ({ app }) => {
      const { queue, lost } = await loseJob(app);
      await queue.remove(lost.id);
      await queue.add(lost.name, lost.data, lost.opts);
      expect(await runAll(app, queue)).toEqual(['lost', 'older']);
    });

    test('the restore steps keep the newer job', async ({ app }) => {
      const { queue, lost } = await loseJob(app);
      await restoreJob(queue, lost, { isAfterFailover: true });
      expect(await runAll(app, queue)).toEqual(['lost', 'newer', 'older']);
    });

    test('adding every unfinished job again with its jobId runs each one once', async ({ app }) => {
      const { queue, ...records } = await loseJob(app, true);
      for (const { id, name, data } of Object.values(records)) await queue.add(name, data, { jobId: id, delay: DAY });
      expect(await runAll(app, queue)).toEqual(['lost', 'newer', 'older']);
    });
  });

  test('a nested flow that a failover lost runs in order when it is restored under a rate limit', async ({ app }) => {
    const { primary, replica, link, endpoint, queue, reconnectTo } = await deploy(app);
    const flows = app.own(new bullmq.FlowProducer({ connection: through(endpoint) }), (client) => client.close());
    flows.on('error', () => {});
    const flow = step('order', {}, [step('pack', {}, [step('pay', { delay: DAY })])]);
    await queue.setGlobalRateLimit(1, 50);
    await addReminders(queue, 20);
    await untilReplicated(primary, replica);
    link.cut();
    await flows.add(flow);
    await app.swapRoles(primary, replica);
    await reconnectTo(replica);
    expect(await queue.getJob('order')).toBeUndefined();

    await queue.promoteJobs();
    await replaceFlow(queue, flow, () => flows.add(flow));
    await (await queue.getJob('pay')).promote();
    await until(() => app.ran.includes('order'));
    expect(app.ran).toEqual([...Array(20).fill('reminder'), 'pay', 'pack', 'order']);
  });

  test('a FlowProducer stays on the demoted server, and a new one reaches the primary', async ({ app }) => {
    const { primary, replica, endpoint } = await deploy(app);
    const flow = { name: 'ship', queueName: 'orders', children: [{ name: 'charge', queueName: 'orders' }] };
    const connection = connectionOptions(through(endpoint)).producer;
    const createProducer = () => app.own(new bullmq.FlowProducer({ connection }), (flows) => flows.close());
    const countFlows = () => replica.call('ZCARD', 'bull:orders:waiting-children');
    const stale = createProducer();
    await stale.add(flow);
    await untilReplicated(primary, replica);
    endpoint.routeTo(replica.socketPath);
    await app.swapRoles(primary, replica);

    for (let attempt = 0; attempt < 3; attempt++) await expect(stale.add(flow)).rejects.toThrow('READONLY');
    const [{ status }] = await Promise.allSettled([stale.addBulk([flow])]);
    expect(status).toBe(bullmq === BULLMQ_VERSIONS[0].bullmq ? 'fulfilled' : 'rejected');
    expect(await countFlows()).toBe(1);
    await createProducer().addBulk([flow]);
    expect(await countFlows()).toBe(2);
  });
});
