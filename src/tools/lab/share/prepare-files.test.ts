import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { EXAMPLE_NAMES } from '#course/lesson/code/example-files.ts';
import { listAssignments } from '#engine/runtime/index.ts';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import { loadExample } from './examples.ts';
import { prepareFiles } from './prepare-files.ts';
import { SCENARIOS } from './scenarios.ts';

const shareCode = (source, name = 'main.js') => prepareFiles([{ name, source }]).files[0].source;

/** Shares one setting that the code uses, and returns the value that the recipient gets. */
function shareSetting(line) {
  const [{ name }] = listAssignments(line);
  const { files } = prepareFiles([
    { name: '.env', source: line },
    { name: 'main.js', source: `process.env['${name}'];` },
  ]);
  return listAssignments(files[0].source)[0].value;
}

describe('a settings tab', () => {
  test.each([
    'CONCURRENCY=5',
    'TOKEN_TTL_MS=4000',
    'PASSWORD_MIN_LENGTH=12',
    'SECRET_ROTATION=15m',
    'START_AT=1706648400000',
    'USE_AUTH=false',
    'REDIS_TLS=true',
    'REDIS_PASSWORD=',
    'CACHE_BYPASS=always',
    'JOB_NAME=reset-password',
    'RESET_PASSWORD=reset-password',
    'PASSWORD_RESET_QUEUE=password-reset-v2',
    'QUEUE_AUTH=auth',
    'QUEUE=prod-us-east-1-order-confirmation-emails-v2',
    'QUEUE=OrderConfirmationEmailsQueue2024',
    'AUTH_QUEUE=logins',
    'ACCESS_TOKEN=15m',
    'LOCK_KEY=lock:1',
    'ROTATE_TOKEN="*/5 * * * MON-FRI"',
    'TZ=America/Argentina/ComodRivadavia',
    'FROM=2024-01-30T21:00:00.000Z',
    'MAIL_FROM=Ann <ann@example.com>',
    'REDIS_URL=redis://cache.internal:6379/2',
    'BACKOFF={ "type": "fixed", "delay": 100 }',
  ])('keeps %s', (line) => {
    expect(shareSetting(line)).toBe(listAssignments(line)[0].value);
  });

  test.each([
    'REDIS_PASSWORD=swordfish',
    'export PGPASSWORD="two words"',
    'redis.password: swordfish',
    'DB_PASS=123456',
    'STRIPE_SECRET_KEY=sk_test_1',
    'STRIPE_KEY=sk_test_1',
    'SECRET_KEY_BASE=swordfish',
    'API_KEY_2=swordfish',
    'VERIFY_TOKEN=swordfish',
    'PASSWORD_FOR_REDIS=swordfish',
    'HEADER=Bearer abc',
    'DATABASE=Server=db;User Id=app;Password=swordfish',
    'DSN=app:swordfish@tcp(db:3306)/jobs',
    'SIGNER="-----BEGIN PRIVATE KEY-----\nabc\n-----END PRIVATE KEY-----"',
    'SIGNER=-----BEGIN RSA PRIVATE KEY-----\nabc=\n-----END RSA PRIVATE KEY-----',
    'MAILER=SG.x9Qp2LmV7rTz4KbN1cWy8A',
    'MAILER=k!9Vx$2p^Tq@7Lm&4z',
    'MAILER=0123456789abcdef0123456789abcdef',
    'HEROKU=123e4567-e89b-12d3-a456-426614174000',
    'QUEUE_AUTH=swordfish',
    'EXCHANGE_PASSWORD=swordfish',
    'REDIS_CACHE_KEY=x9Qp2LmV7rTz4KbN1cWy8A',
    'WEATHER_APP_ID=0123456789abcdef0123456789abcdef',
    'SESSION_ID=x9Qp2LmV7rTz4KbN1cWy8A',
    'VAULT_SECRET_ID=123e4567-e89b-12d3-a456-426614174000',
    'VAULT_SECRET_ID=swordfish',
    'MAILER=moltatarauecboppribxdmligmugcqyk',
    'SIGNER=tiger-lily-moon-Xk29dLq8Zp03MvT7',
  ])('replaces the value of %s', (line) => {
    expect(shareSetting(line)).toMatch(/^(?:SG\.)?removed-\dx*$/);
  });

  test.each([
    ['REDIS_URL=redis://default:swordfish@db:6380/2 # live', 'redis://default:removed-1@db:6380/2'],
    ['REDIS_URL=redis://default:sword#fish@db', 'redis://default:removed-1@db'],
    ['REDIS_URL="rediss://app:sword fish@db"', 'rediss://removed:removed-1@db'],
    ['REDIS_URL=redis://db?password=swordfish&db=1', 'redis://db?password=removed-1&db=1'],
    ['MAPS=https://maps.example/find?key=swordfish', 'https://maps.example/find?key=removed-1'],
    [
      'HOOK=https://hooks.example/services/x9Qp2LmV7rTz4KbN1cWy8A',
      'https://hooks.example/services/removed-1xxxxxxxxxxxxx',
    ],
    ['HOOK=https://h.example/?id=0123456789abcdef', 'https://h.example/?id=removed-1xxxxxxx'],
    ['REDIS={"port": 6380, "password": "swordfish"}', '{"port":6380,"password":"removed-1"}'],
    ['CREDENTIALS={"id": "ann"}', '{"id":"removed-1"}'],
  ])('replaces only the secret part of %s, so that it still parses', (line, value) => {
    expect(shareSetting(line)).toBe(value);
  });

  test.each([
    ['hex', '0123456789abcdef'],
    ['base 36', '0123456789abcdefghijklmnopqrstuvwxyz'],
    ['base 64', '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ+/'],
  ])('replaces nearly every value of 32 random characters of %s, under any name', async (_, alphabet) => {
    const secret = fc.string({ unit: fc.constantFrom(...alphabet), minLength: 32, maxLength: 32 });
    const missed = (await fc.sample(fc.noBias(secret), { numRuns: 500 })).filter(
      (value) => shareSetting(`SERVICE=${value}`) === value,
    );
    expect(missed.length).toBeLessThan(5);
  });
});

describe('code', () => {
  test.each([
    "new Redis({ password: '%' });",
    'const redisPassword = "%";',
    'const API_KEY: string | undefined = `%`;',
    "const options = { 'x-api-key': /* live */ '%' as string };",
    "options.password = '%';",
    "process.env['REDIS_PASSWORD'] ??= '%';",
    "const value = process.env.REDIS_PASSWORD || '%';",
    "const password = process.env.P?.trim() ?? (isLive ? other : '%');",
    "const token = isLive ? '%' : undefined;",
    "const { password = '%' } = options;",
    "const { password: value = '%' } = options;",
    "function connect(host, secret = '%') {}",
    "class Client { #token = '%'; }",
    "class Client { private readonly token?: string = '%'; }",
    "const secret = Buffer.from('%', 'hex');",
    "const apiKeys = ['%'];",
    "const getPassword = () => '%';",
    "const schema = { REDIS_PASSWORD: z.string().default('%').optional() };",
    "const schema = { REDIS_PASSWORD: str({ default: '%' }) };",
    "config.get<string>('REDIS_PASSWORD', '%');",
    "const headers = { Authorization: 'Bearer ' + '%' };",
    "const url = `redis://:${process.env.PASSWORD ?? '%'}@db`;",
    "await redis.auth('%');",
    "await redis.call('AUTH', user, '%');",
    "const secrets = { 'stripe': '%' };",
    "const password = readEnv('P', '%');",
    'const password = String.raw`%`;',
    "const authHeader = '%';",
    "host: 'db',\npassword: '%',\nport: 6379,",
    "new Worker('mail', run, { connection: { password: '%",
    'JSON.parse(\'{"password": "%"}\');',
    'REDIS_PASSWORD=%\nconst a = 1;',
    "const tls = { key: '-----BEGIN PRIVATE KEY-----%-----END PRIVATE KEY-----' };",
    "new Redis({ password: cfg.get('REDIS_PASSWORD', '%') });",
    "new Redis({ password: fromVault('P', '%') });",
    "const password = orElse(process.env.P, '%');",
    "connect(get(config, 'redis.password', '%'));",
    "new Redis(`redis://:${encodeURIComponent('%')}@db`);",
    "new Redis(`redis://${user}:${process.env.P ?? '%'}@db`);",
    "new Redis('redis://:' + encodeURIComponent('%') + '@db');",
    "if (password === '%') run();",
    "if ('%' != job.data.apiKey) run();",
    "if (request.headers['authorization'] !== 'Bearer %') stop();",
    "connect('Server=db;User Id=app;Password=%;Encrypt=true');",
    "exec('PGPASSWORD=% psql');",
    'exec(`redis-cli -h ${host} -a % PING`);',
  ])('replaces the secret in %s', (template) => {
    expect(shareCode(template.replace('%', 'sword!fish!and!chips'))).toBe(
      template.replace('%', 'removed-1xxxxxxxxxxx'),
    );
  });

  test.each([
    "await redis.auth('%');",
    "const password = '%';",
    "if (password === '%') run(); login('%');",
    "// await redis.auth('default', '%');",
    "fetch('https://example.com/?token=%');",
    "const REDIS_AUTH = '%';",
    "if (token !== '%') stop();",
    "const exchangePassword = '%';",
    "const PRESET_PASSWORD = '%';",
    "const exchangePasswordFallback = '%';",
  ])('replaces a plain word in %s', (template) => {
    expect(shareCode(template.replaceAll('%', 'swordfish'))).toBe(template.replaceAll('%', 'removed-1'));
  });

  test.each([
    ["// password: process.env.P || 'hunter2'\nrun();", '// removed\nrun();'],
    ['run(); // Production is at redis://:p@ss/word@db.', 'run(); // removed'],
    ['// First:\r\n// redis-cli -a hunter2\r\n// Then run it.', '// First:\r\n// removed\r\n// Then run it.'],
    ['/**\n * Log in:\n * curl -u ann:hunter2 db\n */', '/**\n * Log in:\n * removed\n */'],
    ["// const password =\n//   'hunter2';", "// removed\n//   'removed-1';"],
    ['run(/* a */ /* token=hunter2*/ 1);', 'run(/* a */ /* removed*/ 1);'],
    ['`${a /* password = hunter2 */}`;', '`${a /* removed */}`;'],
  ])('drops the line that looks like a credential from %j', (source, shared) => {
    expect(shareCode(source)).toBe(shared);
  });

  test.each([
    "new Redis('redis://default:%@db');",
    'new Redis(`redis://default:%@${a ? b : c}:6379`);',
    "new Redis('redis://:%@' + host);",
    "new Redis('redis://' + user + ':%@db');",
    "new Redis('redis://default:' + '%' + '@db');",
    'REDIS_URL=redis://default:%@db',
  ])('replaces the login in %s', (template) => {
    expect(shareCode(template.replace('%', 'p@ss/word'))).toBe(template.replace('%', 'removed-1'));
  });

  test.each([
    ["const authToken = '%';", 'correct-horse-battery-staple'],
    ["login({ password: '%' });", 'This is my password'],
    ["login({ password: '%' });", '/open/sesame'],
    ["login({ password: '%' });", 'MY_SECRET'],
    ["const REDIS_AUTH = '%';", '48213'],
    ["const cacheKey = '%';", 'x9Qp2LmV7rTz4KbN1cWy8A'],
    ["const secretId = '%';", '123e4567-e89b-12d3-a456-426614174000'],
    ["sign('%');", 'tiger-lily-moon-Xk29dLq8Zp03MvT7'],
    ["const secret = '%';", 'tiger-lily-moon-Xk29dLq8Zp03MvT7'],
    ["new postmark.ServerClient('%');", '123e4567-e89b-12d3-a456-426614174000'],
    ["setApiKey('%');", '123e4567-e89b-12d3-a456-426614174000'],
    ["init('%');", 'sdk-123e4567-e89b-12d3-a456-426614174000'],
    ["jwt.sign(claims, '%');", 'x7#Kp2$vLq9!mZ4&wR8@nB5^'],
    ["jwt.sign(claims, '%');", String.raw`x7#Kp2\\vLq9\'mZ4&wR8@nB5^`],
    ['hash(`${user}%`);', 'x7#Kp2$vLq9!mZ4&wR8@nB5^'],
    ["// jwt.sign(claims, '%');", 'x7#Kp2$vLq9!mZ4&wR8@nB5^'],
    ['JSON.parse(\'{"signer":"%"}\');', 'x7#Kp2$vLq9!mZ4&wR8@nB5^'],
    ['REDIS_PASSWORD=%\nrun();', '/open/sesame'],
    ['SESSION_ID=%\nrun();', 'x9Qp2LmV7rTz4KbN1cWy8A'],
  ])('leaves nothing of the value in %s if it is %s', (template, value) => {
    expect(shareCode(template.replace('%', () => value)).replace(/removed-1x*/, '%')).toBe(template);
  });

  test('replaces a secret in a JSON tab', () => {
    const json = '{\n  "redis": { "port": 6379, "password": "%" },\n  "tokens": 3\n}\n';
    expect(shareCode(json.replace('%', 'swordfish'), 'config.json')).toBe(json.replace('%', 'removed-1'));
  });

  test('replaces a long random string under a name that only hints at a secret', () => {
    expect(shareCode("const mailKey = 'k!9Vx$2p^Tq@7Lm&4z';")).toBe("const mailKey = 'removed-1xxxxxxxxx';");
  });

  test('keeps equal secrets equal, and different ones different', () => {
    const source = "const secretA = 'lock-a', secretB = 'other'; finish('lock-a'); log('other');";
    expect(shareCode(source)).toBe(
      "const secretA = 'removed-1', secretB = 'removed-2'; finish('removed-1'); log('other');",
    );
  });

  const HARMLESS = [
    "await queue.add('reset-password', { userId: 7 });",
    "await queue.add('refresh-token', 'now');",
    "const RESET_PASSWORD = 'reset-password', REFRESH_TOKEN = 'refresh-token';",
    "const routes = { 'reset-password': 'emails', bypass: 'cache' };",
    "switch (job.name) { case 'reset-password': 'sent'; }",
    'const TOKEN_TTL_MS = 4000, tokenType = "bearer", passwordError = "too short";',
    "const token = '0', password = '';",
    'const token = `${worker.id}:${count}`, authorization = `Bearer ${token}`;',
    "const token = 'worker-' + id;",
    "const password = process.env['REDIS_PASSWORD'] ?? readSecret('redis');",
    "const password = mode === 'live' ? one : other;",
    "const label = isShown ? password : 'hidden';",
    "labels[token] = 'held';",
    "const url = 'redis://' + user + ':' + password + '@' + host, tokenHeader = 'x-token';",
    'if(a&&token===b)run();',
    'TOKEN=readToken();',
    "type Login = { auth: 'basic' | 'bearer' };",
    "fetch('https://example.com/@ann?to=ann@example.com', { credentials: 'include' });",
    'new Redis(`redis://${user}:${password}@${host}:${port}`);',
    'console.log(`token: "${token}"`, "password:", password);',
    "const idempotencyKey = '0123456789abcdef0123456789abcdef';",
    "await redis.hget('session:token', 'owner');",
    "// The token is the lock's owner: don't share it.",
    "const dependencies = { jsonwebtoken: '^9.0.2' }, stamp = format('YYYYMMDDHHmmssSSS');",
    "const releaseToken = `return redis.call('DEL', KEYS[1])`;",
    "log('bull:{emails}:waiting-children', 'first.last+tag@example.com', '2024-01-30T21:00:00+01:00', '=================');",
    "log('注文確認メールを送信しましたのでご確認ください', '10,20,30,40,50,60,70,80');",
    "const lifetimes = { accessToken: '15m', refreshToken: '7 days', resetToken: '900000' };",
    "if (typeof password === 'string') log({ password: '***' });",
    "const secret = Buffer.from(process.env.SECRET, 'base64');",
    String.raw`url.replace(/(redis:\/\/)[^@]+@/, '$1***@');`,
    "url.replace(new RegExp('redis://[^:]*:[^@]+@'), 'redis://***:***@');",
    String.raw`const isKey = /^sk_live_[0-9a-zA-Z]{24}$|password=\w+/.test(text);`,
    "await redis.eval('local token=ARGV[1] return token', 0, 'UPDATE users SET password=$1');",
    "const x9Qp2LmV7rTz4KbN1cWy8A = counts['processingGrandChildren'];",
    "log('getX509CertificateV2Async', 'ECDHE-RSA-AES128-GCM-SHA256', 'export-20240130T210000Z', 'ZREVRANGEBYSCORE');",
    "log({ orderId: '123e4567-e89b-12d3-a456-426614174000' }, 'bull:mail:order-123e4567-e89b-12d3-a456-426614174000');",
    "add({ user: '507f1f77bcf86cd799439011', price: 'price_1MoBy5LkdIwHu7ixZhnattbh', avatar: '/img/users/A1/b2c3d4e5f6.png' });",
    "log('bull:mail:V1StGXR8_Z5jdHi6B-myT'); const jobId = 'V1StGXR8_Z5jdHi6B-myT';",
    "await redis.evalsha('e0e1f9fabfc9d4800c877a703b823ac0578ff8db', 0);",
    'JSON.parse(\'{"traceId": "4bf92f3577b34da6a3ce929d0e0e4736"}\');',
    "const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';",
    '/* é\r\n\t😀 */',
  ];

  test.each(HARMLESS)('leaves %s as it is', (source) => {
    expect(shareCode(source)).toBe(source);
  });

  test('changes nothing in a program without secrets', async () => {
    const name = fc.constantFrom('name', 'jobId', 'host', 'pattern', 'key', 'TOKEN_TTL', 'author', 'passed');
    const text = fc.string({ unit: 'grapheme' }).filter((value) => !value.includes('://'));
    const word = fc.constantFrom(
      ...'Processing Grand Children By Id Sync Html Pdf V2 Length Rhythm Utc 2024 Webhook Retry'.split(' '),
    );
    // A short name with a capital and two digits has the shape of a chosen password.
    const longName = fc
      .tuple(fc.uniqueArray(word, { minLength: 3, maxLength: 6 }), fc.constantFrom('', '_', '-'))
      .map(([words, separator]) => `get${separator}${words.join(separator)}`)
      .filter((one) => one.length > 20 || !one.includes('2024'));
    const piece = fc.constantFrom(
      'redis:\\/\\/',
      '[^@]+',
      '@',
      ':',
      '(\\w+)',
      'password=',
      "token: 'a1'",
      '[/"]',
      'x9Qp2LmV7rTz4KbN',
    );
    const value = fc.oneof(
      fc.oneof(text, longName).map((one) => JSON.stringify(one)),
      longName.map((one) => `${one.replaceAll('-', '$')}() /* ${one} */`),
      fc.array(piece, { minLength: 1 }).map((pieces) => `/${pieces.join('')}/g`),
    );
    const declaration = fc.tuple(name, value).map(([key, code]) => `{ const ${key} = ${code}; }`);
    const separator = fc.constantFrom('\n', '\r\n', '\n\n  ');
    const program = fc.array(fc.tuple(fc.oneof(fc.constantFrom(...HARMLESS), declaration), separator));
    await fc.assert(
      fc.property(program, fc.nat(), (lines, number) => {
        const files = [
          { name: 'main.ts', source: `${lines.flat().join('')}process.env.TOKEN_TTL_MS;`, startAt: 5 },
          { name: '.env', source: `\nexport TOKEN_TTL_MS = "${number}"\r\n\n` },
        ];
        expect(prepareFiles(files)).toEqual({ files, suspects: [], unlisted: 0, omissions: [] });
      }),
    );
  });
});

describe('a generated key', () => {
  const BODY = 'x9Qp2LmV7rTz4KbN1cWy8A3e';

  // A prefix is joined to its body here, so that a host's secret scanner doesn't refuse this file.
  test.each([
    "new Stripe('sk_live_%');",
    "mail.setApiKey('SG.%.%');",
    "post('https://hooks.slack.com/services/T0AB12CD3/B0EF45GH6/%');",
    "post('https://discord.com/api/webhooks/112233445566778899/%-a_B');",
    'post(`https://api.telegram.org/bot1122334455:AA%/sendMessage?text=${text}`);',
    "verify('eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.%');",
    "connect('AccountName=jobs;AccountKey=aB/%+cD==;EndpointSuffix=core.windows.net');",
    "new Client(accountId, '%');",
    "sign('wJal/K7MD/%');",
    "get('https://maps.example/find?key=%&q=a');",
    "const id = 'ghp_%';",
    String.raw`send('first\n%');`,
    '// The old one was %.',
    '/* % */',
    'MAILER=%\nrun();',
    'heroku config:set MAILER % --app jobs',
  ])('is replaced in %s', (template) => {
    const source = template.replaceAll('%', BODY);
    const shared = shareCode(source);
    expect(shared).not.toMatch(/x9Qp|8A3e|eyJ|wJal/);
    expect(shared).toHaveLength(source.length);
    expect(shareCode(shared)).toBe(shared);
  });

  test.each([
    ['hex', '0123456789abcdef'],
    ['base 36', '0123456789abcdefghijklmnopqrstuvwxyz'],
    ['base 64', '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ+/'],
    ['base 64 for URLs', '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_'],
    ['letters, digits and symbols', '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ!@#$%^&*'],
    ['printable ASCII', String.fromCharCode(...Array.from({ length: 94 }, (_, index) => 33 + index))],
  ])('of 32 characters of %s is nearly always replaced', async (_, alphabet) => {
    const key = fc.string({ unit: fc.constantFrom(...alphabet), minLength: 32, maxLength: 32 });
    const keys = await fc.sample(fc.noBias(key), { numRuns: 500 });
    const missed = keys.filter((value) => !shareCode(`use(${JSON.stringify(value)});`).includes('removed'));
    expect(missed.length).toBeLessThan(5);
  });

  test('keeps its length and its prefix, and equals its copies', async () => {
    const source = `const JWT_SECRET = 'correct_horse_battery_staple_and_more', key = 'sk_live_${BODY}';
console.log(JWT_SECRET.length, key.length, key.startsWith('sk_live_'), key === 'sk_live_' + '${BODY}');
console.log({ sk_live_${BODY}: 'pro' }[key]);
const headers = { authorization: 'Bearer sk_live_${BODY}' };
console.log(headers.authorization === \`Bearer \${key}\`);`;
    const shared = shareCode(source);
    expect(shared).not.toMatch(/correct|x9Qp/);
    expect((await runSource(shared)).printed).toEqual(['37 32 true true', 'pro', 'true']);
  });
});

describe('a copy of a secret', () => {
  const COPIES = "// It was %.\nlogin('ann', '%');\nlog(`ann/%/${host}`.replace(/%/, ''));";

  test.each([
    ['a URL in the settings', '.env', 'REDIS_URL=redis://:hunter2@db'],
    ['a dropped setting', '.env', 'OLD_PASSWORD=hunter2'],
    ['a dropped URL', '.env', 'OLD_URL=redis://:hunter%32@db'],
    ['a comment in the settings', '.env', '# DB_PASSWORD=hunter2'],
    ['a URL in later code', 'other.js', "new Redis('redis://:hunter2@db');"],
    ['a comment', 'other.js', "// password: process.env.P || 'hunter2'"],
    ['a command line', 'other.js', '// redis-cli -a hunter2'],
    ['a JSON tab', 'config.json', '{ "password": "hunter2" }'],
  ])('from %s is replaced in every file', (_, name, source) => {
    const main = `${COPIES} process.env.REDIS_URL + process.env.ARGS;`;
    const { files } = prepareFiles([
      { name: 'main.js', source: main.replaceAll('%', 'hunter2') },
      { name: 'first.env', source: 'ARGS=ann,hunter2\n' },
      { name, source },
    ]);
    expect(files[0].source).toBe(main.replaceAll('%', 'removed-1'));
    expect(JSON.stringify(files)).not.toContain('hunter');
  });

  test('stays where it could be a coincidence that the run depends on', () => {
    const rest = "new Queue('emails').add('a', {}, { delay: 123456 }); log(job123, 'after 123456 ms');";
    expect(shareCode(`login({ password: 'emails', pass: '123456', secret: 'job123' }); ${rest}`)).toContain(rest);
  });

  test('is replaced inside a string if its words could only be a password', () => {
    expect(shareCode("run('login ann supersecret', { password: 'supersecret' });")).not.toContain('super');
  });

  test('is replaced in a comment even if it is a plain word', () => {
    expect(shareCode("// Try swordfish.\nlogin({ password: 'swordfish' });")).not.toContain('swordfish');
  });
});

test('a setting that the runtime reads is kept, so a schedule runs at the same hour', async () => {
  const files = [
    { name: '.env', source: 'TZ=Asia/Tokyo\nUNUSED=1\n' },
    { name: 'main.js', source: "import 'dotenv/config';\nconsole.log(new Date(0).getHours());" },
  ];
  expect((await runSource('', { files: prepareFiles(files).files })).printed).toEqual(['9']);
});

test('every example and scenario is shared unchanged', async () => {
  for (const name of [...Object.keys(SCENARIOS), ...EXAMPLE_NAMES]) {
    const { files } = (await loadExample(name)).spec;
    expect(prepareFiles(files)).toEqual({ files, suspects: [], unlisted: 0, omissions: [] });
  }
});

describe('a program with secrets', () => {
  const files = [
    {
      name: '.env',
      source: `# Old password: swordfish1
REDIS_URL=rediss://app:swordfish2@db.example:6380/3
STRIPE_SECRET_KEY=swordfish3
QUEUE=mail # swordfish4
ADMIN=swordfish5
swordfish6`,
    },
    {
      name: 'app.js',
      source: `import dotenv from 'dotenv';
import { Queue, Worker } from 'bullmq';
import Redis from 'ioredis';
dotenv.config({ override: true });
if (!process.env.STRIPE_SECRET_KEY) throw new Error('no key');
const connection = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: null });
new Redis({ password: 'swordfish7' }).ping().then(console.log);
new Worker(process.env.QUEUE, async (job) => console.log(job.queueName, job.name, connection.options.db), { connection });
await new Queue(process.env.QUEUE, { connection }).add('reset-password', {});`,
    },
  ];
  const shared = prepareFiles(files);

  test('loses them all, and says what was left out', () => {
    expect(JSON.stringify(shared.files)).not.toContain('swordfish');
    expect(shared.suspects.map(({ start, file, line }) => `${start} ${file}:${line}`)).toEqual([
      'app .env:2',
      'swordf… .env:2',
      'swordf… .env:3',
      'swordf… app.js:7',
    ]);
    expect(shared.omissions).toEqual([{ file: '.env', what: 'the unused setting `ADMIN`, and the comments' }]);
  });

  test('gives the same run', async () => {
    const original = await runSource('', { files });
    expect(original.printed).toEqual(['PONG', 'mail reset-password 3']);
    expect((await runSource('', { files: shared.files })).lines).toEqual(original.lines);
  });

  test('can be shared again without further changes', () => {
    expect(prepareFiles(shared.files)).toEqual({ files: shared.files, suspects: [], unlisted: 0, omissions: [] });
  });
});

describe('a word such as password anywhere in a name', () => {
  test.each([
    [`const PASSWORD_REDIS = '%';`, 'Tr0ub4dor&3'],
    [`const PASSWORD_REDIS = '%';`, 'swordfish'],
    [`const PASSWORD_REDIS = '%';`, 'redis-pass-2024'],
    [`const API_KEY_SMS = '%';`, 'k7x2m9'],
    [`const options = { passwordForReplica: '%' };`, 'marmot12'],
    [`const options = { passwordForReplica: '%' };`, 'marmot1'],
    [`const PASSWORD_REDIS = '%';`, 'Troubador&'],
    [`fetch('https://rates.example/latest.json?app_id=%&base=USD');`, '9f86d081884c7d659a2feaa0c55ad015'],
  ])('is replaced and listed in %s', (code, secret) => {
    const { files, suspects } = prepareFiles([{ name: 'main.js', source: code.replace('%', secret) }]);
    expect(files[0].source).not.toContain(secret);
    expect(suspects.map(({ value }) => value)).toEqual([secret]);
  });

  test.each([
    `const PASSWORD_RESET = 'password-reset';`,
    `const EVENT_SECRET_READ = 'audit.vault.v1', apiKeyCounterKey = ['metrics', id].join(':');`,
    `const PASSWORD_EXPIRY = 'password-expiry-7d', API_KEY_USAGE = 'usage:api';`,
    `const queues = { passwordReset: 'emails', secretRotation: 'rotate-secrets', shardKey: 'eu-1' };`,
    `fetch('https://api.example/orders?since=2026-03-01T00%3A00%3A00Z&status=awaiting-confirmation');`,
  ])('leaves %s as it is', (source) => {
    expect(shareCode(source)).toBe(source);
  });
});

describe('a password inside a value that is replaced whole', () => {
  test.each([
    ['REDIS_CONN', 'cache.example:6380,password=%,ssl=True', 'Zebrafish42'],
    ['REDIS_CONN', 'cache.example:6380,password=%,ssl=True', '!x&1'],
    ['REDIS_SECRET', 'Server=cache.example;Password=%;', 'Zebra fish'],
    ['REDIS_CONN', 'host=cache.example password=% port=6379', 'Zebrafish42'],
    ['REDIS_ARGS', '--appendonly yes --requirepass %', 'Zebrafish42'],
    ['REDIS_SECRET', 'redis://:%@cache.example', 'Zebrafish42'],
  ])('has its own box in %s=%s', (name, text, password) => {
    const files = [
      { name: '.env', source: `${name}=${text.replace('%', password)}` },
      { name: 'main.js', source: `process.env.${name};` },
    ];
    const values = prepareFiles(files).suspects.map(({ value }) => value);
    const share = (kept) => prepareFiles(files, new Set(kept)).files[0].source;
    expect(values).toContain(password);
    expect(share(values.filter((value) => value !== password))).not.toContain(password);
    expect(share(values)).toBe(files[0].source);
  });
});

test.each([
  [`'hunter-one1', 'hunter-two2'`, ['hunter-o…', 'hunter-t…']],
  [`'hunter22', 'hunter223'`, ['hunter22', 'hunter223']],
  [`'${'Zebra7'.repeat(9)}a1', '${'Zebra7'.repeat(9)}b1'`, ['Zebra7…ebra7a…', 'Zebra7…ebra7b…']],
])('tells apart the labels of %s, which are on one line', (values, labels) => {
  const { suspects } = prepareFiles([{ name: 'main.js', source: `const passwords = [${values}];` }]);
  expect(suspects.map(({ start }) => start)).toEqual(labels);
});
