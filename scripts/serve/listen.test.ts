import { expect, test } from 'vitest';
import { listen } from './listen.mjs';

test('listens on 127.0.0.1 and localhost', async () => {
  const { port, close } = await listen('0', (_request, response) => response.end('here'));
  const answers = [`http://127.0.0.1:${port}/`, `http://localhost:${port}/`].map(async (url) =>
    (await fetch(url)).text(),
  );
  expect(await Promise.all(answers)).toEqual(['here', 'here']);
  close();
});

test('names a busy port and how to choose another', async () => {
  const { port, close } = await listen('0');
  await expect(listen(String(port))).rejects.toThrow(
    `Cannot start: port ${port} is busy (already in use). Choose another, for example with PORT=8080.`,
  );
  close();
});

test.each(['http', '-1', '65536', '80.5', ' 80', '0x50'])('refuses PORT=%s', async (wanted) => {
  await expect(listen(wanted)).rejects.toThrow(`PORT=${wanted} is not a valid port.`);
});
