import { expect, test } from 'vitest';
import { parseAddress } from './address.ts';

test.each([
  ['redis://localhost', 'localhost:6379'],
  ['rediss://user:p%40ss@Cache.Example.test:6380/2?family=6', 'cache.example.test:6380'],
  ['redis://[::1]:7000', 'localhost:7000'],
  [{ host: '127.0.0.1', port: '7000' }, 'localhost:7000'],
  [{ host: '::1', port: 7000 }, 'localhost:7000'],
  ['redis://0x7f000001', 'localhost:6379'],
  ['redis://0.0.0.0', 'localhost:6379'],
  ['redis://[::]', 'localhost:6379'],
  ['redis://127.0.0.2', '127.0.0.2:6379'],
  [{ host: '0:0:0:0:0:0:0:1', port: 7000 }, 'localhost:7000'],
  [{ host: 'my_redis', port: 6379, password: 'secret' }, 'my_redis:6379'],
])('reads %j as %s', (address, expected) => expect(parseAddress(address)).toBe(expected));

test.each([undefined, null, ''])('says that %j is missing', (address) =>
  expect(() => parseAddress(address)).toThrow('is missing'),
);

test.each([
  'localhost:6379',
  'http://localhost:6379',
  'redis://',
  'redis://:secret@localhost:99999',
  6379,
  {},
  { host: 'localhost' },
  { host: 'localhost', port: NaN },
  { host: 'localhost:6379', port: 6379 },
  { port: 6379 },
])('says that %j is malformed, without repeating it', (address) =>
  expect(() => parseAddress(address)).toThrow(/but this address is malformed\.$/),
);
