import { expect, test } from 'vitest';
import { replaceLogins } from './url-login.ts';

test.each([
  ['redis://default:hunter2@db:6379/2', 'redis://default:removed@db:6379/2'],
  ['rediss://:hunter2@db', 'rediss://:removed@db'],
  ['redis://app:p@ss/w#r?d@db', 'redis://removed:removed@db'],
  ['redis://app:123/abc@db', 'redis://removed:removed@db'],
  ['redis://default:two words@db', 'redis://default:removed@db'],
  ['redis://a:b@one,redis://c:d@two', 'redis://removed:removed@one,redis://removed:removed@two'],
  ['https://abc123@errors.example/42?to=a@b', 'https://removed@errors.example/42?to=a@b'],
  ['https://ann:pa/ss@api.example', 'https://removed:removed@api.example'],
  ['redis://default:hunter2@${host}', 'redis://default:removed@${host}'],
  ['${scheme}://default:hunter2@', '${scheme}://default:removed@'],
  [String.raw`{"url":"redis:\/\/:hunter2@db"}`, String.raw`{"url":"redis:\/\/:removed@db"}`],
  ['new Redis("redis://u:it\'s@db") // ask a@b', 'new Redis("redis://removed:removed@db") // ask a@b'],
])('replaces the login in %s', (text, expected) => {
  expect(replaceLogins(text)).toBe(expected);
});

test.each([
  'redis://localhost:6379/0',
  'redis://localhost:6379 is run by ops@example.com',
  'redis://[::1]:6379',
  'redis://$1:***@db',
  'redis://${user}:${password}@${host}:${port}',
  'https://example.com/@scope/package',
  'http://localhost:3000/users?email=ann@example.com',
  'http://${host}:${port}/users/ann@example.com',
  'see redis://host:port, or ask ops@example.com',
])('leaves %s as it is', (text) => {
  expect(replaceLogins(text)).toBe(text);
});
