import { expect, onTestFinished, test } from 'vitest';
import { runSource } from '../testing/run-source.ts';

test('a delay that is computed from Temporal.Now and Date.now() lasts as long as it says', async () => {
  const { lines } = await runSource(
    `import { Queue, Worker } from 'bullmq';
    const delay = Temporal.Now.instant().add({ seconds: 3 }).epochMilliseconds - Date.now();
    await new Queue('mail', { connection: {} }).add('remind', {}, { delay });
    new Worker('mail', async (job) => console.log(job.opts.delay), { connection: {} });`,
    { duration: 5000 },
  );
  expect(lines).toMatchObject([{ text: '3000' }]);
});

test('every function of Temporal.Now reads the process’s clock, with its skew and its time zone', async () => {
  const names = Object.getOwnPropertyNames(Temporal.Now);
  const { printed } = await runSource(
    `await new Promise((done) => setTimeout(done, 1500));
    for (const name of ${JSON.stringify(names)}) console.log(name, String(Temporal.Now[name]()));
    console.log(Temporal.Now.plainTimeISO('UTC').hour, Temporal.Now.instant() instanceof Temporal.Instant);`,
    { timeZone: 'Asia/Tokyo', faults: [{ kind: 'skew', process: 'app.js', at: 10, ms: 60_000 }] },
  );
  expect(printed.toSorted()).toEqual([
    '21 true',
    'instant 2024-01-30T21:01:01.5Z',
    'plainDateISO 2024-01-31',
    'plainDateTimeISO 2024-01-31T06:01:01.5',
    'plainTimeISO 06:01:01.5',
    'timeZoneId Asia/Tokyo',
    'zonedDateTimeISO 2024-01-31T06:01:01.5+09:00[Asia/Tokyo]',
  ]);
});

test('says so if the browser has no Temporal, and lets a program test for it', async () => {
  const descriptor = Object.getOwnPropertyDescriptor(globalThis, 'Temporal');
  onTestFinished(() => void Object.defineProperty(globalThis, 'Temporal', descriptor));
  delete globalThis.Temporal;
  expect(await runSource('console.log(typeof Temporal);\nTemporal.Now.instant();')).toMatchObject({
    printed: ['undefined'],
    errors: [{ line: 2, message: 'ReferenceError: Temporal is not defined' }],
    notices: [{ message: expect.stringContaining('This browser doesn’t have `Temporal`') }],
  });
  expect((await runSource('console.log(1);')).notices).toEqual([]);
});
