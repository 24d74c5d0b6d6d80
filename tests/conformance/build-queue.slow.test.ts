/** Replays what the queue checker finds on a real server, and runs the download there. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { withWorker } from '#practice/build/ending/with-worker.ts';
import { fileBefore } from '#practice/build/steps/index.ts';
import { checkQueue } from '#engine/checker/queue/check-queue.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { RealRedis } from '../helpers/real-redis.ts';

let real: RealRedis;
let folder: string;
const clients: Redis[] = [];

beforeAll(async () => {
  real = await RealRedis.start();
  // Inside the project, so that the download finds ioredis.
  mkdirSync('.astro', { recursive: true });
  folder = mkdtempSync('.astro/download-');
});
afterEach(async () => {
  vi.restoreAllMocks();
  for (const client of clients.splice(0)) client.disconnect();
  await real.call('FLUSHALL');
});
afterAll(async () => {
  rmSync(folder, { recursive: true, force: true });
  await real.stop();
});

const load = (source: string) => import(`data:text/javascript,${encodeURIComponent(source)}`);

async function connect() {
  const client = new Redis(real.socketPath);
  clients.push(client);
  await client.ping();
  return client;
}

/** Starts `take()` with its commands held back. `release` sends the next one and resolves with its reply. */
async function startTake(queue) {
  const client = await connect();
  const send = client.sendCommand.bind(client);
  const held = [];
  client.sendCommand = (command) => (held.push(command), command.promise);
  const release = async () => {
    await expect.poll(() => held.length).toBeGreaterThan(0);
    const reply = await send(held.shift());
    return Array.isArray(reply) ? `[${reply.join(', ')}]` : String(reply);
  };
  return { result: queue.take(client), release };
}

const repliesIn = ({ rows }, actors) =>
  rows.filter(({ kind, actor }) => kind === 'exchange' && actors.includes(actor)).map(({ reply }) => reply);

test('a race that the checker finds hands a job to both workers on real Redis', async () => {
  const file = fileBefore(2);
  const { failure } = await checkQueue({ file, lastStep: 2 });
  expect(failure).toMatchObject({ message: 'Both workers got `invoice`.', replay: { scenario: 'one delayed job' } });

  const queue = await load(file.source);
  await queue.add(await connect(), 'invoice', { delay: 10 });
  await sleep(20);
  const workers = { 'Worker A': await startTake(queue), 'Worker B': await startTake(queue) };
  const replies = [];
  for (const name of failure.replay.order) replies.push(await workers[name].release());
  expect(replies).toEqual(repliesIn(failure.trace, Object.keys(workers)));
  expect(await Promise.all(Object.values(workers).map(({ result }) => result))).toEqual(['invoice', 'invoice']);
});

test('a crash that the checker finds loses the job on real Redis, and our solution recovers it', async () => {
  const LEASE = "if id then redis.call('ZADD', active, deadline, id) end";
  const EVAL = 'redis.eval(TAKE, keys.length, ...keys, now, now + 30_000)';
  const ours = fileBefore(7).source;
  const leasesLater = patch(
    ours,
    [LEASE, ''],
    [`return ${EVAL};`, `const id = await ${EVAL}; if (id) await redis.zadd('active', now + 30_000, id); return id;`],
  );
  const { failure } = await checkQueue({ file: { name: 'queue.js', source: leasesLater }, lastStep: 6 });
  expect(failure.replay).toMatchObject({ scenario: 'one job with no delay', order: ['Worker A', 'crash'] });

  async function replay(source: string) {
    await real.call('FLUSHALL');
    const queue = await load(source);
    await queue.add(await connect(), 'invoice');
    const worker = await startTake(queue);
    const replies = [];
    for (const _ of failure.replay.order.slice(0, -1)) replies.push(await worker.release());
    // These queues keep their leases as scores, so moving the client's clock is the same as waiting.
    const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 31_002);
    const keys = (await real.call('KEYS', '*')).toSorted();
    const recovered = await queue.take(await connect());
    clock.mockRestore();
    return { replies, keys, recovered };
  }
  expect(await replay(leasesLater)).toEqual({
    replies: repliesIn(failure.trace, ['Worker A']),
    keys: failure.trace.rows.at(-1).keys.map(({ name }) => name),
    recovered: null,
  });
  expect((await replay(ours)).recovered).toBe('invoice');
});

function runDownload(file = fileBefore(7), url = real.socketPath, runner = []) {
  const { name, source } = withWorker(file);
  writeFileSync(`${folder}/${name}`, source);
  return promisify(execFile)(process.execPath, [...runner, `${folder}/${name}`], { env: { REDIS_URL: url } });
}

test('the download runs its jobs in order, and can be run again as TypeScript', async () => {
  expect((await runDownload()).stdout).toBe('running reset1\nrunning backup1\nrunning reminder1\n');
  const source = fileBefore(7).source.replaceAll('(redis, id)', '(redis: any, id: string)');
  expect((await runDownload({ name: 'queue.ts', source })).stdout).toContain('running reminder2');
});

test.each([
  ['an enum', 'enum State { Waiting }', 'enum is not supported'],
  [
    'a type that is imported without `type`',
    `import { RedisOptions } from 'ioredis'; let options: RedisOptions;`,
    'RedisOptions',
  ],
])('a download with %s needs tsx, as its page says', async (_, head, error) => {
  expect(readFileSync('src/practice/build/ending/Ending.tsx', 'utf8')).toContain('npx tsx queue.mts');
  const file = { name: 'queue.js', source: `${head}\n${fileBefore(7).source}` };
  await expect(runDownload(file)).rejects.toMatchObject({ stderr: expect.stringContaining(error) });
  const { stdout } = await runDownload(file, real.socketPath, ['node_modules/.bin/tsx']);
  expect(stdout).toBe('running reset1\nrunning backup1\nrunning reminder1\n');
});

test('the download leaves a database with other data alone', async () => {
  await real.call('ZADD', 'delayed', '1', 'somebody else’s job');
  await expect(runDownload()).rejects.toThrow('That database is not empty');
  expect(await real.call('KEYS', '*')).toEqual(['delayed']);
  expect(await real.call('ZCARD', 'delayed')).toBe(1);
});

/** Our finished queue, in which every function logs its call and sends its commands to `client`. */
const queueUsing = (client: string, head: string): string =>
  `${head}\n${fileBefore(7).source.replaceAll(/^export .*\{$/gm, `$& console.error('called'); redis = ${client};`)}`;
const demoDatabase = (): string => `${real.socketPath}?db=15`;

test.each([
  ['at the top level', 'own', `import Redis from 'ioredis'; const own = new Redis(SERVER);`],
  ['on its first call', '(own ??= new Client(SERVER))', `import { Redis as Client } from 'ioredis'; let own;`],
  ['and clears it', 'own', `const own = new (require('ioredis'))(SERVER); await own.del('delayed');`],
])('the download stops before it runs a queue that creates its own client %s', async (_, client, head) => {
  await real.call('ZADD', 'delayed', '1', 'report');
  const source = queueUsing(client, head).replace('SERVER', JSON.stringify(real.socketPath));
  await expect(runDownload({ name: 'queue.js', source }, demoDatabase())).rejects.toMatchObject({
    code: 1,
    stdout: '',
    stderr: expect.stringMatching(
      /^The demo did not run, because your file creates its own Redis client(?![^]*called)/,
    ),
  });
  expect(await real.call('KEYS', '*')).toEqual(['delayed']);
  expect(await real.call('ZRANGE', 'delayed', '0', '-1')).toEqual(['report']);
});

test.each([
  ['imports only types', 'redis as Redis', `import type { Redis } from 'ioredis';`],
  ['uses the client’s class as a type', 'redis as Redis', `import Redis from 'ioredis';`],
  ['duplicates its client', '(own ??= redis.duplicate())', 'let own;'],
])('the download runs a queue that %s, and stays in its own database', async (_, client, head) => {
  await real.call('ZADD', 'delayed', '1', 'report');
  const { stdout, stderr } = await runDownload({ name: 'queue.ts', source: queueUsing(client, head) }, demoDatabase());
  expect([stdout, stderr]).toEqual([
    'running reset1\nrunning backup1\nrunning reminder1\n',
    expect.stringContaining('called'),
  ]);
  expect(await real.call('KEYS', '*')).toEqual(['delayed']);
  expect(await real.call('ZRANGE', 'delayed', '0', '-1')).toEqual(['report']);
});

test('a download that refuses to run can still be checked', async () => {
  const source = queueUsing('own', `import Redis from 'ioredis'; const own = new Redis();`);
  expect((await checkQueue({ file: withWorker({ name: 'queue.js', source }), lastStep: 2 })).stepsPassed).toBe(2);
});

test('the download can be checked and downloaded again', async () => {
  const download = withWorker(fileBefore(7));
  expect((await checkQueue({ file: download, lastStep: 2 })).stepsPassed).toBe(2);
  expect(withWorker(download)).toEqual(download);
});
