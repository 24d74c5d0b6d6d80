import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { JobRecord } from '../record/run-record.ts';
import { runProgram } from '../record/testing/run-program.ts';
import { accountForWait } from './account.ts';
import { describeWait } from './describe-wait.ts';
import { tellStory } from './testing/tell-story.ts';
import { intervalOf } from './wait.ts';

const ADD_X = `await queue.add('x', {});`;

test.each([
  [
    /\[59 s\] The worker’s only slot was held by email #1\. \[10\d ms\] It was behind 1 job/,
    `work((job) => sleep(job.id === '1' ? 60_000 : 100)); await add(); await sleep(1000); await add(); ${ADD_X}`,
  ],
  [
    /All 2 worker slots were held by email #\d and email #\d/,
    `work(undefined, { concurrency: 2 }); await add(); await add(); await sleep(99); ${ADD_X}`,
  ],
  [
    /\[3 s\] The worker in 0.js was paused/,
    `const w = work(); await sleep(200); await w.pause(); ${ADD_X} await sleep(3000); w.resume();`,
  ],
  [/The worker in 0.js had been closed/, `const w = work(); await sleep(200); await w.close(); ${ADD_X}`],
  [
    /\[2 s\] .* not been started/,
    `const w = work(undefined, { autorun: false }); ${ADD_X} await sleep(2000); w.run();`,
  ],
  [
    /\[2 s\] Synchronous code was blocking the event loop of 0.js/,
    `work(async () => { await sleep(100); queue.add('x', {}); await sleep(1); for (const end = Date.now() + 2000; Date.now() < end; ); }, { concurrency: 2 });
     await add(); await sleep(2500); process.exit();`,
  ],
  [/The cause is unknown/, `const w = work(null); await w.getNextJob('token', { block: false }); ${ADD_X}`],
])('explains %s', async (expected, source) => {
  expect(await tellStory(source)).toMatch(expected);
});

test('names the database of a worker that uses another one', async () => {
  const story = await tellStory(`work(fail, { connection: { db: 2 } }); ${ADD_X}`);
  expect(story).toContain('was using database 2, but the job is in database 0');
});

test('finds a global concurrency in another database', async () => {
  const story = await tellStory(`
    const connection = { db: 2 };
    const other = new Queue('mail', { ...options, connection });
    await other.setGlobalConcurrency(1);
    for (const name of ['a', 'x']) await other.add(name, {});
    work(undefined, { connection, concurrency: 5 });`);
  expect(story).toContain('global concurrency was 1');
});

test('keeps one state for a worker that stays idle', async () => {
  const { record } = (await runProgram(['work();'])).result;
  expect(record.workerStates?.map(({ state }) => state)).toEqual(['running', 'asleep']);
});

const jobs = fc.record({
  data: fc.record({
    ms: fc.constantFrom(0, 50, 400, 2000),
    first: fc.constantFrom('succeed', 'succeed', 'fail', 'give up', 'postpone', 'limit'),
  }),
  opts: fc.record(
    {
      delay: fc.constantFrom(300, 2500),
      priority: fc.nat(3),
      attempts: fc.integer({ min: 1, max: 3 }),
      backoff: fc.constant(700),
    },
    { requiredKeys: [] },
  ),
});
const workers = fc.record(
  {
    concurrency: fc.integer({ min: 1, max: 3 }),
    limiter: fc.constant({ max: 2, duration: 1500 }),
  },
  { requiredKeys: ['concurrency'] },
);
const statements = fc.oneof(
  {
    weight: 5,
    arbitrary: jobs.map(({ data, opts }) => `await queue.add('n', ${JSON.stringify(data)}, ${JSON.stringify(opts)});`),
  },
  {
    weight: 2,
    arbitrary: fc.constantFrom(100, 900, 3000).map((ms) => `await sleep(${ms});`),
  },
  workers.map((opts) => `worker = work(handle, ${JSON.stringify(opts)});`),
  fc.array(jobs, { minLength: 1, maxLength: 3 }).map((children) => {
    const [parent, ...rest] = [{ data: {} }, ...children].map((job) => ({
      name: 'n',
      queueName: 'mail',
      ...job,
    }));
    return `await flows.add(${JSON.stringify({ ...parent, children: rest })});`;
  }),
  {
    weight: 2,
    arbitrary: fc.constantFrom(
      'await queue.pause(); await sleep(800); await queue.resume();',
      'await worker.pause(); await sleep(800); await worker.resume();',
      'await worker.close(); await sleep(800); worker = work(handle);',
      'await queue.setGlobalConcurrency(1);',
      'await queue.setGlobalRateLimit(3, 2000);',
      'worker.concurrency = 1;',
    ),
  },
);

function writeProgram(worker: object, body: readonly string[]): string {
  return `
    async function handle(job, token) {
      const { ms = 0, first } = job.data;
      await sleep(ms);
      if (first === 'fail' && job.attemptsStarted < 3) await fail();
      if (job.attemptsStarted > 1) return;
      if (first === 'give up') throw new UnrecoverableError('no');
      if (first === 'postpone') { await job.moveToDelayed(Date.now() + 600, token); throw new DelayedError(); }
      if (first === 'limit') { await queue.rateLimit(900); throw Worker.RateLimitError(); }
    }
    const flows = new FlowProducer(options);
    let worker = work(handle, ${JSON.stringify(worker)});
    ${body.join('\n')}
    await sleep(40_000);
    await worker.close();
    console.log(JSON.stringify(Object.fromEntries((await queue.getJobs()).map((job) => [job.id, job.attemptsMade]))));
    process.exit();`;
}

function countAttempts({ spans }: JobRecord): number {
  return spans.filter(({ attempt }) => attempt !== undefined).length;
}

test('accounts for every wait and attempt of generated programs', { timeout: 60_000 }, async () => {
  const totals = new Map<string, number>();
  const property = fc.property(
    workers,
    fc.array(statements, { minLength: 10, maxLength: 18 }),
    async (worker, body) => {
      const run = await runProgram([writeProgram(worker, body)]);
      const { record, lines } = run.result;
      expect(Object.fromEntries(record.jobs.map((job) => [job.id, countAttempts(job)]))).toEqual(
        JSON.parse(lines.at(-1)!.text),
      );
      for (const job of record.jobs) {
        for (const span of job.spans.filter(({ state }) => state === 'delayed' || state.startsWith('waiting'))) {
          const { from, to } = intervalOf(run, span);
          const parts = accountForWait(run, job, span);
          expect([...parts.map((part) => part.from), to]).toEqual([from, ...parts.map((part) => part.to)]);
          for (const part of parts) totals.set(part.cause, (totals.get(part.cause) ?? 0) + part.to - part.from);
        }
      }
    },
  );
  await fc.assert(property, { numRuns: 15, endOnFailure: true });

  // Parents that wait for ever are left out, because they would hide any amount of unknown time.
  totals.delete('failed-child');
  const total = [...totals.values()].reduce((sum, ms) => sum + ms);
  expect((totals.get('unknown') ?? 0) / total).toBeLessThan(0.01);
  expect((totals.get('round-trip') ?? 0) / total).toBeLessThan(0.01);
  expect(totals.size).toBeGreaterThanOrEqual(10);
});

test('explains a job that waited behind 50,000 others', async () => {
  const { spec, result } = await runProgram(['work(); await sleep(99);']);
  const [queue, process] = ['{app}:v2:mail', '0.js'];
  const many = Array.from({ length: 50_001 }, (_, i): JobRecord => {
    const from = 100 + 2 * i;
    const spans = [
      { state: 'waiting', from: 100, to: from, order: i, process },
      { state: 'active', from, to: from + 2, order: 60_000 + i, process },
    ] as const;
    return { queue, id: String(i), name: 'n', data: '', spans, writes: [] };
  });
  const last = many.at(-1)!;
  const { parts } = describeWait(
    { spec, result: { ...result, record: { ...result.record, jobs: many } } },
    last,
    last.spans[0]!,
  );
  expect(parts).toMatchObject([{ ms: 100_000, text: expect.stringContaining('behind 50,000 jobs') }]);
});
