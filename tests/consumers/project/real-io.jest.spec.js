const { execFile } = require('node:child_process');
const { pbkdf2 } = require('node:crypto');
const { once } = require('node:events');
const { readFile } = require('node:fs/promises');
const { createServer } = require('node:http');
const { promisify } = require('node:util');
const { createRedis } = require('@time-delay-priority/testing');
const { Queue, Worker } = require('bullmq');

test('holds the clock for real I/O inside Jest’s sandbox', async () => {
  const server = createServer(async (_, response) => response.end(await readFile(__filename)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate', 'clearImmediate', 'queueMicrotask'] });
  const { connection, advance, close } = createRedis();
  const ends = [];
  async function processor({ timestamp }) {
    await (await fetch(`http://127.0.0.1:${server.address().port}`)).text();
    await promisify(pbkdf2)('secret', 'salt', 20_000, 32, 'sha256');
    await promisify(execFile)(process.execPath, ['--version']);
    await readFile(__filename);
    await new Promise((resolve) => setTimeout(resolve, 500));
    ends.push(Date.now() - timestamp);
  }
  const queue = new Queue('sync', { connection });
  const worker = new Worker('sync', processor, { connection });
  for (const delay of [1000, 2000]) await queue.add('import', {}, { delay });
  await advance(3000, { ioTimeout: 60_000 });
  await Promise.all([worker.close(), queue.close(), advance(5000)]);
  await close();
  server.close().closeAllConnections();
  expect(ends).toEqual([1500, 2500]);
}, 30_000);
