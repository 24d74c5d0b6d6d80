import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, test, vi } from 'vitest';
import { createRedis } from '#engine/testing/index.ts';
import { watchForLeaks } from './leaks.ts';

test.each([
  ['fake timers are still installed', () => vi.useFakeTimers().useRealTimers],
  ['Date was not restored', () => vi.setSystemTime(0).useRealTimers],
  ['fetch was not restored', () => vi.stubGlobal('fetch', () => {}).unstubAllGlobals],
  ['localStorage was not restored', () => vi.stubGlobal('localStorage', {}).unstubAllGlobals],
  ['process.env.LEAKED was not restored', () => vi.stubEnv('LEAKED', 'yes').unstubAllEnvs],
  ['Math.random was not restored', () => vi.spyOn(Math, 'random').mockRestore],
  ['Blob.prototype.text was not restored', () => vi.spyOn(Blob.prototype, 'text').mockRestore],
  ['a server from createRedis() is still open', () => createRedis().close],
  [
    'a listening server is still open',
    async () => {
      const server = createServer().listen(0, '127.0.0.1');
      await once(server, 'listening');
      return () => server.close();
    },
  ],
  [
    'a child process is still open',
    () => {
      const child = spawn(process.execPath, ['-e', 'process.stdin.resume()']);
      return () => child.kill();
    },
  ],
])('reports that %s, until the test cleans up', async (message, leak) => {
  const listLeaks = watchForLeaks();
  const cleanUp = await leak();
  const leaks = listLeaks();
  await cleanUp();
  expect(leaks).toContain(message);
  await expect.poll(listLeaks, { timeout: 30_000 }).toEqual([]);
});

test('does not blame a file for what an earlier one left behind', async () => {
  const redis = createRedis();
  vi.stubGlobal('fetch', () => {});
  const leaks = watchForLeaks()();
  vi.unstubAllGlobals();
  await redis.close();
  expect(leaks).toEqual([]);
});
