import fc from 'fast-check';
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
    'TENANT=123e4567-e89b-12d3-a456-426614174000',
  ])('replaces the value of %s', (line) => {
    expect(shareSetting(line)).toBe('removed-1');
  });

  test.each([
    ['REDIS_URL=redis://default:swordfish@db:6380/2 # live', 'redis://default:removed@db:6380/2'],
    ['REDIS_URL=redis://default:sword#fish@db', 'redis://default:removed@db'],
    ['REDIS_URL="rediss://app:sword fish@db"', 'rediss://removed:removed@db'],
    ['REDIS_URL=redis://db?password=swordfish&db=1', 'redis://db?password=removed-1&db=1'],
    ['MAPS=https://maps.example/find?key=swordfish', 'https://maps.example/find?key=removed-1'],
    ['HOOK=https://hooks.example/services/x9Qp2LmV7rTz4KbN1cWy8A', 'https://hooks.example/services/removed-1'],
    ['REDIS={"port": 6380, "password": "swordfish"}', '{"port":6380,"password":"removed-1"}'],
    ['CREDENTIALS={"id": "ann"}', '{"id":"removed-1"}'],
  ])('replaces only the secret part of %s, so that it still parses', (line, value) => {
    expect(shareSetting(line)).toBe(value);
  });

  test.each([
    ['hex', '0123456789abcdef'],
    ['base 36', '0123456789abcdefghijklmnopqrstuvwxyz'],
    ['base 64', '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ+/'],
  ])('replaces nearly every value of 32 random characters of %s, under any name', (_, alphabet) => {
    const secret = fc.string({ unit: fc.constantFrom(...alphabet), minLength: 32, maxLength: 32 });
    const missed = fc.sample(fc.noBias(secret), 500).filter((value) => shareSetting(`SERVICE=${value}`) === value);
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
    "// Don't use this: password: '%',",
    'JSON.parse(\'{"password": "%"}\');',
    'REDIS_PASSWORD=%\nconst a = 1;',
    "const tls = { key: '-----BEGIN PRIVATE KEY-----%-----END PRIVATE KEY-----' };",
  ])('replaces the secret in %s', (template) => {
    expect(shareCode(template.replace('%', 'sword!fish!and!chips'))).toBe(template.replace('%', 'removed-1'));
  });

  test.each([
    "new Redis('redis://default:%@db');",
    'new Redis(`redis://default:%@${a ? b : c}:6379`);',
    "new Redis('redis://:%@' + host);",
    "new Redis('redis://' + user + ':%@db');",
    "new Redis('redis://default:' + '%' + '@db');",
    '// Production is at redis://:%@db.',
    'REDIS_URL=redis://default:%@db',
  ])('replaces the login in %s', (template) => {
    expect(shareCode(template.replace('%', 'p@ss/word'))).toBe(template.replace('%', 'removed'));
  });

  test('replaces a secret in a JSON tab', () => {
    const json = '{\n  "redis": { "port": 6379, "password": "%" },\n  "tokens": 3\n}\n';
    expect(shareCode(json.replace('%', 'swordfish'), 'config.json')).toBe(json.replace('%', 'removed-1'));
  });

  test('replaces a long random string under a name that only hints at a secret', () => {
    expect(shareCode("const stripeKey = 'sk_x9Qp2LmV7rTz4KbN1cWy8A';")).toBe("const stripeKey = 'removed-1';");
  });

  test('keeps equal secrets equal, and different ones different', () => {
    const source = "const tokenA = 'lock-a', tokenB = 'other'; finish('lock-a'); if (token === 'other') log('other');";
    expect(shareCode(source)).toBe(
      "const tokenA = 'removed-1', tokenB = 'removed-2'; finish('removed-1'); if (token === 'removed-2') log('other');",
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
    '/* é\r\n\t😀 */',
  ];

  test.each(HARMLESS)('leaves %s as it is', (source) => {
    expect(shareCode(source)).toBe(source);
  });

  test('changes nothing in a program without secrets', () => {
    const name = fc.constantFrom('name', 'jobId', 'host', 'pattern', 'key', 'TOKEN_TTL', 'author', 'passed');
    const text = fc.string({ unit: 'grapheme' }).filter((value) => !value.includes('://'));
    const declaration = fc.tuple(name, text).map(([key, value]) => `{ const ${key} = ${JSON.stringify(value)}; }`);
    const separator = fc.constantFrom('\n', '\r\n', '\n\n  ');
    const program = fc.array(fc.tuple(fc.oneof(fc.constantFrom(...HARMLESS), declaration), separator));
    fc.assert(
      fc.property(program, fc.nat(), (lines, number) => {
        const files = [
          { name: 'main.ts', source: `${lines.flat().join('')}process.env.TOKEN_TTL_MS;`, startAt: 5 },
          { name: '.env', source: `\nexport TOKEN_TTL_MS = "${number}"\r\n\n` },
        ];
        expect(prepareFiles(files)).toEqual({ files, omissions: [] });
      }),
    );
  });
});

test('every example and scenario is shared unchanged', async () => {
  for (const name of [...Object.keys(SCENARIOS), ...EXAMPLE_NAMES]) {
    const { files } = (await loadExample(name)).spec;
    expect(prepareFiles(files)).toEqual({ files, omissions: [] });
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
    expect(JSON.stringify(shared)).not.toContain('swordfish');
    expect(shared.omissions).toEqual([
      {
        file: '.env',
        what: 'the secrets in `REDIS_URL` and `STRIPE_SECRET_KEY`, the unused setting `ADMIN`, and the comments',
      },
      { file: 'app.js', what: 'the secret in `password`' },
    ]);
  });

  test('gives the same run', async () => {
    const original = await runSource('', { files });
    expect(original.printed).toEqual(['PONG', 'mail reset-password 3']);
    expect((await runSource('', { files: shared.files })).lines).toEqual(original.lines);
  });

  test('can be shared again without further changes', () => {
    expect(prepareFiles(shared.files)).toEqual({ files: shared.files, omissions: [] });
  });
});
