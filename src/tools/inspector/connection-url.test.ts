/** A URL in the connection field or in a paste, compared with how ioredis reads it. */
import * as fc from 'fast-check';
import { parseURL } from 'ioredis/built/utils/index.js';
import { expect, test } from 'vitest';
import { Inspection } from '#engine/diagnosis/inspection.ts';
import { parseConnection } from '#engine/diagnosis/parse/connection.ts';
import { shareEverything } from '#engine/diagnosis/testing/share-text.ts';
import { describeConnection } from './snapshot-form.ts';

const read = (text) => ({ options: parseConnection(text).join(' '), ...describeConnection(text) });

test.each([
  ['redis://host:6380?db=2', '-h host -p 6380 -n 2'],
  ['redis://host?password=one@two', '-h host --askpass'],
  ['redis://me%40example.test:pw@host', '-h host --user me@example.test --askpass'],
  ['redis://me@example.test:pw@host', '-h host --user me@example.test --askpass'],
  ['redis://host/1?db=2', '-h host -n 1'],
  ['redis://host/?family=0&db=1&db=2&port=7000', '-h host -p 7000 -n 2'],
  ['redis://host?username=app&password=a b@c&db=2', '-h host -n 2 --user app --askpass'],
  ['redis://:pw@host?username=app', '-h host --askpass'],
  ['redis://host?connectionName=web@prod', '-h host'],
  ['redis://host?path=/run/redis.sock&tls=true', '-s /run/redis.sock --tls'],
  ['redis:///2', '-n 2'],
  ['redis://127.0.0.1:6379/0#main', ''],
  ['redis://app:12 open/se@same@host/2', '-h host -n 2 --user app --askpass'],
  [`'redis://:12' 34@host'`, '-h host --askpass'],
  ['redis://app:12 get set go@host', '-h host --user app --askpass'],
  ['redis://app:12/34@host', '-h host --user app --askpass'],
  [`REDIS_URL="redis://:it's "open@host"`, '-h host --askpass'],
  ['redis://host:6380 --user me@example.test -a p@ss', '-h host -p 6380 --user me@example.test --askpass'],
  ['redis-cli -u redis://host?family=0&db=2 --tls', '-h host -n 2 --tls'],
  ['docker exec redis redis-cli -u "redis://host?db=2"', 'docker exec redis redis-cli -h host -n 2'],
])('reads %s without a warning', (text, options) => {
  expect(read(text)).toMatchObject({ options, isUnderstood: true });
});

test.each([
  ['redis://host/two', '-h host'],
  ['redis://host?db=-1', '-h host'],
  ['redis://host:port', ''],
  ['redis://a%20b:pw@host', '-h host --askpass'],
  ['redis://user-or-password@host', '-h host --askpass'],
  ['redis://host?sentinels=a&name=main', '-h host'],
  ['redis://host?keyPrefix=shop', '-h host'],
  ['redis://host:6380?token=one@two', ''],
  ['redis://:p@ss#word@host', '-h host --askpass'],
  ['redis+sentinel://127.0.0.1:26379/2', ''],
  ['127.0.0.1:6380/2', ''],
  [':pw@127.0.0.1:6380', ''],
  ['/run/redis.sock?db=2', ''],
])('says that part of %s was left out', (text, options) => {
  expect(read(text)).toEqual({ options, isUnderstood: false, note: expect.stringContaining('left out') });
});

test.each([
  ['redis://app:p%40ss@host', true],
  ['redis://host?password=p%40ss', true],
  ['redis://me%40example.test:100%@host?connectionName=a%20b', false],
])('asks for the decoded password only if it is percent-encoded in %s', (text, isEncoded) => {
  expect(read(text).note.includes('type it decoded')).toBe(isEncoded);
});

test('leaves out a URL that is too long to read', () => {
  expect(read(`redis://app:${'zq'.repeat(50_000)}@host`)).toMatchObject({ options: '', isUnderstood: false });
});

const connectionOf = (line) =>
  new Inspection({ text: `$ ${line}\n(empty array)`, pastedAt: 0 }).result().connection?.join(' ') ?? '';

test.each([
  ['redis://host:6380 hgetall bull:mail:me@example.test', '-h host -p 6380'],
  ['redis://:pw@cache.test:6380 "HGETALL" "job:ann@mail.test"', '-h cache.test -p 6380 --askpass'],
  [`'redis://10.0.0.7/1' JSON.GET user:ann@mail.test`, '-h 10.0.0.7 -n 1'],
  ['redis://cache.test:6380 <cmds.txt 2>&1', '-h cache.test -p 6380'],
  ['"redis://host":6380 "GET" "ann@mail.test"', '-h host -p 6380'],
  [String.raw`redis://host:6380\?db\=2>ann@mail.test`, '-h host -p 6380 -n 2'],
  ['redis://$HOST:$PORT JSON.GET ann@mail.test', ''],
  ['redis://host/1 -n 2 --user ann@mail.test PING', '-h host -n 2 --user ann@mail.test'],
])('finds the server of redis-cli -u %s', (rest, options) => {
  expect(connectionOf(`redis-cli -u ${rest}`)).toBe(options);
  expect(read(`redis-cli -u ${rest}`).options).toBe(options);
});

test.each([
  `'redis://app:12 -x | get@host'`,
  String.raw`'redis://app:12'\'' 34@host'`,
  String.raw`"redis://app:12\" 34@host"`,
  String.raw`redis://app:12\ 34@host`,
  `redis://app:'12 34'@host`,
  'redis://app:$(cat password.txt)@host',
  'redis://app:`cat password.txt`@host',
  '"redis://app:$(cat "my password.txt")@host"',
  'redis://app:<your password>@host',
  'redis://app:{{ password }}@host',
  'redis://app:12|34;56@host',
  String.raw`redis://app:12;34\@host`,
  'redis://app:a>b@host',
  `redis://app:it's@host`,
])('reads to the end of the password in redis-cli -u %s', (url) => {
  expect(connectionOf(`redis-cli -u ${url} JSON.GET 'ann@mail.test'`)).toBe('-h host --user app --askpass');
});

const optional = (...values) => fc.constantFrom('', ...values);
/** Every part is either punctuation or matches {@link SECRET}. */
const passwordOf = (...marks) =>
  fc
    .array(fc.constantFrom('zq', 'Zq7', '987', ...marks), { minLength: 1, maxLength: 7 })
    .map((parts) => parts.join(''));
const SECRET = /zq|987/i;
const anyPassword = passwordOf(...'@/ :?#&=%$\\\'";-', '%40');

const urlsWith = (password, inQuery = password) =>
  fc
    .tuple(
      fc.constantFrom('redis://', 'rediss://'),
      fc.oneof(
        fc.constant(''),
        fc
          .tuple(optional('app', 'default', 'me%40example.test', 'me@example.test'), password)
          .map(([user, secret]) => `${user}:${secret}@`),
      ),
      fc.constantFrom('cache', 'Cache-1.example.test', '127.0.0.1', '10.0.0.7', '[::1]'),
      optional(':6379', ':6380', ':'),
      optional('/', '/0', '/3', '/03/'),
      fc
        .array(
          fc.oneof(
            fc.constantFrom(
              'db=2',
              'd%62=4',
              'port=7000',
              'host=other',
              'username=ops',
              'family=0',
              'connectTimeout=50',
            ),
            inQuery.map((secret) => `password=${secret}`),
          ),
          { maxLength: 3 },
        )
        .map((options) => (options.length > 0 ? `?${options.join('&')}` : '')),
    )
    .map((parts) => parts.join(''));

function optionsOfIoredis(url) {
  const { host, port = '6379', db = '0', username, password } = parseURL(url);
  return [
    host !== '127.0.0.1' && `-h ${host}`,
    port !== '6379' && `-p ${port}`,
    Number.parseInt(db) !== 0 && `-n ${Number.parseInt(db)}`,
    url.startsWith('rediss') && '--tls',
    username && username !== 'default' && `--user ${username}`,
    (username || password) && '--askpass',
  ]
    .filter(Boolean)
    .join(' ');
}

test('reaches the same server, database and user as ioredis, without a warning', async () => {
  const marks = [..."@:=$';", '%40', '%2F'];
  await fc.assert(
    fc.property(
      urlsWith(
        passwordOf(...marks, ' '),
        passwordOf(...marks, '/').map((secret) => `${secret}zq`),
      ),
      (url) => {
        expect(read(url)).toMatchObject({ options: optionsOfIoredis(url), isUnderstood: true });
      },
    ),
    { numRuns: 2000 },
  );
});

test('keeps a command’s server, database and user, whatever follows its URL', async () => {
  const word = fc.constantFrom(
    'JSON.GET',
    '"HGETALL"',
    'ann@mail.test',
    '"job:ann@mail.test:7000/5"',
    `'@name:{ann} & more'`,
    `'redis://ann:pw@mail.test?a=1&db=5'`,
  );
  const operator = fc.constantFrom(
    '|grep -h ann@mail.test',
    '|./@acme/report',
    '| xargs redis-cli -u redis://ann:pw@mail.test/5 DEL',
    '<cmds.txt',
    '>ann@mail.test',
    `>>'ann@mail.test'`,
    '&>out.txt',
    ' 2>&1',
    '&',
    ';TO=ann@mail.test ./report',
    '&&./@acme/report',
    '&&echo ann@mail.test',
    ';echo "ann@mail.test"',
    ` # it's ann@mail.test -n 5`,
  );
  const ending = fc
    .tuple(fc.array(word, { maxLength: 3 }), optional(' '), fc.array(operator, { maxLength: 2 }))
    .map(([words, space, operators]) => ['', ...words].join(' ') + space + operators.join(' '));
  const quotedUrl = fc.oneof(
    fc.tuple(urlsWith(passwordOf(...'@:=')), fc.constant('')),
    fc.tuple(urlsWith(passwordOf(...'@:= |<>;'), passwordOf('@')), fc.constantFrom('"', "'")),
  );
  await fc.assert(
    fc.property(optional('docker exec redis '), quotedUrl, ending, (container, [url, quote], rest) => {
      const line = `${container}redis-cli -u ${quote}${url}${quote}${rest}`;
      const expected = `${container && `${container}redis-cli`} ${optionsOfIoredis(url)}`.trim();
      expect([read(line).options, connectionOf(line)]).toEqual([expected, expected]);
    }),
    { numRuns: 1000 },
  );
});

test('never shows part of a typed password, whatever it contains', async () => {
  await fc.assert(
    fc.property(urlsWith(anyPassword), optional('"', "'"), (url, quote) => {
      expect(JSON.stringify(read(quote + url + quote))).not.toMatch(SECRET);
    }),
    { numRuns: 2000 },
  );
});

test('never shows or shares part of a pasted password', async () => {
  const starts = fc.constantFrom('$ redis-cli -u URL LLEN bull:mail:wait', 'REDIS_URL=URL_\n> LLEN bull:mail:wait');
  await fc.assert(
    fc.property(urlsWith(anyPassword), optional('"', "'"), starts, async (url, quote, start) => {
      const text = `${start.replace(/(?<!_)URL_?/, () => quote + url + quote)}\n(integer) 3`;
      expect(await shareEverything(text, false)).not.toMatch(SECRET);
      // An unquoted space ends a command's URL, so the reader's own command may repeat the password's first word.
      // A quote in the password closes the one around the URL.
      if (start.includes('redis-cli') && new RegExp(`${quote}.* `).test(url)) return;
      expect(JSON.stringify(new Inspection({ text, pastedAt: 0 }).result())).not.toMatch(SECRET);
    }),
    { numRuns: 300, examples: [['redis://: zq@cache', '', '$ redis-cli -u URL LLEN bull:mail:wait']] },
  );
});

test.each(['app:zq set zq', ':zq get zq', 'app:987zq keys zq zq'])(
  'does not share the rest of the unquoted login %j as a command',
  async (login) => {
    const text = `$ redis-cli -u redis://${login}@cache LLEN bull:mail:wait\n(integer) 3`;
    expect(await shareEverything(text, false)).not.toMatch(SECRET);
  },
);

test.each(['cache:6380/2', ':pw@cache', '[::1]', 'cache:$PORT', 'host:port'])(
  'reads a key that contains @ after redis://%s',
  async (address) => {
    const text = `$ redis-cli -u redis://${address} LLEN bull:mail@eu:wait\n(integer) 3`;
    expect(await shareEverything(text, false)).toContain('LLEN bull:mail@eu:wait');
  },
);
