import { execFile, spawn } from 'node:child_process';
import crypto from 'node:crypto';
import dgram from 'node:dgram';
import dns from 'node:dns/promises';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import { devNull } from 'node:os';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import tls from 'node:tls';
import { promisify } from 'node:util';
import { Worker as Thread } from 'node:worker_threads';
import zlib from 'node:zlib';
import { Queue, Worker } from 'bullmq';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from '../create-redis.ts';

vi.setConfig({ testTimeout: 30_000 });

const HOST = '127.0.0.1';
const FILE = import.meta.filename;
const PATIENT = { ioTimeout: 20_000 };
const TIMERS = ['Date', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'];
/** A pre-shared key needs no certificate. */
const PSK = { ciphers: 'PSK+HIGH', maxVersion: 'TLSv1.2', checkServerIdentity() {} };
const psk = Buffer.alloc(16, 1);

const realSetTimeout = setTimeout;
/** The timer is unreferenced, so that advance() can no more see it than one in another process. */
const lag = (ms = 10) => new Promise((resolve) => realSetTimeout(resolve, ms).unref());
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const get = (url, options = {}) => new Promise((resolve) => http.get(url, options, resolve));

let warn;
const expectWarning = (pattern) => expect(warn.mock.calls.join('\n')).toMatch(pattern);
beforeEach(
  () =>
    void (warn = vi
      .spyOn(console, 'warn')
      .mockClear()
      .mockImplementation(() => {})),
);
afterEach(() => warn.mockRestore());

async function listen(server) {
  const sockets = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => {})));
  await once(server.listen(0, HOST), 'listening');
  onTestFinished(() => void (server.close(), sockets.forEach((socket) => socket.destroy())));
  return server.address().port;
}

async function writeInPieces(stream, pause = 10) {
  await lag();
  stream.write('o');
  await lag(pause);
  stream.write('k\n');
}

const respond = (_, response) => writeInPieces(response).then(() => response.end());
const serveHttp = async (handler = respond) => `http://${HOST}:${await listen(http.createServer(handler))}/`;

const answerLines = (pause) => async (socket) => {
  for await (const _ of createInterface(socket.setNoDelay(true))) await writeInPieces(socket, pause);
};

async function connect(handler = answerLines()) {
  const socket = net.connect(await listen(net.createServer(handler)), HOST).on('error', () => {});
  await once(socket, 'connect');
  return socket;
}

/** Like a database client, this keeps a promise for each request. */
function createClient(input, output = input) {
  const pending = [];
  createInterface(input)
    .on('line', (line) => pending.shift()(line))
    .on('error', () => {});
  return () => new Promise((resolve) => (pending.push(resolve), output.write('query\n')));
}

function startChild(code, stdio = 'pipe') {
  const child = spawn(process.execPath, ['-e', code], { stdio });
  onTestFinished(() => void child.kill());
  return child;
}

/** Adds a job for each delay, and records the fake times at which they end. */
async function startJobs(processor, delays = [1000], toFake = TIMERS) {
  vi.useFakeTimers({ now: 1e12, toFake });
  const { connection, advance, close } = createRedis();
  const queue = new Queue('sync', { connection });
  const worker = new Worker('sync', processor, { connection, concurrency: 3 });
  const ends = [];
  worker.on('completed', () => ends.push(Date.now() - 1e12)).on('failed', (_, error) => ends.push(error));
  onTestFinished(async () => {
    await Promise.all([worker.close(true), queue.close(), advance(5000)]);
    await close();
    vi.useRealTimers();
  });
  for (const delay of delays) await queue.add('import', {}, { delay });
  return { advance, ends, worker };
}

/** Each prepares a call before the simulator exists. */
const CALLS = {
  async fetch() {
    const url = await serveHttp();
    return async () => (await fetch(url, { method: 'POST', body: 'order' })).text();
  },
  async 'a large fetch whose body is never read'() {
    const url = await serveHttp((_, response) => response.end(Buffer.alloc(500_000)));
    return () => fetch(url);
  },
  async 'HTTP with keep-alive'() {
    const [url, agent] = [await serveHttp(), new http.Agent({ keepAlive: true })];
    await text(await get(url, { agent }));
    return async () => text(await get(url, { agent }));
  },
  async 'HTTP/2'() {
    const url = `http://${HOST}:${await listen(http2.createServer(respond))}`;
    let session;
    return () => text((session ??= http2.connect(url).on('error', () => {})).request());
  },
  async 'a socket that is upgraded to TLS'() {
    const port = await listen(tls.createServer({ ...PSK, pskCallback: () => psk }, answerLines()));
    const options = { ...PSK, pskCallback: () => ({ psk, identity: 'test' }) };
    return async () => {
      const secure = await new Promise((resolve) => {
        const socket = net.connect(port, HOST, () => {
          const upgraded = tls.connect({ ...options, socket }, () => resolve(upgraded));
        });
      });
      await createClient(secure)();
    };
  },
  'a pooled socket with long pauses in its replies': async () => createClient(await connect(answerLines(150))),
  async 'pipelined requests'() {
    const query = createClient(await connect());
    return () => Promise.all([query(), query(), query()]);
  },
  async 'a socket that is read piece by piece'() {
    const socket = await connect(answerLines(150));
    return async () => {
      socket.write('query\n');
      for (let reply = ''; !reply.endsWith('\n');) reply += await once(socket, 'data');
    };
  },
  async 'a server that speaks first'() {
    const port = await listen(net.createServer((socket) => respond(undefined, socket)));
    return () => text(net.connect(port, HOST));
  },
  async 'a socket to close'() {
    const port = await listen(net.createServer(answerLines()));
    return async () => {
      const socket = net.connect(port, HOST);
      await createClient(socket)();
      await once(socket.end(), 'close');
    };
  },
  async 'a socket with the onread option'() {
    const input = new PassThrough();
    const onread = { buffer: Buffer.alloc(16), callback: (size, data) => input.write(data.toString('utf8', 0, size)) };
    const port = await listen(net.createServer(answerLines()));
    return createClient(input, net.connect({ port, host: HOST, onread }));
  },
  'fs promises': () => () => fs.promises.readFile(FILE),
  'fs callbacks': () => () => promisify(fs.readFile)(FILE),
  'a file that is missing': () => () => fs.promises.readFile(`${FILE}.missing`).catch(() => {}),
  'writing a file': () => () => fs.promises.writeFile(devNull, 'report'),
  'writing a file with a callback': () => () => promisify(fs.writeFile)(devNull, 'report'),
  'fs and zlib streams': () => () => text(fs.createReadStream(FILE).pipe(zlib.createGzip()).pipe(zlib.createGunzip())),
  zlib: () => () => promisify(zlib.gzip)(crypto.randomBytes(200_000)),
  crypto: () => () => promisify(crypto.pbkdf2)('secret', 'salt', 20_000, 32, 'sha256'),
  'Web Crypto': () => () => crypto.subtle.digest('SHA-512', Buffer.alloc(4_000_000)),
  'dns.lookup': () => () => dns.lookup('localhost'),
  async 'a DNS query'() {
    const server = dgram.createSocket('udp4', async (query, { port }) => {
      await lag();
      // These flags mean that the name does not exist.
      query.writeUInt16BE(0x8183, 2);
      server.send(query, port, HOST);
    });
    await once(server.bind(0, HOST), 'listening');
    onTestFinished(() => void server.close());
    const resolver = new dns.Resolver();
    resolver.setServers([`${HOST}:${server.address().port}`]);
    return () => resolver.resolve4('api.invalid').catch(() => {});
  },
  'a child process': () => () => promisify(execFile)(process.execPath, ['--version']),
  'a child process that cannot start': () => () => promisify(execFile)(`${FILE}.missing`).catch(() => {}),
  'the pipes of a long-lived child'() {
    const child = startChild('process.stdin.pipe(process.stdout)');
    return createClient(child.stdout, child.stdin);
  },
  'a message to a long-lived child'() {
    const child = startChild('process.on("message", (each) => process.send(each))', ['ipc']);
    return () => (child.send('query'), once(child, 'message'));
  },
  'a worker thread': () => () => once(new Thread('', { eval: true }), 'exit'),
  'import()': () => () => import('../index.ts'),
  'a real timer': () => () => new Promise((resolve) => realSetTimeout(resolve, 10)),
  'real immediates': () => async () => {
    for (let turn = 0; turn < 5; turn += 1) await new Promise(setImmediate);
  },
};

describe('holds the clock', () => {
  afterEach(() => expect(warn.mock.calls).toEqual([]));

  test.each(Object.keys(CALLS))('for %s, before and after a fake timer', async (name) => {
    const call = await CALLS[name]();
    const { advance, ends } = await startJobs(async () => void (await call(), await sleep(500), await call()));
    await advance(3000, PATIENT);
    expect(ends).toEqual([1500]);
  });

  test('for fetch when setImmediate is fake', async () => {
    const call = await CALLS.fetch();
    const { advance, ends } = await startJobs(
      () => call().then(call),
      [0, 1000],
      [...TIMERS, 'setImmediate', 'clearImmediate'],
    );
    await advance(1000, PATIENT);
    expect(ends).toEqual([0, 1000]);
  });

  test('for concurrent jobs that share a socket, each racing a fake timeout', async () => {
    const query = createClient(await connect());
    const { advance, ends } = await startJobs(() => Promise.race([query().then(query), sleep(1)]), [0, 0, 0, 0, 0]);
    await advance(1000, PATIENT);
    expect(ends).toEqual([0, 0, 0, 0, 0]);
  });

  test('for a listener that runs after its job', async () => {
    const [call, query] = [await CALLS.fetch(), createClient(await connect())];
    const { advance, ends, worker } = await startJobs(async () => {});
    worker.on('completed', async () => void (await call(), await query(), ends.push(Date.now() - 1e12)));
    await advance(3000, PATIENT);
    expect(ends).toEqual([1000, 1000]);
  });
});

describe('lets the clock run', () => {
  afterEach(() => expect(warn.mock.calls).toEqual([]));

  test('past a job that is held after a query, an idle socket and a long-lived child', async () => {
    const query = createClient(await connect());
    const { advance, ends } = await startJobs(async () => void (ends.push(await query()), await new Promise(() => {})));
    await connect();
    startChild('process.stdin.resume()');
    await advance(60_000, PATIENT);
    expect(ends).toEqual(['ok']);
  });

  test('past a child and a socket that a job never listens to', async () => {
    const socket = await connect(() => {});
    const { advance, ends } = await startJobs(async () => {
      startChild('process.stdin.resume()');
      socket.write('started');
      await sleep(500);
    });
    await advance(3000, PATIENT);
    expect(ends).toEqual([1500]);
  });

  test('past a job that sends many Redis commands', async () => {
    const { advance, ends } = await startJobs(async (job) => {
      for (let count = 0; count < 1100; count += 1) await job.isActive();
    });
    await advance(3000, { ioTimeout: 1 });
    expect(ends).toEqual([1000]);
    expect(warn.mock.calls.join()).not.toContain('setImmediate');
    // A slow machine can print the hint about loops.
    warn.mockClear();
  });

  test('while a server in this process waits on a fake timer', async () => {
    const url = await serveHttp((_, response) => setTimeout(() => response.end(), 700));
    const { advance, ends } = await startJobs(async () => text(await get(url)));
    await advance(3000, PATIENT);
    expect(ends).toEqual([1700]);
  });
});

describe('warns with the name of the job', () => {
  test('when a reply never comes, and then lets a fake timeout fire', async () => {
    const url = await serveHttp(() => {});
    const { advance, ends } = await startJobs(() => Promise.race([fetch(url), sleep(500)]));
    await advance(3000, { ioTimeout: 50 });
    expect(ends).toEqual([1500]);
    expectWarning(`The job "import" (bull:sync:1) was still waiting for an HTTP reply to GET ${url} after 50 ms`);
  });

  test('when it does I/O until the clock moves', async () => {
    const { advance } = await startJobs(async () => {
      for (const start = Date.now(); Date.now() === start;) await fs.promises.stat(FILE);
    });
    await advance(3000, { ioTimeout: 20 });
    expectWarning(/"import".* a file operation/);
  });

  test('when more data follows what looked like the whole reply', async () => {
    let accepted;
    const socket = await connect((each) => (accepted = each.on('data', () => each.write('row\n'))));
    const { advance, worker } = await startJobs(async () => {
      socket.write('query\n');
      const lines = createInterface(socket).on('error', () => {});
      await once(lines, 'line');
      await once(lines, 'line');
    });
    await advance(3000, PATIENT);
    accepted.write('end\n');
    await once(worker, 'completed');
    expectWarning(/"import".* arrived 2000 ms of fake time after/);
  });
});

test('restores the methods of sockets when the last server closes', async () => {
  const before = Object.getOwnPropertyDescriptors(net.Socket.prototype);
  onTestFinished(() =>
    expect(Object.entries(Object.getOwnPropertyDescriptors(net.Socket.prototype))).toEqual(Object.entries(before)),
  );
  await (await startJobs(async () => {})).advance(1000);
});

test.each([-1, NaN, '5'])('rejects an ioTimeout of %o', async (ioTimeout) => {
  const { advance, close } = createRedis();
  onTestFinished(close);
  await expect(advance(1, { ioTimeout })).rejects.toThrow('ioTimeout must be');
});

test.each([
  ['lines', (socket) => createInterface(socket)],
  ['a stream of rows', (socket) => socket.pipe(new PassThrough({ objectMode: true }))],
])('holds the clock while a job loops over %s with a long pause in the middle', async (_, read) => {
  const socket = await connect((peer) =>
    peer.once('data', async () => {
      peer.write('row\n');
      await lag(300);
      peer.write('end\n');
    }),
  );
  const { advance, ends } = await startJobs(async () => {
    socket.write('query\n');
    for await (const row of read(socket)) if (row.includes('end')) break;
  });
  await advance(10_000, PATIENT);
  expect(ends).toEqual([1000]);
  expect(warn).not.toHaveBeenCalled();
});
