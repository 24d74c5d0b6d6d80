import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { basename } from 'node:path';
import { pipeline } from 'node:stream';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '../testing/real-redis.ts';
import { startSimulator } from '../testing/simulator.ts';

const NAMES = globSync('examples/*.js').map((file) => basename(file, '.js'));

let real, simulator, proxy;
beforeAll(async () => {
  [real, simulator] = await Promise.all([RealRedis.start(), startSimulator()]);
  // The test server has only a Unix socket, and the examples connect over TCP.
  proxy = createServer({ noDelay: true }, (client) => pipeline(client, connect(real.socketPath), client, () => {}));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
});
afterAll(async () => {
  proxy.close();
  await Promise.all([real.stop(), simulator.stop()]);
});

async function run(name, port) {
  const env = { PATH: process.env.PATH, REDIS_PORT: String(port) };
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [`examples/${name}`], {
    env,
    timeout: 50_000,
  });
  expect(stderr).toBe('');
  return stdout;
}

test.each(NAMES)('%s prints its recorded output on Redis and the simulator, using only its own keys', async (name) => {
  await real.call('FLUSHALL');
  await real.call('SET', 'bystander', 'untouched');
  await real.call('ACL', 'SETUSER', 'default', 'resetkeys', `~*course-${name}*`);
  const [onRedis, onSimulator] = await Promise.all([
    run(name, proxy.address().port),
    run(name, simulator.port),
  ]).finally(() => real.call('ACL', 'SETUSER', 'default', 'allkeys'));
  await expect(onRedis).toMatchFileSnapshot(`../../examples/output/${name}.txt`);
  expect(onSimulator).toBe(onRedis);
  expect(await real.call('KEYS', '*')).toEqual(['bystander']);
});

test('every example appears on a page', () => {
  const content = globSync('content/**/*.mdx')
    .map((file) => readFileSync(file, 'utf8'))
    .join('');
  expect(NAMES.filter((name) => !content.includes(`"${name}"`))).toEqual([]);
});
