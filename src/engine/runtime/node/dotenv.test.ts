import { expect, test } from 'vitest';
import { createDotenv, isEnvFile } from './dotenv.ts';

const { parse } = createDotenv([], {});

// The expected values are the results of dotenv 18.0.10.
test.each([
  ['keeps quotes inside a quoted value', 'A="{"attempts":3}"', { A: '{"attempts":3}' }],
  ['keeps the backslash of an escaped quote', String.raw`A="say \"hi\""`, { A: String.raw`say \"hi\"` }],
  ['keeps a hash after an escaped quote', String.raw`A='it\'s #1' # note`, { A: String.raw`it\'s #1` }],
  ['keeps quotes that cover only part of a value', 'A="a" b', { A: '"a" b' }],
  ['ends a quoted value after a backslash', 'A="C:\\"\nB="b"', { A: 'C:\\', B: 'b' }],
  ['ends an unclosed quote with its line', 'A="a\nB="b"', { A: '"a', B: 'b' }],
  ['accepts a colon only if a space follows it', 'A: 500\nredis://host', { A: '500' }],
  ['reads the first line after a byte-order mark', '\uFEFFA=1\nB=2', { A: '1', B: '2' }],
  ['normalises line endings', 'A="a\r\nb"\r\nB=1\rC=2', { A: 'a\nb', B: '1', C: '2' }],
  ['expands line breaks only in double quotes', `A="a\\r\\nb"\nB='a\\nb'`, { A: 'a\r\nb', B: 'a\\nb' }],
  ['skips comments, spaces and export', '# A=1\n  export\tB = b # note\nC=\nD=` d `', { B: 'b', C: '', D: ' d ' }],
])('%s', (_, source, variables) => {
  expect(parse(source)).toEqual(variables);
});

test.each(['\n', ' ', 'x', 'A="\n', '\\"'])('reads the last line of a large tab filled with %j', (filler) => {
  expect(parse(`${filler.repeat(200_000)}\n# end\nLAST=1`).LAST).toBe('1');
});

test.each([
  '.env',
  'api/.env.local',
  '.env.development.local',
  '.env.ci-eu',
  '.env-test',
  'config.env',
  'prod.env.example',
  'env.example',
  '.envrc',
])('treats %s as settings', (name) => expect(isEnvFile({ name, source: '' })).toBe(true));

test.each([
  'env',
  'env.js',
  '.env.ts',
  '.env.local.mjs',
  'config.env.ts',
  'env.json',
  'dotenv',
  '.env.d/worker',
  'read.envelope',
])('does not treat %s as settings', (name) => expect(isEnvFile({ name, source: '' })).toBe(false));

const FILES = [{ name: '.env', source: 'A=file\nB=file' }];

test.each([
  [undefined, 'own'],
  ['false', 'own'],
  [true, 'file'],
])('writes to processEnv instead of process.env when override is %j', (override, expected) => {
  const [env, processEnv] = [{ B: 'process' }, { A: 'own' }];
  expect(createDotenv(FILES, env).config({ processEnv, override })).toEqual({ parsed: { A: 'file', B: 'file' } });
  expect(processEnv).toEqual({ A: expected, B: 'file' });
  expect(env).toEqual({ B: 'process' });
});

test('accepts the options that do not change the result', () => {
  const env = { DOTENV_CONFIG_QUIET: 'true' };
  createDotenv(FILES, env).config({ path: '', encoding: 'UTF-8', quiet: true, debug: true, fast: true });
  expect(env).toMatchObject({ A: 'file' });
});

test.each([
  ['populate()', {}, (dotenv) => dotenv.populate({}, { A: '1' })],
  ['configDotenv()', {}, (dotenv) => dotenv.configDotenv()],
  ['encoding', {}, (dotenv) => dotenv.config({ encoding: 'latin1' })],
  ['DOTENV_KEY', {}, (dotenv) => dotenv.config({ DOTENV_KEY: 'dotenv://key' })],
  ['DOTENV_CONFIG_PATH', { DOTENV_CONFIG_PATH: 'config.env' }, (dotenv) => dotenv.config()],
  ['DOTENV_OVERRIDE', { DOTENV_OVERRIDE: 'true' }, (dotenv) => dotenv.config()],
])('refuses %s by name, and sets nothing', (feature, env, use) => {
  expect(() => use(createDotenv(FILES, env))).toThrow(`The lab does not support dotenv's ${feature}`);
  expect(env).not.toHaveProperty('A');
});
