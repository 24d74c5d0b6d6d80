import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { createRedis } from '#engine/testing/index.ts';
import { packStarter } from '#site/build/tarballs.ts';
import { FaultyLink } from '#tests/helpers/faulty-link.ts';
import { BULLMQ_VERSIONS, LivedInQueue } from '#tests/helpers/lived-in-queue.ts';

const folder = mkdtempSync(join(tmpdir(), 'starter-'));
const cwd = join(folder, 'starter');

// This stands in for `npm install`, which needs the network.
beforeAll(async () => {
  execFileSync('tar', ['-xz'], { cwd: folder, input: await packStarter() });
  const installed = join(cwd, 'node_modules/@time-delay-priority/testing');
  mkdirSync(installed, { recursive: true });
  execFileSync('tar', ['-xzf', '../../../testing.tgz', '--strip-components=1'], { cwd: installed });
  for (const name of ['bullmq', 'ioredis']) symlinkSync(resolve('node_modules', name), join(cwd, 'node_modules', name));
});
afterAll(() => rmSync(folder, { recursive: true }));

test('pins the versions that its tests run on', () => {
  const { devDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  expect(devDependencies).toMatchObject(JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8')).dependencies);
});

test.each(['require', 'await import'])('the packed package loads with %s, and lets the process exit', (load) => {
  const source = `(async () => {
    const redis = (${load}('@time-delay-priority/testing')).createRedis();
    const client = new (require('ioredis'))(await redis.listen());
    console.log(await client.eval('return 6 * 7', 0));
    await client.quit();
    await redis.close();
  })()`;
  expect(execFileSync(process.execPath, ['-e', source], { cwd, encoding: 'utf8', env: {} })).toBe('42\n');
});

test('serves reminders on a real Redis, and leaves another queue alone', async () => {
  const app = await LivedInQueue.start(BULLMQ_VERSIONS[0].bullmq);
  const link = await FaultyLink.start(app.server.socketPath);
  onTestFinished(() => link.stop().then(() => app.stop()));
  const counts = await app.queue.getJobCounts();
  const env = { REDIS_URL: `redis://127.0.0.1:${link.address.port}`, PORT: '0' };
  const service = spawn(process.execPath, ['src/main.js'], { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void service.kill('SIGKILL'));
  let output = '';
  service.stdout.on('data', (text) => (output += text));
  const printed = () => expect.poll(() => output, { timeout: 20_000 });

  await printed().toContain('listening on');
  const ask = async (path, method) => (await fetch(/http:\S+/.exec(output)[0] + path, { method })).status;
  expect(await ask('/reminders?id=1&to=ada&delay=soon', 'POST')).toBe(400);
  expect(await ask('/reminders?id=1&to=ada&delay=100', 'POST')).toBe(202);
  await printed().toContain("idempotencyKey: 'reminder-1'");
  expect(await ask('/health')).toBe(200);
  service.kill('SIGTERM');
  expect(await once(service, 'exit')).toEqual([0, null]);
  expect(await app.queue.getJobCounts()).toEqual(counts);
});

test('fails its health check while it waits for a job to finish', async () => {
  const redis = createRedis();
  onTestFinished(redis.close);
  const main = readFileSync(join(cwd, 'src/main.js'), 'utf8');
  const hanging = main.replace("console.log('sent', email)", "new Promise(() => console.log('sending'))");
  writeFileSync(join(cwd, 'src/hanging.js'), hanging);
  const env = { REDIS_URL: await redis.listen(), PORT: '0' };
  const service = spawn(process.execPath, ['src/hanging.js'], { cwd, env, stdio: ['ignore', 'pipe', 'ignore'] });
  onTestFinished(() => void service.kill('SIGKILL'));
  let output = '';
  service.stdout.on('data', (text) => (output += text));

  await expect.poll(() => output, { timeout: 20_000 }).toContain('listening on');
  const ask = (path, method) => fetch(/http:\S+/.exec(output)[0] + path, { method });
  await ask('/reminders?id=1&to=ada', 'POST');
  await expect.poll(() => output, { timeout: 20_000 }).toContain('sending');
  expect((await ask('/health')).status).toBe(200);
  service.kill('SIGTERM');
  await expect.poll(async () => (await ask('/health')).json()).toEqual({ problems: ['shutting down'] });
});
