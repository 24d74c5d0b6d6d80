import { expect, test } from 'vitest';
import { prepareFiles } from '../prepare-files.ts';

const share = (tabs) =>
  prepareFiles(Object.entries(tabs).map(([name, source]) => ({ name, source })))
    .files.map(({ source }) => source)
    .join('\n');

const HELPER = `const digest = (key, body) => createHmac('sha256', key).update(body).digest('hex');`;

const shareSetting = (name, value, code = '') =>
  share({ '.env': `${name}=${value}`, 'main.js': `${HELPER} digest(process.env.${name}, 'body'); ${code}` });

test.each('JWT_KEY hmacKey AES_KEY AES_256_KEY ENC_KEY encryptKey cipherKey cookieSignKey JWT_KEY_PROD'.split(' '))(
  'replaces a chosen key under the name %s, which reaches createHmac() through a helper',
  (name) => {
    const source = `${HELPER} const ${name} = 'supersecretkey'; digest(${name}, 'body');`;
    expect(share({ 'main.js': source })).not.toContain('supersecretkey');
  },
);

test.each(['assignKey', 'DESIGN_KEY', 'sortKey', 'JWT_KEY_ID'])('keeps a word under the name %s in code', (name) => {
  expect(share({ 'main.js': `const ${name} = 'customer';` })).toContain('customer');
});

test.each([
  ['WEBHOOK_KEY', 'purple-monkey-dishwasher', ''],
  ['WEBHOOK_KEY', 'swordfish', ''],
  ['OTP_KEY', '8402917365510482', ''],
  ['WEBHOOK_KEY_OLD', 'swordfish', ''],
  ['WEBHOOK_KEY', 'swordfish', '// Ask for swordfish.'],
  ['WEBHOOK_KEY', 'purple-monkey-dishwasher', `digest('purple-monkey-dishwasher', 'test');`],
  ['WEBHOOK_KEY', 'tiger7', `digest('tiger7', 'test');`],
  ['JWT_KEY', 'a:swordfish', ''],
])('replaces the setting %s=%s beside the code “%s”', (name, value, code) => {
  expect(shareSetting(name, value, code)).not.toContain(`=${value}`);
});

test('replaces the code’s copy of a key that an unused setting holds', () => {
  const shared = share({ '.env': 'WEBHOOK_KEY=purple-monkey-dishwasher', 'main.js': `f('purple-monkey-dishwasher');` });
  expect(shared).not.toContain('purple');
});

test.each([
  ['SORT_KEY', 'createdAt', 'const row = { createdAt: 1 };'],
  ['BOARD_KEY', 'scores:weekly', ''],
  ['CACHE_KEY', 'products', ''],
  ['SHARD_KEY', '16', ''],
  ['ROTATE_KEY', 'true', ''],
])('keeps the setting %s=%s', (name, value, code) => {
  expect(shareSetting(name, value, code)).toContain(`${name}=${value}`);
});
