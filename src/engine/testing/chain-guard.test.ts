import { Queue, Worker } from 'bullmq';
import { expect, test, vi } from 'vitest';
import { createRedis } from './create-redis.ts';

/** Returns how many jobs ran. */
async function runChain(loopLimit: number, length: number, createData: (count: number) => unknown): Promise<number> {
  vi.useFakeTimers();
  const { connection, advance, close } = createRedis({ loopLimit });
  const queue = new Queue('pages', { connection });
  let count = 0;
  const addNext = async () => void (++count < length && (await queue.add('page', createData(count))));
  const worker = new Worker('pages', addNext, { connection });
  try {
    await queue.add('page', {}, { delay: 10 });
    await advance(1000);
    return count;
  } finally {
    await Promise.all([worker.close(), queue.close()]);
    await close();
    vi.useRealTimers();
  }
}

test('runs a chain past the limit while its jobs differ', async () => {
  expect(await runChain(10, 50, (page) => ({ page }))).toBe(50);
});

test.each([
  ['repeats', 20, () => ({})],
  ['alternates', 20, (page) => page % 2],
  ['never ends', Infinity, (page) => page],
])('stops a chain that %s, and names the limit', async (_, length, createData) => {
  await expect(runChain(10, length, createData)).rejects.toThrow('from 10 with createRedis({ loopLimit })');
});

test.each([30, Infinity])('runs a chain of identical jobs under a limit of %d', async (limit) => {
  expect(await runChain(limit, 20, () => ({}))).toBe(20);
});

test.each([0, 2.5, NaN, '5'])('rejects a limit of %s', (loopLimit) =>
  expect(() => createRedis({ loopLimit })).toThrow('loopLimit must be'),
);
