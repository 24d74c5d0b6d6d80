import { describe, expect, test } from 'vitest';
import { DAY, HOUR, MINUTE } from '#lib/time.ts';
import { DEFAULT_SETTINGS, type RunSpec } from '#engine/runtime/run-spec.ts';
import { run } from '#engine/runtime/run.ts';
import { findNotes } from './find-notes.ts';
import type { Note } from './note.ts';

/** One line, so that a test's program starts on line 2. */
const PRELUDE = `import { Queue, Worker } from 'bullmq'; import { setTimeout as sleep } from 'node:timers/promises'; const connection = {}; const queue = new Queue('mail', { connection });\n`;
const WORKER = `new Worker('mail', async () => {}, { connection });`;

async function notesOn(source: string, settings: Partial<RunSpec> = {}, prelude = PRELUDE): Promise<Note[]> {
  const spec = {
    ...DEFAULT_SETTINGS,
    duration: MINUTE,
    files: [{ name: 'a.js', source: prelude + source }],
    ...settings,
  };
  return findNotes(spec, await run(spec));
}

const saying = (text: string): unknown => expect.stringContaining(text);

test.each([
  ['a job that completes', `${WORKER} await queue.add('a', {});`],
  ['a schedule that has run', `${WORKER} await queue.upsertJobScheduler('tick', { every: 25_000 });`],
  ['a job that was cancelled', `${WORKER} await (await queue.add('a', {}, { delay: 1e6 })).remove();`],
  [
    'a chain of delayed jobs',
    `const next = () => queue.add('a', {}, { delay: 25_000 }); new Worker('mail', async () => { await next(); }, { connection }); await next();`,
  ],
  ['a crash before the first job', `${WORKER} throw new Error('no');`],
])('says nothing about %s', async (_, source) => {
  expect(await notesOn(source)).toEqual([]);
});

test('does not expect jobs from an ioredis program', async () => {
  expect(await notesOn(`import Redis from 'ioredis'; await new Redis().set('a', 1);`, {}, '')).toEqual([]);
});

test.each([
  ['{ attemps: 4 }', 'attempts'],
  ['{ repeat: { every: 200, limit: 3 } }', 'upsertJobScheduler'],
])('warns about the options %s', async (options, replacement) => {
  expect(await notesOn(`${WORKER}\nawait queue.add('a', {}, ${options});`)).toMatchObject([
    { level: 'warning', kind: 'option', text: saying(replacement), place: { process: 'a.js', line: 3 } },
  ]);
});

describe('queues', () => {
  test.each([
    [`'mails'`, '{ connection }', '`mails`. The queue name differs'],
    [`'invoices'`, '{ connection }', '`invoices`. The queue name differs'],
    [`'mail'`, `{ connection, prefix: 'app:v2' }`, '`mail` (prefix `app:v2`). The prefix differs'],
    [`'mail'`, '{ connection: { db: 2 } }', '`mail` (database 2). The database differs'],
  ])('warns about a worker on %s with %s', async (name, options, text) => {
    const notes = await notesOn(`new Worker(${name}, async () => {}, ${options});\nawait queue.add('a', {});`);
    expect(notes.filter(({ kind }) => kind !== 'limit')).toMatchObject([
      { level: 'warning', kind: 'wrong-queue', text: saying(text), place: { line: 2 } },
    ]);
  });

  test('does not blame an unrelated idle worker for a dead-letter queue', async () => {
    const source = `${WORKER} new Worker('sms', async () => {}, { connection });
      await queue.add('a', {}); await new Queue('dead', { connection }).add('b', {});`;
    expect(await notesOn(source)).toMatchObject([{ level: 'info', kind: 'no-worker', text: saying('`dead`') }]);
  });

  test('finds a misspelled name among queues that work', async () => {
    const source = `${WORKER} new Worker('invoice', async () => {}, { connection });
      await queue.add('a', {}); await new Queue('invoices', { connection }).add('b', {});`;
    expect(await notesOn(source)).toMatchObject([{ level: 'warning', text: saying('1 job in `invoices` never ran') }]);
  });

  test('says which half of a program is missing', async () => {
    expect(await notesOn(WORKER)).toMatchObject([{ level: 'info', kind: 'no-jobs' }]);
    expect(await notesOn(`await queue.add('a', {});`)).toMatchObject([{ level: 'info', kind: 'no-worker' }]);
  });
});

const failing = (body: string, options = '{}', jobs = 1): Promise<Note[]> =>
  notesOn(`new Worker('mail', async (job) => {\n${body}\n}, { connection });
      for (let i = 0; i < ${jobs}; i++) await queue.add('a', {}, ${options});`);

describe('failures', () => {
  test.each([
    ['shrinkPhoto(job.data);', 'shrinkPhoto is not defined'],
    ['return job.data.user.email;', "reading 'email'"],
    ['await job.progress(50);', 'is not a function'],
  ])('warns about %s', async (body, message) => {
    const notes = (await failing(body)).filter(({ kind }) => kind === 'failure');
    expect(notes).toMatchObject([{ level: 'warning', quote: saying(message), place: { line: 3 } }]);
  });

  test('counts deliberate failures and says how the jobs ended', async () => {
    expect(await failing(`if (job.attemptsMade < 2) throw new Error('down');`, '{ attempts: 3 }', 2)).toMatchObject([
      {
        level: 'info',
        quote: 'down',
        text: saying('4 attempts failed in `mail`. 2 jobs completed on a later attempt.'),
      },
    ]);
  });

  test('does not mistake a message that the program wrote for a bug', async () => {
    expect(await failing(`throw new Error('recipient is not defined');`)).toMatchObject([{ level: 'info' }]);
  });

  test('makes one note of many different messages', async () => {
    expect(await failing(`throw new Error('no user ' + 'x'.repeat(job.id));`, '{}', 40)).toMatchObject([
      { text: saying('40 attempts failed') },
    ]);
  });
});

test.each([
  [`{ jobId: 'profile-7' }`, '2 adds to `mail` were ignored as duplicates of job `profile-7`.'],
  [`{ deduplication: { id: 'd', ttl: 5000 } }`, 'the `deduplication` option'],
])('reports adds that %s ignored', async (options, text) => {
  const source = `${WORKER} for (const n of [1, 2, 3]) { await queue.add('a', { n }, ${options}); await sleep(200); }`;
  expect(await notesOn(source)).toMatchObject([{ level: 'info', kind: 'duplicate', text: saying(text) }]);
});

const delayed = (delay: number): string => `await queue.add('a', {}, { delay: ${delay} });`;

describe('jobs that are not due yet', () => {
  test('gives the local time, and a duration that is long enough', async () => {
    const source = `${WORKER} await queue.upsertJobScheduler('nightly', { pattern: '30 22 * * *' });`;
    const settings = { timeZone: 'Europe/Berlin' };
    const [note] = await notesOn(source, settings);
    expect(note?.text).toMatch(/^`nightly` is due on Tue 30 Jan 2024, 22:30 CET, which is .* after the run ends\.$/);
    expect(note?.status).toBe('The duration ran out before a job was due.');
    expect(await notesOn(source, { ...settings, duration: note!.reruns![0]!.duration })).toEqual([]);
  });

  test('offers the first and the last of several', async () => {
    const [note] = await notesOn(WORKER + [3, 1, 2].map((hours) => delayed(hours * HOUR)).join(''));
    expect(note?.reruns?.map(({ duration }) => Math.floor(duration / HOUR))).toEqual([1, 3]);
  });

  test.each([40 * DAY, 1e17])('offers no run of %d ms', async (delay) => {
    expect(await notesOn(WORKER + delayed(delay))).toMatchObject([{ text: saying('at most 31 days'), reruns: [] }]);
  });

  test('offers no longer run if the program has exited', async () => {
    expect(await notesOn(`${WORKER} ${delayed(HOUR)} await sleep(100); process.exit();`)).toMatchObject([
      { text: saying('The program exited before'), status: undefined, reruns: [] },
    ]);
  });
});

test('warns about a non-zero exit', async () => {
  expect(await notesOn('console.log(1);\nprocess.exit(3);', {}, '')).toMatchObject([
    { level: 'warning', text: saying('a.js exited with code 3'), place: { line: 2 } },
  ]);
});

test('reports a limit of the lab once', async () => {
  const source = `import Redis from 'ioredis'; const redis = new Redis();
    for (const key of ['a', 'b']) await redis.call('MEMORY', 'USAGE', key).catch(() => {});`;
  expect(await notesOn(source, {}, '')).toMatchObject([{ level: 'info', kind: 'limit', text: saying('MEMORY') }]);
});

test.each([
  ['at the top level', `await IORedis.get('a');`],
  ['in a handler', `new Worker('mail', () => IORedis.get('a'), { connection }); await queue.add('a', {});`],
])('explains a command that is called on the ioredis class %s', async (_, source) => {
  const notes = await notesOn(`import IORedis from 'ioredis';\n${source}`);
  expect(notes[0]).toMatchObject({ level: 'warning', text: saying('calls `get` on the class') });
  expect(JSON.stringify(notes)).not.toContain('The handler has a bug');
});
