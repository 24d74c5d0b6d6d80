import { cpus } from 'node:os';
import { expect, test } from 'vitest';
import { printInNode, PROGRAMS, TIME_ZONE } from '../testing/node-programs.ts';
import { runSource } from '../testing/run-source.ts';

test.each(Object.entries(PROGRAMS))('prints what Node prints: %s', async (_, source) => {
  const { printed, errors } = await runSource(source, { timeZone: TIME_ZONE });
  expect(errors).toEqual([]);
  expect(printed).toEqual(printInNode(source));
});

test('reports four CPUs, so that a worker can leave one spare', async () => {
  const { printed, errors } = await runSource(`
    import os from 'node:os'; import { Worker } from 'bullmq';
    const worker = new Worker('mail', async () => {}, { connection: {}, concurrency: os.cpus().length - 1 });
    console.log(worker.concurrency, os.availableParallelism(), Object.keys(os.cpus()[0].times).join());
    await worker.close();`);
  expect(errors).toEqual([]);
  expect(printed).toEqual([`3 4 ${Object.keys(cpus()[0].times).join()}`]);
});

test('lets time pass in a loop that only waits for random bytes', async () => {
  const { printed } = await runSource(`
    import { randomBytes } from 'node:crypto'; import { promisify } from 'node:util';
    for (const end = Date.now() + 5; Date.now() < end; ) await promisify(randomBytes)(1);
    console.log('done');`);
  expect(printed).toEqual(['done']);
});
