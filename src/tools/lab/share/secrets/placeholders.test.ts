import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import { prepareFiles } from '../prepare-files.ts';

const KEY = 'x9Qp2LmV7rTz4KbN1cWy8A3e';

const program = (source, settings = undefined) => [
  { name: 'main.js', source },
  ...(settings ? [{ name: '.env', source: settings }] : []),
];
const share = (files, ...kept) => prepareFiles(files, new Set(kept)).files.map(({ source }) => source);
const count = (texts, value) => texts.join().split(value).length - 1;
const listed = (files) => prepareFiles(files).suspects.map(({ start, file, line }) => `${start} ${file}:${line}`);

test('lists each value once, where it is first replaced', () => {
  const source = `// It was hunter2.\r\nlogin({ password: 'hunter2' });\r\nuse(\`a\r\nsk_live_${KEY}\`, '${KEY}');\r\nprocess.env.DB_PASS;`;
  expect(listed(program(source, '# DB_PASS=abc\r\n\r\nDB_PASS=abc'))).toEqual([
    'hunter… main.js:1',
    'sk_live_x9Qp2L… main.js:4',
    'abc .env:3',
  ]);
});

test('a kept payload still decodes for the recipient', async () => {
  const payload = btoa('{"to":"ann@example.com"}');
  const files = program(
    `const password = 'hunter2'; console.log(password, Buffer.from('${payload}', 'base64').toString());`,
  );
  expect((await runSource(share(files, payload)[0])).printed).toEqual(['removed-1 {"to":"ann@example.com"}']);
});

test('a kept value stays in every form that it has', () => {
  const source = `login({ password: 'p@ss"word1' }); new Redis('redis://:p%40ss%22word1@db'); process.env.DB; /* p@ss"word1 */`;
  const files = program(source, String.raw`DB={ "pass": "p@ss\"word1", "port": 1 }`);
  expect(listed(files)).toHaveLength(1);
  expect(share(files, 'p@ss"word1')).toEqual(files.map((file) => file.source));
});

test('keeping a value gives away no secret that contains it, and none that it contains', () => {
  const files = program("login({ password: 'hunter2', token: 'hunter2-and-more' });");
  expect(share(files, 'hunter2')).toEqual(["login({ password: 'hunter2', token: 'removed-1xxxxxxx' });"]);
  expect(share(files, 'hunter2-and-more')).toEqual(["login({ password: 'removed-1', token: 'removed-1-and-more' });"]);
});

test('keeping the password of a URL does not keep its user', () => {
  expect(share(program("new Redis('redis://ann:hunter2@db');"), 'hunter2')).toEqual([
    "new Redis('redis://removed:hunter2@db');",
  ]);
});

test('unused settings and suspect comments go without a choice, even if they repeat a kept value', () => {
  const files = program(
    "// password: 'hunter2'\n// token: 'other1'\nlogin({ password: 'hunter2' });",
    'A_PASS=hunter2\nB_PASS=other2',
  );
  expect(listed(files)).toEqual(['hunter… main.js:3']);
  expect(share(files, 'hunter2', 'other1', 'other2')).toEqual([
    "// removed\n// removed\nlogin({ password: 'hunter2' });",
    '',
  ]);
  expect(prepareFiles(files).omissions).toEqual([
    { file: 'main.js', what: 'comments that look like credentials' },
    { file: '.env', what: 'the unused settings `A_PASS` and `B_PASS`' },
  ]);
});

test('only the first 50 values are listed, and only those can be kept', () => {
  const values = Array.from({ length: 53 }, (_, index) => `pw-${index}`);
  const files = program(values.map((value) => `login({ password: '${value}' });`).join('\n'));
  const shared = prepareFiles(files, new Set(values));
  expect([shared.suspects.length, shared.unlisted]).toEqual([50, 3]);
  expect(shared.files[0].source.match(/pw-\d+/g)).toEqual(values.slice(0, 50));
});

test('a new secret differs from the placeholders of a program that came from a link', () => {
  expect(share(program("login({ password: 'removed-1', token: 'hunter2' });"))).toEqual([
    "login({ password: 'removed-1', token: 'removed-2' });",
  ]);
});

test('a link has exactly the values that were ticked, and the whole program if they all were', async () => {
  const lines = [
    "login({ password: '%' });",
    "use('%', `${a}:%`);",
    "new Redis('redis://default:%@db');",
    "fetch('https://example.com/?token=%', { headers: { authorization: 'Bearer %' } });",
    "new Stripe('sk_live_' + '%');",
    "use(/%/, '%'); // It was %.",
    'JSON.parse(\'{"password": "%"}\');',
  ];
  const settings = ['A=%', 'B_PASSWORD="%"', 'C=redis://:%@db', 'D={"secret": "%"}'];
  const values = [KEY, 'Zr8Lq3Xv6Kd1Tn5Wb9Hc', '4bf92f3577b34da6a3ce929d0e0e4736'];
  const filled = (templates) =>
    fc
      .array(fc.tuple(fc.constantFrom(...templates), fc.constantFrom(...values)), { minLength: 1 })
      .map((pairs) => pairs.map(([template, value]) => `${template.replaceAll('%', value)}\n`).join(''));
  await fc.assert(
    fc.property(filled(lines), filled(settings), fc.subarray(values), (source, env, kept) => {
      const files = program(`${source}const { A, B_PASSWORD, C, D } = process.env;`, env);
      const shared = share(files, ...kept);
      for (const value of values)
        expect(count(shared, value)).toBe(kept.includes(value) ? count([source, env], value) : 0);
      expect(share(files, ...values)).toEqual(files.map((file) => file.source));
    }),
  );
});
