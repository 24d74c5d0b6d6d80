import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { Queue, Worker } from 'bullmq';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { Scripting } from '#engine/lua/index.ts';
import { Redis } from '#engine/redis/index.ts';
import { startCluster } from '#tests/helpers/real-cluster.ts';
import { findRedisCli, RealRedis } from '#tests/helpers/real-redis.ts';
import { diagnoseSnapshot, parseSnapshot, takeSnapshot } from '../testing/take-snapshot.ts';
import { buildSnapshotCommand, buildSnapshotFileCommand, SNAPSHOT_SCRIPT } from './command.ts';

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

const isRedis6 = (): boolean => real.name.startsWith('Redis 6');

async function runCommand(server: RealRedis, name: string, ...options: string[]): Promise<string> {
  const target = { name, prefix: 'emq', connection: ['-s', server.socketPath, ...options] };
  const command = buildSnapshotCommand(target, isRedis6() ? 'EVAL' : undefined);
  const { stdout } = await promisify(execFile)('sh', ['-c', command.replace('redis-cli', '"$0"'), findRedisCli()]);
  return stdout;
}

function openQueue(server: RealRedis, name: string): Queue {
  const queue = new Queue(name, server.queueOptions);
  onTestFinished(() => queue.close());
  return queue;
}

test('the script has no characters that a shell or terminal would change', () => {
  expect(SNAPSHOT_SCRIPT).not.toMatch(/['\\!]|[^\n -~]/);
});

test('the script fits in 110 columns', () => {
  expect(SNAPSHOT_SCRIPT).not.toMatch(/.{111}/);
});

test.each(['mail', 'it\'s "$(echo x)" `echo y` \\ *!', 'почта 📬}', 'two\nlines'])(
  'the name %j survives sh and every output format',
  async (name) => {
    await openQueue(real, name).add('email', {});
    for (const format of ['--raw', '--no-raw', '--csv', ...(isRedis6() ? [] : ['--json'])])
      expect(parseSnapshot(await runCommand(real, name, format))).toMatchObject({
        queue: `emq:${name}`,
        keys: { wait: { count: 1 } },
        errors: [],
      });
  },
);

test('Windows commands quote a name or refuse it', () => {
  const target = { prefix: 'bull', name: "{it's} $a&b" };
  expect(buildSnapshotFileCommand(target, 'powershell')).toBe(
    "redis-cli -c --eval queue-snapshot.lua 'bull:{it''s} $a&b:meta'",
  );
  expect(buildSnapshotFileCommand(target, 'cmd')).toBe(
    'redis-cli -c --eval queue-snapshot.lua "bull:{it\'s} $a&b:meta"',
  );
  expect(buildSnapshotFileCommand({ ...target, name: '%PATH%' }, 'cmd')).toBeUndefined();
  expect(buildSnapshotFileCommand({ ...target, name: 'a"b' }, 'powershell')).toBeUndefined();
});

test('the output has no names, payloads, results, failure reasons, deduplication ids or lock tokens', async () => {
  const queue = openQueue(real, 'private');
  const worker = new Worker('private', null, real.queueOptions);
  onTestFinished(() => worker.close(true));
  const take = async () => {
    await queue.add('SECRET', { card: 'SECRET' });
    return vi.waitUntil(() => worker.getNextJob('SECRET'), 20_000);
  };
  await (await take()).moveToCompleted('SECRET', 'SECRET', false);
  await (await take()).moveToFailed(new Error('SECRET'), 'SECRET', false);
  await (await take()).updateProgress({ step: 'SECRET' });
  await queue.add('SECRET', 'SECRET', { jobId: 'twice', delay: 60_000 });
  await queue.add('SECRET', 'SECRET', { jobId: 'twice' });
  for (const jobId of ['holder', 'SECRET']) await queue.add('SECRET', {}, { jobId, deduplication: { id: 'SECRET' } });
  await queue.upsertJobScheduler('digest', { every: 1000 }, { name: 'SECRET', data: 'SECRET' });
  const output = await runCommand(real, 'private');
  expect(parseSnapshot(output)).toMatchObject({
    starts: { length: 3 },
    duplicate: { job: { id: 'twice' } },
    deduplicated: { count: 1, job: { id: 'holder' } },
    keys: { active: { jobs: [{ hasProgress: true, progressAt: expect.any(Number) }] } },
  });
  expect(output).not.toContain('SECRET');
});

test('samples are bounded and flagged, and scores keep every digit', async () => {
  const queue = openQueue(real, 'large');
  await queue.addBulk(
    Array.from({ length: 600 }, (_, i) => ({ name: 'email', data: {}, opts: { priority: 2 ** 21 - 1 - i } })),
  );
  for (let i = 0; i < 21; i += 1) await queue.upsertJobScheduler(`s${i}`, { every: 1000 });
  const snapshot = await takeSnapshot(real, 'large');
  expect(snapshot).toMatchObject({
    keys: { prioritized: { count: 600, truncated: true } },
    events: { truncated: true },
    prioritiesTruncated: true,
    schedulersTruncated: true,
  });
  expect(snapshot.priorities).toHaveLength(10);
  expect(snapshot.history).toHaveLength(1000);
  expect(snapshot.priorities[0]).toMatchObject({ ahead: 599, job: { score: '9007194959773697' } });
});

test('scores keep every digit on a server that gives them to Lua as numbers, as Dragonfly does', async () => {
  const queue = openQueue(real, 'numeric');
  await queue.add('email', {}, { priority: 2 ** 21 - 1 });
  await queue.upsertJobScheduler('yearly', { pattern: '0 0 1 1 *' });
  await real.call('ZADD', 'emq:numeric:delayed', 'inf', 'never');
  const imitation = `local server = redis
    local redis = {pcall = function(command, ...)
      local reply = server.pcall(command, ...)
      if command == "ZSCORE" then return reply and tonumber(reply) end
      if command:find("^Z.*RANGE") then for i = 2, #reply, 2 do reply[i] = tonumber(reply[i]) end end
      return reply
    end}`;
  const output = await real.call('EVAL', `${imitation}\n${SNAPSHOT_SCRIPT}`, '1', 'emq:numeric:meta');
  const { keys, schedulers, priorities } = await takeSnapshot(real, 'numeric');
  expect(parseSnapshot(String(output))).toMatchObject({ keys, schedulers, priorities });
});

test('a hash-tagged queue is read on a cluster', async ({ skip }) => {
  skip(isRedis6(), 'The test cluster needs the cluster-port setting of Redis 7.');
  const node = await startCluster();
  onTestFinished(() => node.stop());
  await openQueue(node, '{mail}').add('email', {});
  expect(parseSnapshot(await runCommand(node, '{mail}'))).toMatchObject({ keys: { wait: { count: 1 } }, errors: [] });
  expect(parseSnapshot(await runCommand(node, '{mial}')).scan?.queues).toEqual(['emq:{mail}']);
});

test('the simulator returns the same jobs and diagnosis as a real server', async () => {
  const simulated = new Redis({ now: Date.now, commands: new Scripting().commands });
  for (const line of [
    'HSET emq:both:meta paused 1',
    'HSET emq:both:1 timestamp 1000 priority 2 opts {"backoff":{"delay":9},"delay":5}',
    'ZADD emq:both:prioritized 8589934593 1',
    'LPUSH emq:both:wait 0:0',
    'XADD emq:both:events 1005-0 event waiting jobId 1',
    ...[1, 2, 3, 4].map((i) => `XADD emq:both:events 2000-${i} event paused`),
  ]) {
    simulated.call(...line.split(' '));
    await real.call(...line.split(' '));
  }
  const { keys, priorities, events } = await takeSnapshot(real, 'both');
  const snapshot = await takeSnapshot(simulated, 'both');
  expect(snapshot).toMatchObject({ keys, priorities, events, errors: [] });
  expect(priorities[0]?.job).toMatchObject({ delay: 5, queuedAt: 1005 });
  expect(diagnoseSnapshot(snapshot).map(({ id }) => id)).toEqual(['paused']);
});
