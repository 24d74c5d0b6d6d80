import { expect, test } from 'vitest';
import { readFiles } from './open-files.ts';

test.each(['', '\uFEFF'])('reads UTF-8 and UTF-16 with any line ending (%#)', async (mark) => {
  const text = `${mark}// é\r\na\rb\n`;
  for (const bytes of [Buffer.from(text), Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()]) {
    expect(await readFiles([new File([bytes], 'a.js')])).toEqual([{ name: 'a.js', source: '// é\na\nb\n' }]);
  }
});

test('reads mostly non-Latin UTF-16 without a byte order mark', async () => {
  const source = `// ${'延迟任务'.repeat(50)}`;
  for (const bytes of [Buffer.from(source, 'utf16le'), Buffer.from(source, 'utf16le').swap16()]) {
    expect(await readFiles([new File([bytes], 'a.js')])).toEqual([{ name: 'a.js', source }]);
  }
});

test.each([
  ['not UTF-8', Buffer.from([0x89, 0x50, 0x4e, 0x47])],
  ['not UTF-8', Buffer.alloc(8)],
  ['over the limit', Buffer.alloc(5_000_000, 'a')],
  ['empty', Buffer.alloc(0)],
])('refuses a file that is %s', async (message, bytes) => {
  await expect(readFiles([new File([bytes], 'a.js')])).rejects.toThrow(message);
});
