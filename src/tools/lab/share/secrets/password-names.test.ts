import { describe, expect, test } from 'vitest';
import { prepareFiles } from '../prepare-files.ts';

/** It has no digit, so that its shape doesn't give it away. */
const PASSWORD = 'Tiger!Moon';
const share = (tabs) => prepareFiles(Object.entries(tabs).map(([name, source]) => ({ name, source })));
const sharedText = (tabs) => JSON.stringify(share(tabs).files);

function expectReplaced(tabs) {
  expect(sharedText(tabs)).not.toContain(PASSWORD);
  expect(share(tabs).suspects.map(({ value }) => value)).toContain(PASSWORD);
}

describe('a value that the program passes as a password is replaced and listed', () => {
  test.each(['REDIS_PASSWORD_QUEUE', 'REDIS_PASS_BULL', 'CACHE_HOST'])('in the setting %s', (name) => {
    expectReplaced({ '.env': `${name}=${PASSWORD}`, 'main.js': `new Redis({ password: process.env.${name} });` });
  });

  test.each([
    `new Redis({ password: process.env['BULL'] })`,
    `new Redis({ 'password': process.env?.BULL! as string })`,
    `new Redis({ password: process.env.OTHER ?? process.env.BULL })`,
    `new Redis({ password: (process.env.BULL || undefined) })`,
    `new Redis({ password: isLocal ? undefined : process.env.BULL })`,
    `new Redis({ password: process.env.BULL?.trim() })`,
    `new Redis({ password: String(process.env.BULL) })`,
    `new Redis({ password: config.get('BULL') })`,
    `new Redis({ password: this.config.getOrThrow<string>('BULL') })`,
    `new Redis({ password: await read('BULL') })`,
    `new Redis({ sentinelPassword: env.BULL })`,
    `createTransport({ auth: { user, pass: env.BULL } })`,
    'new Redis(`redis://app:${encodeURIComponent(env.BULL)}@cache`)',
    `await redis.auth('app', env.BULL)`,
    `options.password = env.BULL`,
    `const password = env.BULL; new Redis({ password })`,
    `const { BULL } = process.env; new Redis({ password: BULL })`,
    `const { BULL: password = '' } = process.env`,
    `const login = process.env.BULL; new Redis({ password: login })`,
    `const { BULL: login } = process.env; new Redis({ password: login })`,
    `password: process.env.BULL,\n  port: 6379,`,
  ])('in a setting that is read by %s', (code) => {
    expectReplaced({ '.env': `BULL=${PASSWORD}`, 'main.ts': code });
  });

  test.each([
    `const REDIS_KEY = '${PASSWORD}'; new Redis({ password: REDIS_KEY });`,
    `new Redis({ password: process.env.X || fallback }); var fallback = '${PASSWORD}';`,
    `const settings = { cache: { login: '${PASSWORD}' } }; new Redis({ password: settings.cache.login });`,
    `const logins = ['${PASSWORD}']; new Redis({ password: logins[0] });`,
    `const login = () => '${PASSWORD}'; new Redis({ password: login() });`,
    `class Cache { #login = '${PASSWORD}'; client = new Redis({ password: this.#login }); }`,
    `function connect(login = '${PASSWORD}') { return new Redis({ password: login }); }`,
  ])('in the code %s', (code) => {
    expectReplaced({ 'main.js': code });
  });

  test.each([
    [
      'settings.js',
      `export const LOGIN = '${PASSWORD}';`,
      `import { LOGIN } from './settings'; f({ password: LOGIN });`,
    ],
    ['settings.js', `export const login = '${PASSWORD}';`, `import { login as password } from './settings';`],
    [
      'settings.js',
      `export const login = '${PASSWORD}';`,
      `import { login as a } from './settings'; f({ password: a });`,
    ],
    ['login.js', `export default '${PASSWORD}';`, `import a from './login'; f({ password: a });`],
    [
      'login.js',
      `module.exports = process.env.A || '${PASSWORD}';`,
      `const a = require('./login'); f({ password: a });`,
    ],
    ['default.json', `{ "redis": { "login": "${PASSWORD}" } }`, `f({ password: config.get('redis.login') });`],
    ['.env', `CACHE={"login":"${PASSWORD}"}`, 'f({ password: JSON.parse(process.env.CACHE).login });'],
  ])('in another tab, %s: %s', (name, source, main) => {
    expectReplaced({ [name]: source, 'main.js': main });
  });
});

test('a setting that another tab exports as its default is one step too far to follow', () => {
  const tabs = { '.env': `BULL_LOGIN=${PASSWORD}`, 'main.js': `import login from './login'; f({ password: login });` };
  expect(sharedText({ ...tabs, 'login.js': 'export default process.env.BULL_LOGIN;' })).toContain(PASSWORD);
});

test('an old value of such a setting is removed from a comment', () => {
  expect(sharedText({ 'main.js': `// BULL=${PASSWORD}\nnew Redis({ password: process.env.BULL });` })).not.toContain(
    PASSWORD,
  );
});

test('the settings beside a password, and the name of its own, stay', () => {
  const main = `const env = 'production', from = 'ada@example.com';
    new Redis({ host: process.env.HOST, password: process.env.BULL ?? Buffer.from(config.get('OTHER')).toString() });`;
  const { files } = share({ '.env': 'HOST=cache\n', 'main.js': main });
  expect(files.map(({ source }) => source)).toEqual(['HOST=cache\n', main]);
});

test('a setting that only chooses the password stays', () => {
  const main = `f({ password: process.env.STAGE === 'live' ? one : process.env.MODE ? other : undefined });`;
  expect(share({ '.env': 'STAGE=live\nMODE=fast\n', 'main.js': main }).suspects).toEqual([]);
});

test('one program’s names don’t affect the next', () => {
  share({ 'main.js': 'new Redis({ password: QUEUE });' });
  expect(sharedText({ 'main.js': `const QUEUE = 'mail';` })).toContain('mail');
});

test.each([
  ['// API_KEY_SMS=Bearer Zebrafish42', 'Zebrafish42'],
  [`const SECRET_ENV_VAR = 'REDIS_PASSWORD';\n// REDIS_PASSWORD: hunter22`, 'hunter22'],
])('a comment’s line is judged before any of it is replaced: %j', (source, secret) => {
  expect(sharedText({ 'main.js': source })).not.toContain(secret);
});

test.each([
  '// password: process.env.BULL_LOGIN',
  '/* new Redis({ password: process.env.BULL_LOGIN }) */',
  '/** Set BULL_LOGIN in production. */',
])('a setting that only the comment %s mentions is left out and listed', (comment) => {
  const main = `${comment}\nnew Redis(process.env.PORT);`;
  const { files, omissions } = share({ '.env': 'BULL_LOGIN=blue-otter-river\nPORT=6380\n', 'main.js': main });
  expect(files[0].source).toBe('PORT=6380\n');
  expect(omissions).toContainEqual({ file: '.env', what: 'the unused setting `BULL_LOGIN`' });
});

describe('a signing key is replaced and listed', () => {
  const CALLS = [
    `createHmac('sha256', %).update(body).digest('hex')`,
    `crypto.createHmac(algorithmFor(job, 'hook'), %)`,
    `jwt.sign({ sub, iat: now() }, %, { expiresIn: '1h' })`,
    `jwt.sign(\n  claims,\n  %,\n)`,
    `await this.jwt.verify<Claims>(token, %)`,
  ];

  test.each(CALLS)('in %j, whether it is a string, a constant or a setting', (call) => {
    expectReplaced({ 'main.ts': call.replace('%', `'${PASSWORD}'`) });
    expectReplaced({ 'main.ts': `const HOOK = '${PASSWORD}';\n${call.replace('%', 'Buffer.from(HOOK)')}` });
    expectReplaced({ '.env': `HOOK=${PASSWORD}`, 'main.ts': call.replace('%', 'process.env.HOOK!') });
  });

  test.each(CALLS)('in %j when that is commented out', (call) => {
    const comment = call.replace('%', `'our signing phrase'`).replaceAll(/^/gm, '// ');
    expect(sharedText({ 'main.ts': comment })).not.toContain('our signing phrase');
  });

  test.each([`import { sign, verify } from 'jsonwebtoken';`, `const { sign } = require('jsonwebtoken');`])(
    'in a call to sign() after %s',
    (head) => expectReplaced({ 'main.js': `${head} sign(claims, '${PASSWORD}');` }),
  );

  test('in a helper that calls its parameter `key`', () => {
    expectReplaced({ 'main.js': `const sign = (body, key = '${PASSWORD}') => createHmac('sha256', key);` });
  });

  test('but the other arguments stay, as do those of similar calls', () => {
    const main = `const ALGORITHM = 'sha256';
      createHmac(ALGORITHM, process.env.HOOK).update('body', 'latin1');
      jwt.sign({ role: 'admin', plan: 'free' }, process.env.HOOK, { expiresIn: '1h', issuer: 'mailer' });
      // createHmac('sha256', hook).update(String(id), 'latin1')
      contract.sign(party, 'witnessed');
      verify(address, 'postcode');`;
    expect(share({ 'main.js': main }).files[0].source).toBe(main);
  });
});
