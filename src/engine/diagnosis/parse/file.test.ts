import { expect, test, vi } from 'vitest';
import { readTextFile } from './file.ts';
import { parseInput } from './input.ts';
import { checkSize, LIMITS } from './limits.ts';

const TEXT = '请求\r\n6990432092160003\r\ncafé\r\n6990432092164096\r\n';
const open = (bytes: Buffer): Promise<string> => readTextFile(new File([new Uint8Array(bytes)], 'jobs'));

test.each([
  ['UTF-8', (text: string) => Buffer.from(text)],
  ['UTF-16LE', (text: string) => Buffer.from(text, 'utf16le')],
  ['UTF-16BE', (text: string) => Buffer.from(text, 'utf16le').swap16()],
])('decodes %s with and without a byte order mark', async (_, encode) => {
  expect(await open(encode(TEXT))).toBe(TEXT);
  expect(await open(encode(`\uFEFF${TEXT}`))).toBe(TEXT);
});

test('falls back to Windows-1252', async () => {
  expect(await open(Buffer.from('café,1', 'latin1'))).toBe('café,1');
});

test.each([
  ['PK\x03\x04\x14\0', 'Excel workbook'],
  ['REDIS0011\xFA', 'RDB dump'],
  ['\x89PNG\r\n', 'image'],
  ['\xFF\xD8\xFF\xE0', 'image'],
  ['\x7FELF\x02\x01\0\0', 'not UTF-8'],
  ['', 'empty'],
  ['\xFF\xFE\n\0', 'empty'],
])('refuses %j and names the cause', async (bytes, cause) => {
  await expect(open(Buffer.from(bytes, 'latin1'))).rejects.toThrow(cause);
});

test('refuses an oversized file without reading it', async () => {
  const file = new File([], 'jobs');
  vi.spyOn(file, 'size', 'get').mockReturnValue(LIMITS.fileBytes + 1);
  const read = vi.spyOn(file, 'arrayBuffer');
  await expect(readTextFile(file)).rejects.toThrow('50 MB');
  expect(read).not.toHaveBeenCalled();
});

test('accepts text up to the limits and refuses more', () => {
  expect(checkSize(`${'x'.repeat(249)}\n`.repeat(100_000))).toBeUndefined();
  expect(checkSize('1\r\n'.repeat(LIMITS.lines))).toBeUndefined();
  expect(checkSize('1\n'.repeat(LIMITS.lines + 1))).toContain('500,000 lines');
  expect(parseInput('x'.repeat(LIMITS.characters + 1)).error).toContain('25,000,000 characters');
});
