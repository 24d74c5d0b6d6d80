import { describe, expect, test } from 'vitest';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import { prepareFiles } from '../prepare-files.ts';

const share = (source, kept) => prepareFiles([{ name: 'app.js', source }], kept);
const shareCode = (source) => share(source).files[0].source;

test.each([
  [`new Sequelize('shop', 'root', '%');`, 'Mysql@2021'],
  [`basicAuth({ users: { admin: '%' } });`, 'letmein99'],
  [`connect('10.1.0.5', 6379, '%');`, 'oldbox2017'],
  [`function getPassword() { return '%'; }`, 'Kestrel_4471'],
  [`const [user, login] = ['ann', '%'];`, 'tr0ub4dor&3'],
  [`btoa('deploy:%');`, 'Heron2031'],
  ['connect(`%`);', 'abcdef1!'],
  [`log('mysql2', 'Mysql'); connect('%');`, 'Mysql@2021'],
])('a chosen password is replaced and listed in %s', (template, password) => {
  const { files, suspects } = share(template.replace('%', () => password));
  expect(files[0].source).toBe(template.replace('%', 'removed-1'));
  expect(suspects.map(({ value }) => value)).toEqual([password]);
});

test('a chosen password is replaced in a setting that takes too many steps to reach the connection', () => {
  const { files } = prepareFiles([
    { name: '.env', source: 'BULL_LOGIN=Heron2031' },
    { name: 'login.js', source: 'export default process.env.BULL_LOGIN;' },
    { name: 'app.js', source: `import login from './login.js'; new Redis({ password: login });` },
  ]);
  expect(files[0].source).toBe('BULL_LOGIN=removed-1\n');
});

test.each([
  ['a line comment', '// Summer sale mailer', ''],
  ['a block comment', '/** Sends the Summer-sale emails. */', ''],
  ['an unused setting', '', 'CAMPAIGN=Summer sale'],
  ['a setting that only a comment mentions', '// log(process.env.CAMPAIGN);', 'CAMPAIGN=Summer'],
  ['a comment in the settings', 'log(process.env.PORT);', '# Summer sale\nPORT=1 # Until Summer'],
])('a chosen password is replaced although its word is also in %s', (_, code, settings) => {
  const { files } = prepareFiles([
    { name: 'app.js', source: `${code}\nconnect('shop', 'root', 'Summer2024');` },
    { name: '.env', source: settings },
  ]);
  expect(files[0].source).toBe(`${code}\nconnect('shop', 'root', 'removed-1');`);
});

test('a string stays if a setting that the code reads spells it in another way', () => {
  const { suspects } = prepareFiles([
    { name: 'app.js', source: `add(process.env.PREFIX + 10); find('player10');` },
    { name: '.env', source: 'PREFIX=player' },
  ]);
  expect(suspects).toEqual([]);
});

test('its copies are replaced too, and the result can be shared again without further changes', () => {
  const shared = shareCode(`exec('login ann Mysql@2021'); connect('Mysql@2021');`);
  expect(shared).toBe(`exec('login ann removed-1'); connect('removed-1');`);
  expect(shareCode(shared)).toBe(shared);
});

test('the sender can keep a harmless value that has the same shape', () => {
  const source = `queue.add('discount', { code: 'Spring2031' });`;
  expect(shareCode(source)).not.toBe(source);
  expect(share(source, new Set(['Spring2031'])).files[0].source).toBe(source);
});

test.each([
  'abcde1!',
  'order-confirmed-2',
  'ann99@example.com',
  'Report2031.pdf',
  '#a1b2c3d4',
  'session12*',
  'cus_Na6dX7aXxi11',
  'SKU-2031-XL',
  'images/Photo2031',
  'Room 101 is free!',
  'userId:Heron2031',
])('%s is not taken for a password', (value) => {
  expect(share(`log('${value}');`).suspects).toEqual([]);
});

const dispatch = (name) => `const handlers = { ${name}: () => console.log('handled') };
    new Worker('emailQueue', async (job) => handlers[job.name](), { connection: {} });
    await queue.add('${name}', {});`;

describe('a link’s run prints the same', () => {
  const PRELUDE = `import { Queue, Worker } from 'bullmq';
    import Redis from 'ioredis';
    const redis = new Redis();
    const queue = new Queue('emailQueue', { connection: {} });`;

  test.each([
    [
      'a member that a template also builds',
      `for (let i = 0; i < 20; i++) await redis.zadd('lb', i, \`player\${i}\`);
      console.log(await redis.zrank('lb', 'player10'));`,
      '10',
    ],
    ['a job’s name that is also a property', dispatch('uploadToS3'), 'handled'],
    ['such a name with two digits', dispatch('resizeTo1080'), 'handled'],
    [
      'a pattern for keys',
      `await queue.add('send', {}); console.log((await redis.keys('bull:emailQueue*')).includes('bull:emailQueue:1'));`,
      'true',
    ],
    [
      'members that differ by a number',
      `await redis.zadd('stock', 0, 'iphone16', 0, 'iphone15'); console.log(...(await redis.zrange('stock', 0, -1)));`,
      'iphone15 iphone16',
    ],
    [
      'a job’s id',
      `await queue.add('send', {}, { jobId: 'order12345' }); console.log((await queue.getJob('order12345')).id);`,
      'order12345',
    ],
    ['an encoding', `console.log(Buffer.from('hi?').toString('base64url'));`, 'aGk_'],
  ])('with %s', async (_, program, line) => {
    const source = PRELUDE + program;
    expect((await runSource(source)).printed).toEqual([line]);
    expect((await runSource(shareCode(source))).printed).toEqual([line]);
  });
});
