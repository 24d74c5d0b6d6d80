import { once } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from '../create-redis.ts';

const host = '127.0.0.1';
const captured = { net: net.connect, tls: tls.connect, method: net.Socket.prototype.connect };
const onConnection = vi.fn((peer) => peer.destroy());
const server = net.createServer(onConnection);
let redis, port;

beforeAll(async () => {
  await once(server.listen(0, host), 'listening');
  ({ port } = server.address());
});
// The port stays intercepted, so it stays taken too. Otherwise, a later test in this process could be given it.
afterAll(() => void server.unref());
beforeEach(() => {
  redis = createRedis();
  redis.intercept({ host, port });
});
afterEach(async () => {
  await redis.close();
  vi.useRealTimers();
  expect(onConnection).not.toHaveBeenCalled();
});

async function ping(socket: net.Socket): Promise<string> {
  onTestFinished(() => void socket.destroy());
  socket.write('PING\r\n');
  return String(await once(socket, 'data'));
}

const OPENERS = Object.entries({
  'Socket.connect(options)': (ready) => new net.Socket().connect({ host, port }, ready),
  'Socket.connect(port, host)': (ready) => new net.Socket().connect(String(port), host, ready),
  'TLSSocket.connect()': (ready) => new tls.TLSSocket().connect(port, host, ready),
  'a captured net.connect()': (ready) => captured.net(port, host, ready),
  'a captured tls.connect()': (ready) => captured.tls({ host, port }, ready),
  'tls.connect(port, options)': (ready) => tls.connect(port, { host }, ready),
  'TLS over another socket': (ready) => tls.connect({ socket: new net.Socket().connect(port, host) }, ready),
});

test.each(OPENERS)('answers %s, and closes it cleanly', async (_, open) => {
  vi.useFakeTimers();
  const ready = vi.fn();
  const socket = open(ready);
  expect(await ping(socket)).toBe('+PONG\r\n');
  expect(ready).toHaveBeenCalledOnce();
  await once(socket.end(), 'close');
});

test.each(OPENERS)('drops and refuses %s while stopped', async (_, open) => {
  const socket = open();
  await ping(socket);
  redis.stop();
  await once(socket, 'close');
  await expect(ping(open())).rejects.toMatchObject({ code: 'ECONNREFUSED' });
});

test('connects a socket again after it has closed', async () => {
  const socket = new net.Socket().connect(port, host);
  socket.resume().write('QUIT\r\n');
  await once(socket, 'close');
  expect(await ping(socket.connect(port, host))).toBe('+PONG\r\n');
});

test.each(['LOCALHOST', '127.1', '2130706433', '::ffff:127.0.0.1'])('treats %s as loopback', async (name) => {
  expect(await ping(new net.Socket().connect(port, name))).toBe('+PONG\r\n');
});

test.each([
  ['net', net, 1],
  ['net', net, 2],
  ['tls', tls, 1],
  ['tls', tls, 2],
])('refuses a name that resolves to the address (%s, case %#)', async (_, module, count) => {
  const addresses = [
    { address: host, family: 4 },
    { address: `::ffff:${host}`, family: 6 },
  ].slice(0, count);
  const lookup = (_name, _options, done) => setImmediate(done, null, addresses);
  await expect(ping(module.connect({ host: 'alias.invalid', port, lookup }))).rejects.toThrow('is intercepted');
});

test('keeps a captured Socket.prototype.connect from the real server', async () => {
  // The method is already wrapped if another file in this process has intercepted an address.
  expect(await ping(captured.method.call(new net.Socket(), port, host)).catch(String)).toMatch(/is intercepted|PONG/);
});

test('fails a TLS handshake that it could not skip', async () => {
  const socket = new net.Socket().connect(port, host);
  socket.write(Buffer.from([0x16, 3, 1]));
  await expect(ping(socket)).rejects.toThrow('cannot answer a TLS handshake');
});
