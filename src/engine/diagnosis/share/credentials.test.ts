import { expect, test } from 'vitest';
import { exchange } from '../testing/diagnose-text.ts';
import { shareEverything, shareText } from '../testing/share-text.ts';

const COMMANDS = [
  'AUTH PW',
  'auth default PW',
  'HELLO 2 AUTH u PW',
  'CONFIG SET requirepass PW',
  'CONFIG SET maxmemory 1 masterauth PW',
  'ACL SETUSER u on >PW',
  'MIGRATE db 6379 bull:mail:7 0 50 AUTH2 u PW',
  'PW',
  'PW bull:mail:wait',
  'AUHT a:PW:b',
  'LLEN bull:mail:wait -a PW',
  'EXISTS bull:mail:7 --pass PW',
  'HSET bull:mail:7 delay 5 -a PW',
  'SET url redis://:PW@db',
  'SET db:password PW',
  'HSET settings password PW',
  'EVAL x 1 bull:mail:wait PW',
];
const CONNECTION = "{ host: 'db.internal', port: 6379, password: 'PW' }";
const LEAKS = [
  ...COMMANDS.flatMap((command) => [
    `127.0.0.1:6379> ${command}\nOK`,
    `127.0.0.1:6379> ${command}\n(error) ERR unknown command 'PW', with args beginning with: 'PW'`,
    `$ redis-cli ${command}`,
    `1706648460.1 [0 127.0.0.1:5000] "${command.replaceAll(' ', '" "')}"`,
  ]),
  ...['-a PW', '--pass PW', '-u redis://u:PW@db.internal', '-u rediss://PW@db.internal'].map(
    (options) => `$ redis-cli ${options} GET bull:mail:wait\n(error) WRONGTYPE Operation against a key`,
  ),
  exchange('CONFIG GET requirepass', ['requirepass', 'PW']),
  '1) "requirepass"\n2) "PW"',
  '1# "requirepass" => "PW"',
  '(error) ERR unknown command `PW`',
  "(error) ERR Error in ACL SETUSER modifier 'PW': Syntax error",
  `Job {\n  queue: Queue { name: 'mail', opts: { connection: ${CONNECTION} } },\n  id: '7',\n  opts: {},\n  timestamp: 1706648460000\n}`,
  `Queue {\n  name: 'mail',\n  opts: { connection: ${CONNECTION} },\n  client: { condition: { auth: 'PW' } }\n}`,
  `Queue {\n  name: 'mail',\n  opts: { redis: 'redis://:PW@db.internal' }\n}`,
  exchange('HGETALL bull:mail:7', ['data', '{"url":"redis:\\/\\/:PW@db"}', 'opts', '{"connection":{"password":"PW']),
  exchange('HGET bull:mail:7 failedReason', 'Command failed: redis-cli -a PW ping'),
  ...[
    'POST https://hooks.example.com/services/T1/PW failed',
    'GET https://example.com/a?v=1&X-Amz-Signature=PW',
    'Command failed: backup PW',
    'curl https://example.com -u ada:PW',
    'Incorrect API key provided: PW',
    'Rejected eyJhbGciOiJub25lIn0.eyJhIjoxfQ.PW',
    '-----BEGIN RSA PRIVATE KEY-----\nPW',
    '{"rawHeaders":["Host","a","Authorization","Basic PW"]}',
    '[{"Value":"PW","Name":"DB_PASSWORD"}]',
    '{"set-cookie":["sid=PW"]}',
  ].map((value) => exchange('HGETALL bull:mail:7', ['data', value, 'failedReason', value])),
  exchange('LRANGE queue:a 0 -1', ['{"class":"A","jid":"1","args":[["auth","PW"]]}']),
];

test.each(LEAKS)('no copy contains the password in %j', async (leak) => {
  const queue = exchange('LRANGE bull:mail:wait 0 -1', ['7']);
  for (const password of ['hunter2', '8675309'])
    for (const text of [leak, `${queue}\n${leak}`, `${leak}\n${queue}`])
      for (const isRedacted of [false, true])
        expect(await shareEverything(text.replaceAll('PW', password), isRedacted)).not.toMatch(
          /hunter2|8675309|db\.internal/,
        );
});

test('an unredacted copy keeps other data, and names that only sound secret', async () => {
  const text = exchange('HGETALL bull:reset-password:token:7', ['name', 'auth', 'data', '{"to":"ada","password":"x"}']);
  expect(await shareText(text, 'paste', false)).toMatch(/reset-password:token:7.*"auth".*ada.*\(removed\)/s);
});

test('removing a password keeps JSON’s escaped characters intact', async () => {
  const text = exchange('HGET bull:mail:7 data', String.raw`{"to":"\u00e9\u8bf7","password":"x"}`);
  expect(await shareText(text, 'paste', false)).toContain(String.raw`\xc3\xa9\xe8\xaf\xb7`);
});
