/** Applies each fault to the same programs in the lab and in real child processes, and compares what they print. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { run } from '#engine/runtime/run.ts';
import { RealRedis } from '../helpers/real-redis.ts';

const PRELUDE = `
  import { Queue, Worker } from 'bullmq';
  import { setTimeout as sleep } from 'node:timers/promises';
  const connection = { host: '127.0.0.1', port: Number(process.env.REDIS_PORT), retryStrategy: () => 50 };
  const queue = new Queue('pay', { connection }).on('error', () => {});`;

// Each step waits for an event, and only the victim's lock is short, so a slow machine cannot change the order.
const VICTIM = `${PRELUDE}
  await queue.add('charge', {});
  queue.once('error', () => console.log('connection lost'));
  const worker = new Worker('pay', async (job) => {
    console.log('started', job.attemptsStarted);
    while (!(await job.isCompleted().catch(() => false))) await sleep(50);
    console.log('finished');
  }, { connection, lockDuration: 300, skipStalledCheck: true });
  worker.on('completed', () => console.log('completed')).on('error', ({ message }) => {
    if (!message.includes('moveToFinished')) return;
    console.log(message);
    process.exit();
  });`;

const RESCUER = `${PRELUDE}
  const worker = new Worker('pay', async (job) => console.log('started', job.attemptsStarted, job.stalledCounter), {
    connection, stalledInterval: 100, lockDuration: 60_000,
  });
  worker.on('stalled', (id) => console.log('stalled', id)).on('completed', async () => {
    console.log(await queue.getJobCounts('active', 'completed', 'failed'));
    process.exit();
  });`;

let real;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

/** Starts a child process behind its own proxy to the test server. */
async function start(source) {
  const sockets = [];
  const proxy = createServer({ noDelay: true }, (client) => {
    sockets.push(client);
    pipeline(client, connect(real.socketPath), client, () => {});
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const { port } = proxy.address();
  const child = spawn(process.execPath, ['--input-type=module', '-e', source], {
    env: { REDIS_PORT: String(port) },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const lines = [];
  createInterface(child.stdout).on('line', (line) => lines.push(line));
  const disconnect = () => {
    proxy.close();
    for (const socket of sockets) socket.destroy();
  };
  onTestFinished(() => {
    child.kill('SIGKILL');
    disconnect();
  });
  return {
    lines,
    closed: once(child, 'close'),
    waitFor: (line) => vi.waitUntil(() => lines.includes(line), 50_000),
    faults: {
      kill: { begin: () => child.kill('SIGKILL') },
      freeze: { begin: () => child.kill('SIGSTOP'), end: () => child.kill('SIGCONT') },
      disconnect: { begin: disconnect, end: () => proxy.listen(port, '127.0.0.1') },
    },
  };
}

test.each(['kill', 'freeze', 'disconnect'])('%s has the same effect in the lab as on real processes', async (kind) => {
  await real.call('FLUSHALL');
  const victim = await start(VICTIM);
  await victim.waitFor('started 1');
  victim.faults[kind].begin();
  if (kind === 'disconnect') await victim.waitFor('connection lost');
  const rescuer = await start(RESCUER);
  await rescuer.closed;
  victim.faults[kind].end?.();
  await victim.closed;

  const { lines, errors } = await run({
    ...DEFAULT_SETTINGS,
    duration: 5000,
    files: [
      { name: 'victim', source: VICTIM },
      { name: 'rescuer', source: RESCUER, startAt: 200 },
    ],
    faults: [{ kind, process: 'victim', at: 100, ms: 2000 }],
  });
  const printedBy = (name) => lines.filter((line) => line.process === name).map(({ text }) => text);
  expect(errors).toEqual([]);
  expect(rescuer.lines).toContain('stalled 1');
  expect([printedBy('victim'), printedBy('rescuer')]).toEqual([victim.lines, rescuer.lines]);
});
