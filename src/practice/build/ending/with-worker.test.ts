import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { fileBefore } from '../steps/index.ts';
import { withWorker } from './with-worker.ts';

test.each([
  [2, 'nextDue() from step 3, finish() from step 6'],
  [6, 'finish() from step 6'],
])('a download made before step %i says what is missing, without needing Redis', async (step, missing) => {
  const folder = mkdtempSync(join(tmpdir(), 'download-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { name, source } = withWorker(fileBefore(step));
  writeFileSync(join(folder, name), source);
  const env = { REDIS_URL: join(folder, 'no-server.sock') };
  await expect(promisify(execFile)(process.execPath, [join(folder, name)], { env })).rejects.toMatchObject({
    code: 1,
    stderr: `This demo needs a finished queue. Your file does not export these yet: ${missing}.\n`,
  });
});

const download = (source) => withWorker({ name: 'queue.ts', source }).source;
const isRefused = (source) => download(source).includes('creates its own Redis client');
const OWN_CLIENT = `import Redis from 'ioredis'; const own = new Redis();`;

test.each([
  OWN_CLIENT,
  `import { Redis as Client } from "ioredis"; export const take = () => new Client({ lazyConnect: true });`,
  `import { type RedisOptions, Cluster } from 'ioredis'; new Cluster([]);`,
  `import * as io from 'ioredis'; new io.default();`,
  `import Redis from 'ioredis'; Redis.createClient();`,
  `import Redis from 'ioredis'; const own = new Redis(); export { own, Redis };`,
  `import Redis from 'ioredis'; class Client extends Redis {}`,
  `import Redis from 'ioredis'; const tools = { Redis }; new tools.Redis();`,
  `const Redis = require('ioredis'); new Redis();`,
  `const Client = require('ioredis').default; new Client();`,
  `export async function take() { const { default: Client } = await import(\`ioredis\`); return new Client().get('a'); }`,
  `export const take = async () => new (await import('ioredis')).Redis().get('a');`,
  `export const own = import('ioredis').then(({ Redis }) => new Redis());`,
  `import { Queue } from 'bullmq'; new Queue('jobs', { connection: {} });`,
])('a download refuses to run with %s', (source) => {
  expect(isRefused(source)).toBe(true);
});

test.each([
  `import type Redis from 'ioredis'; export const take = (redis: Redis) => redis.duplicate();`,
  `import { type Redis as Client } from 'ioredis'; export const take = (redis: Client) => new Map<string, Client>();`,
  `import { Redis } from 'ioredis'; type Client = InstanceType<typeof Redis>;`,
  `import { Redis } from 'ioredis'; export type { Redis };`,
  `import { type Redis } from 'ioredis'; export { type Redis as Client };`,
  `import * as io from 'ioredis'; export const take = (redis: io.Redis) => null;`,
  `type Client = import('ioredis').Redis; let io: typeof import('ioredis');`,
  `const Redis = require('ioredis'); /** @param {Redis} redis */ export const take = (redis) => null;`,
  `import Redis, { ReplyError } from 'ioredis'; export const take = (redis) => redis instanceof Redis || new ReplyError();`,
  `// import Redis from 'ioredis'; const redis = new Redis();\nconsole.log('ioredis', 'new Redis()');`,
])('a download runs with %s, also when it is downloaded again', (source) => {
  expect([isRefused(source), isRefused(download(source))]).toEqual([false, false]);
});

test('a download that is opened again has one refusal for as long as it has its own client', () => {
  const refused = download(OWN_CLIENT);
  expect(download(refused)).toBe(refused);
  expect(isRefused(refused.replace(OWN_CLIENT, ''))).toBe(false);
  expect(isRefused(`${download('')}${OWN_CLIENT}`)).toBe(true);
});

test('a refusal comes after the hashbang', () => {
  expect(download(`#!/usr/bin/env node\n${OWN_CLIENT}`)).toMatch(/^#!.*\n\/\/ This check stops the demo/);
});
