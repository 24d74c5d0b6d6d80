import { expect, test } from 'vitest';
import { nameSettingsFiles } from './settings-names.ts';

const rename = (names, code = '') =>
  nameSettingsFiles([...names.map((name) => ({ name, source: 'A=1' })), { name: 'main.js', source: code }])
    .slice(0, -1)
    .map(({ name }) => name);

test.each(['env', 'env (1)', 'env(2)', '.env copy', '.env copy 2', '.env - Copy', '.env (1)', '.dev.vars', 'dev.vars'])(
  'opens %s as .env',
  (name) => expect(rename([name])).toEqual(['.env']),
);

test.each(['.env', 'config.env', 'env.list', 'env.js', 'env (1).mjs', 'environment', 'worker copy.js'])(
  'keeps the name %s',
  (name) => expect(rename([name])).toEqual([name]),
);

test('restores the dot of a download that the code asks for', () => {
  expect(rename(['env.test (1).local'], `config({ path: '.env.test.local' });`)).toEqual(['.env.test.local']);
});

test('never takes the name of another file', () => {
  expect(rename(['env', 'env (1)', '.env'])).toEqual(['.env.2', '.env.3', '.env']);
});
