import { expect, test } from 'vitest';
import { familyOf, VersionDifferences } from './version-differences.ts';

test.each([
  ['redis_version:7.0.15', 'redis-7.0'],
  ['redis_version:7.2.11', 'redis-7.2'],
  ['redis_version:7.4.0', 'redis-8'],
  ['redis_version:8.0.2', 'redis-8'],
  ['redis_version:7.2.4\r\nvalkey_version:9.1.0', 'valkey'],
])('classifies %j as %s', (info, family) => {
  expect(familyOf(info)).toBe(family);
});

const valkey = new VersionDifferences('valkey');
const redis = new VersionDifferences('redis-7.2');

test('excludes only the affected commands, on the affected server', () => {
  expect(valkey.affectsCommand(['ZADD', 'z', '0x10', 'a'])).toBe(true);
  expect(valkey.affectsCommand(['ZADD', 'z', '16', 'a'])).toBe(false);
  expect(redis.affectsCommand(['ZADD', 'z', '0x10', 'a'])).toBe(false);
});

test('rewords errors but not stored data', () => {
  const text = 'ERR Invalid log level.';
  expect(valkey.rewordError(text)).toBe('ERR Invalid debug level.');
  expect(valkey.rewordReply(text, ['GET', 'k'])).toBe(text);
  expect(redis.rewordError(text)).toBe(text);
});
