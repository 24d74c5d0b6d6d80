import { describe, expect, test } from 'vitest';
import { DAY, HOUR, MINUTE } from '#lib/time.ts';
import { DEFAULT_SETTINGS, type RunSpec } from '#engine/runtime/run-spec.ts';
import { run } from '#engine/runtime/run.ts';
import { completeProgram } from '../complete/index.ts';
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

test.each([
  "queue.add('a', {}, { repeat: { cron: '* * * * *' } })",
  "import { Repeat } from 'bullmq'; new Repeat('mail')",
  'queue.getRepeatableJobs()',
  "queue.removeRepeatable('a', { every: 200 })",
  "queue.removeRepeatableByKey('a')",
])('warns about stored schedules and links to their migration for %s', async (source) => {
  const [{ text, lesson }] = await notesOn(source);
  expect(lesson?.path).toBe('/field-notes/stop-after-an-upgrade/');
  expect(text).toContain('migrate them first, or they can run twice or stop');
});

test.each(['queue.process(() => {})', "new Queue('a', { redis: {} })", "new Queue('a', { createClient() {} })"])(
  'warns against reusing a Bull queue and links to its migration for %s',
  async (source) => {
    const [{ text, lesson }] = await notesOn(source);
    expect(lesson?.path).toBe('/field-notes/older-versions/#migrate-from-bull-to-bullmq');
    expect(text).toContain('a new queue name or prefix');
    expect(text).toContain('Recreate the schedules there, then remove the old ones with Bull');
  },
);

test('links to no migration for a method that was only renamed', async () => {
  expect(await notesOn('queue.isReady()')).toMatchObject([{ text: saying('waitUntilReady'), lesson: undefined }]);
});

test.each(['QueuePro', 'WorkerPro'])('says that the lab does not have BullMQ Pro’s %s', async (name) => {
  expect(await notesOn(`\nnew ${name}('invoices', { connection });`, {}, '')).toMatchObject([
    { level: 'warning', text: saying('does not have BullMQ Pro'), place: { line: 2 } },
  ]);
});

test('refuses an import of BullMQ Pro with the same advice', async () => {
  const source = `import { QueuePro } from '@taskforcesh/bullmq-pro'; new QueuePro('invoices');`;
  const { errors } = await run({ ...DEFAULT_SETTINGS, files: [{ name: 'a.js', source }] });
  expect(errors).toMatchObject([{ message: saying('does not have BullMQ Pro') }]);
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

  test.each([
    ['Date.now() + 5000', 'warning'],
    ['Math.floor(Date.now() / 1000) + 5', 'info'],
    ['Math.floor(Date.now() / 1000) + 1', 'info'],
  ])('says that a delay of %s looks like a timestamp', async (delay, level) => {
    const notes = await notesOn(`${WORKER}\nawait queue.add('remind', {}, { delay: ${delay} });`);
    expect(notes).toMatchObject([{ level, text: saying('`remind` looks like a timestamp'), place: { line: 3 } }]);
  });

  test('still offers a longer run for the other delayed jobs', async () => {
    const notes = await notesOn(WORKER + delayed('Date.now()') + delayed(HOUR));
    expect(notes).toMatchObject([{ text: saying('timestamp') }, { reruns: [{ label: 'Run until it is due' }] }]);
  });

  test('offers no longer run if the program has exited', async () => {
    expect(await notesOn(`${WORKER} ${delayed(HOUR)} await sleep(100); process.exit();`)).toMatchObject([
      { text: saying('The program ended before'), status: undefined, reruns: [] },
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
  expect(JSON.stringify(notes)).not.toContain('a bug in the handler');
});

test('does not take a client for the ioredis class', async () => {
  const source = `const redis = new (require('ioredis'))();\nredis.zAdd('a', 1, 'b');`;
  expect(await notesOn(source, {}, '')).toEqual([]);
});

const ofKind = async (kind: Note['kind'], ...args: Parameters<typeof notesOn>): Promise<Note[]> =>
  (await notesOn(...args)).filter((note) => note.kind === kind);

describe('code that adds jobs but does not run', () => {
  const ADD = `queue.add('a', {})`;

  test.each([
    [`import express from 'express';\nexpress().post('/signup', async () => ${ADD});`, 'in a route'],
    [`\nrouter.post('/signup', wrap(async () => ${ADD}));`, 'in a route'],
    [`describe('mail', () => {\nit('sends', async () => { await ${ADD}; }); });`, 'in a test'],
    [`import { test } from 'vitest';\ntest.each([1])('sends', () => ${ADD});`, 'in a test'],
    [`function convert(connection) {\nreturn new Queue('b', { connection }).addBulk([]); }`, 'in `convert`'],
    [`class Mail { constructor(jobs) { this.jobs = jobs; }\nsend(to) { this.jobs?.add('a', { to }); } }`, 'in `send`'],
    [`class Mail {\nsend() { ${ADD}; } } new Mail();`, 'in `send`'],
    [`const start = (flow) =>\nflow.add({ name: 'a', queueName: 'mail' });`, 'in `start`'],
    [`${WORKER} await ${ADD};\nprocess.on('SIGHUP', () => ${ADD});`, 'passed to `process.on()`'],
    [
      `const w = new Worker('mail', async () => {}, { connection, autorun: false }); await w.run();\nawait ${ADD};`,
      'Line 2 was still at `await w.run()`',
    ],
    [
      `async function main() { const w = new Worker('mail', async () => {}, { connection, autorun: false }); await w.run();\nawait ${ADD}; } main();`,
      'until the worker closes',
    ],
  ])('names the line in %s', async (source, reason) => {
    const notes = await notesOn(source);
    expect(notes.filter(({ kind }) => kind === 'not-run')).toMatchObject([
      { text: saying(reason), place: { line: 3 } },
    ]);
    expect(JSON.stringify(notes)).not.toContain('To add one');
  });

  test.each([
    ['a function that is called', `const send = () => queue\n.add(...['a', {}]); await send();`],
    ['a test helper that runs its callback', `const test = (name, fn) => fn(); await test('a', () => ${ADD});`],
    ['a listener for failures', `new Worker('mail', async () => {}, { connection }).on('failed', () => ${ADD});`],
    ['sets and dates', `function later(date, seen) { seen.add(date); return date.add(1, 'day'); }`],
    ['code after a crash', `throw new Error('no');\nawait ${ADD};`],
  ])('says nothing about %s', async (_, source) => {
    expect(await ofKind('not-run', source)).toEqual([]);
  });

  test('explains a field that was copied out of its class', async () => {
    const source = `await queue.add('a', {}, {\ndelay: this.config.graceMs });`;
    expect(await notesOn(source)).toMatchObject([{ text: saying('`this.config` has no value'), place: { line: 3 } }]);
    expect(await notesOn(`class A { f() { this.b.c(); } } new A().f();`)).toEqual([]);
  });
});

describe('advice that the code already follows', () => {
  test('does not ask for a call to add() that ran', async () => {
    const [note] = await notesOn(`${WORKER}\nawait queue.add('a', {}, { jobId: '1' }).catch(() => {});`);
    expect(note).toMatchObject({ kind: 'no-jobs', text: saying('line 3 of a.js ran, but Redis stored no job') });
  });

  test.each([
    [`new Worker('mail', async () => {}, { connection, autorun: false });`, 'not been started'],
    [`await new Worker('mail', async () => {}, { connection, autorun: false }).close();`, 'closed'],
  ])('does not ask for a worker after %s', async (worker, reason) => {
    expect(await notesOn(`${worker} await queue.add('a', {});`)).toMatchObject([{ text: saying(reason) }]);
  });
});

describe('keyPrefix', () => {
  const PREFIXED = `{ connection: { keyPrefix: 'shop:' } }`;

  test.each([
    `new Worker('mail', async () => {}, ${PREFIXED}).on('error', () => {}); await new Queue('mail', { connection: { ['key' + 'Prefix']: 'shop:' } }).add('a', {});`,
    `${WORKER} await new Queue('mail', ${PREFIXED}).add('a', {});`,
    `new Worker('mail', async () => {}, ${PREFIXED}); await queue.add('a', {});`,
  ])('is the only note on %s', async (source) => {
    expect(await notesOn(source, { duration: 2000 })).toMatchObject([
      { level: 'warning', text: saying('`keyPrefix`'), place: { line: 2 } },
    ]);
  });

  test('is fine on a client that BullMQ does not use', async () => {
    const cache = `import Redis from 'ioredis'; await new Redis({ keyPrefix: 'cache:' }).set('a', 1);`;
    expect(await notesOn(`${cache} ${WORKER} await queue.add('a', {});`)).toEqual([]);
  });
});

test.each([
  [`queue.add('a', {}, { delay: Number(process.env.FOLLOW_UP_MS) })`, 'delay'],
  [`queue.addBulk([{ name: 'a', opts: { priority: +'high' } }])`, 'priority'],
  [`queue.upsertJobScheduler('a', { every: undefined * 2 })`, 'every'],
  [`new Queue('mail', { connection, defaultJobOptions: { attempts: NaN } }).add('a', {})`, 'attempts'],
  [`queue.add('a', { total: NaN }, {})`, undefined],
])('names the option that is NaN in %s', async (call, name) => {
  const expected = name ? [{ text: saying(`\`${name}\` option is \`NaN\``), place: { line: 3 } }] : [];
  expect(await ofKind('option', `\nawait ${call};`)).toMatchObject(expected);
});

test.each([
  [`{ port: 7501 }`, '', true],
  [`{ host: 'redis.invalid' }`, '', true],
  [`{ host: '10.0.0.9' }`, `.on('error', console.log)`, true],
  [`{}`, '// Redis is not running.', true],
  [`{ host: 'localhost', port: 6379 }`, `.on('error', console.log)`, false],
  [`{ host: 'redis' }`, '', false],
])('says that every address works, given %s %s: %s', async (connection, rest, isShown) => {
  const source = `import { Worker } from 'bullmq'; new Worker('a', async () => {}, { connection: ${connection} })${rest}`;
  const expected = isShown ? [{ text: saying('Every address') }] : [];
  expect(await ofKind('limit', source, { duration: 1000 }, '')).toMatchObject(expected);
});

const twoJobs = (first: string, second: string, worker = WORKER): string =>
  `${worker} await queue.add('annual', {}, ${first}); await sleep(3000); await queue.add('ping', {}, ${second});`;

describe('a job that another job removes', () => {
  test.each([
    [
      twoJobs('{ removeOnComplete: { age: 86400 } }', '{ removeOnComplete: { age: 1 } }'),
      '`removeOnComplete: { age: 1 }`',
    ],
    [
      twoJobs(
        '{}',
        '{ removeOnFail: 1 }',
        `new Worker('mail', () => Promise.reject(new Error('no')), { connection });`,
      ),
      '`removeOnFail: 1`',
    ],
  ])('names the limit in %s', async (source, limit) => {
    const [note] = await ofKind('removed', source);
    expect(note?.text).toContain('`annual` was removed at 3 s, when `ping`');
    expect(note?.text).toContain(limit);
  });

  test.each([
    twoJobs('{ removeOnComplete: 1 }', '{ removeOnComplete: 1 }'),
    twoJobs('{ removeOnComplete: true }', '{ removeOnComplete: { age: 1 } }'),
    `${twoJobs('{}', '{ removeOnComplete: 5 }')} await queue.clean(0, 10);`,
  ])('says nothing about %s', async (source) => {
    expect(await notesOn(source)).toEqual([]);
  });
});

test('says how to make a job fail in a worker that completion added', async () => {
  const fragment = `await flows.add({ name: 'ship', queueName: 'orders', children: [
    { name: 'pack', queueName: 'steps' }, { name: 'charge', queueName: 'steps', opts: { failParentOnFailure: true } }] });`;
  const { source } = completeProgram([{ name: 'a.js', source: fragment }])!.files[0]!;
  const [note] = await notesOn(source, {}, '');
  const advice = /`(if .*;)`/.exec(note!.text)![1]!;
  expect(advice).toContain("'charge'");
  const edited = source.split('\n').toSpliced(note!.place!.line, 0, advice).join('\n');
  expect(await notesOn(edited, {}, '')).toMatchObject([{ quote: 'failed' }, { quote: saying('child') }].toReversed());
});

const completed = (source: string): string => completeProgram([{ name: 'a.js', source }])!.files[0]!.source;

describe('a queue that completion replaced with a stand-in', () => {
  const ADD = `add('welcome', { userId: 7 }, { delay: 5000 })`;

  test.each([
    [`await queues.mail.${ADD};`, 'queues.mail.add()'],
    [`const queue = getQueue('mail');\nawait queue.${ADD};`, 'getQueue().add()'],
    [`const job = await app.mail.${ADD}; console.log(job.id);`, 'app.mail.add()'],
    [`queues.mail.${ADD}.then((job) => console.log(job.id));`, 'queues.mail.add()'],
    [`await queues['mail'].add('welcome');`, 'queues.mail.add()'],
    [`await queues[name].${ADD};`, 'queues[name].add()'],
    [`const queue = queues[name];\nawait queue.${ADD};`, 'queue.add()'],
    [`await queues.mail.addBulk([{ name: 'a' }]);`, 'queues.mail.addBulk()'],
    [`await getQueue().upsertJobScheduler('a', { every: 1000 });`, 'getQueue().upsertJobScheduler()'],
    [`${WORKER} await queues.mail.${ADD};`, 'queues.mail.add()'],
  ])('is named in %s', async (fragment, call) => {
    expect(await notesOn(completed(fragment), {}, '')).toMatchObject([
      { level: 'info', kind: 'no-jobs', text: saying(`\`${call}\`, so it used a stand-in`) },
    ]);
  });

  test('is not mentioned once the reader has followed the advice', async () => {
    const source = completed(`await queues.mail.${ADD};`);
    const [note] = await notesOn(source, {}, '');
    const queue = /`(new Queue.*?)`/.exec(note!.text)![1]!;
    const edited = completed(source.replace('await queues.mail', `await ${queue}`));
    expect(edited).toContain('new Worker(');
    expect(await notesOn(edited, {}, '')).toEqual([]);
  });

  test('is not confused with a set, or with the program’s own output', async () => {
    expect(await notesOn(completed(`await cache.seen.add('a'); await db.users.add(id, {});`), {}, '')).toEqual([]);
    expect(await notesOn(`console.log('called queue.add()');`, {}, '')).toEqual([]);
  });
});

describe('a method without its class', () => {
  const BODY = `{\n  await this.reminderQueue.add('remind', { userId }, { delay: 60000 });\n}`;

  test.each([
    [`async remind(userId: string) ${BODY}`, 1],
    [`async remind(userId) ${BODY} // Sends it.`, 1],
    [`/** Sends it. */\nprivate async remind(\n  userId: string,\n): Promise<void> ${BODY}`, 2],
    [`import { Queue } from 'bullmq'\nasync remind(userId) ${BODY}\nstop() {}`, 2],
    [`private readonly queue: Queue;\nremind() { super.remind(); return this.#queue.add('a', {}); }`, 2],
  ])('is explained in %s', async (source, line) => {
    const text =
      '`remind` is written as a class method, so it cannot run without its class. Paste only its body, and remove each `this.`.';
    for (const name of ['a.js', 'a.ts']) {
      expect(await notesOn('', { files: [{ name, source }] })).toMatchObject([
        { text, place: { process: name, line } },
      ]);
    }
  });

  test.each([
    'async function (job) { await job.remove(); }',
    'catch (error) { console.log(error); }',
    'async remind() { const = 1; }',
    'private count = 1;',
    'class Mail { send() { JSON.parse("{"); } } new Mail().send();',
  ])('is not blamed for %s', async (source) => {
    expect(await notesOn(source, {}, '')).toEqual([]);
  });
});

const withDefaults = (options: string): string =>
  `const mail = new Queue('mail', { connection, defaultJobOptions: { ${options} } });`;

describe('backoff without attempts', () => {
  const BACKOFF = `backoff: { type: 'exponential', delay: 2000 }`;

  test.each([
    `for (const name of ['webhook', 'b']) await queue.add(name, {}, { ${BACKOFF} });`,
    `await queue.add('a', {}, { attempts: 2, backoff: 5 }); await queue.add('webhook', {}, { backoff: 5 });`,
    `${withDefaults(BACKOFF)} await mail.add('webhook', {});`,
    `await queue.upsertJobScheduler('webhook', { every: 25_000 }, { opts: { ${BACKOFF} } });`,
  ])('gets one note in %s', async (source) => {
    expect(await notesOn(`${WORKER}\n${source}`)).toMatchObject([
      { text: saying('`webhook` has `backoff`, which does nothing without `attempts`'), place: { line: 3 } },
    ]);
  });

  test('gets a note in a completed fragment', async () => {
    const source = completed(`await queue.add('webhook', { orderId: 7 }, {\n  ${BACKOFF},\n});`);
    expect(await notesOn(source, {}, '')).toMatchObject([{ level: 'info', kind: 'backoff' }]);
  });

  test.each([
    `await queue.add('a', {}, { attempts: 3, ${BACKOFF} });`,
    `await queue.add('a', { backoff: 1 }, { backoff: undefined });`,
    `${withDefaults('attempts: 3')} await mail.add('a', {}, { ${BACKOFF} });`,
    `${withDefaults('attempts: 3')} await mail.addBulk([{ name: 'a', opts: { ${BACKOFF} } }]);`,
    `${withDefaults('attempts: 3')} await mail.upsertJobScheduler('a', { every: 25_000 }, { opts: { ${BACKOFF} } });`,
    `${withDefaults(`attempts: 3, ${BACKOFF}`)} await mail.add('a', {}, { attempts: 1 });`,
    `${withDefaults(BACKOFF)} await mail.add('a', {}); await mail.add('b', {}, { attempts: 3 });`,
  ])('is not reported in %s', async (source) => {
    expect(await notesOn(`${WORKER} ${source}`)).toEqual([]);
  });
});

/** A program with three jobs, whose handler's body is on line 6. */
const handling = (body: string, concurrency = 1): string => `
  const resize = () => new Promise((done) => setTimeout(done, 2000));
  async function send() { await queue.count(); await sleep(500); } function start() { send(); }
  const worker = new Worker('mail', async (job) => {
    ${body}
  }, { connection, concurrency: ${concurrency} });
  for (const name of 'abc') await queue.add(name, {});`;

describe.each([1, 3])('unawaited work at a concurrency of %i', (concurrency) => {
  test.each([
    [`resize().then(() => console.log('end'));`, 6],
    [`resize().then(() => { throw new Error('no'); }).catch(console.log);`, 6],
    ['await sleep(100); send();', 6],
    ['resize?.(); await job.updateProgress(100);', 6],
    ['[1, 2].forEach(async () => { await resize(); });', 6],
    ['new Promise((done) => setTimeout(done, 100));', 6],
    ['start();', 4],
  ])('warns about %s', async (body, line) => {
    expect(await ofKind('unawaited', handling(body, concurrency))).toMatchObject([
      { level: 'warning', text: saying('`await`'), place: { process: 'a.js', line } },
    ]);
  });

  test.each([
    'await resize();',
    'return send();',
    'void send();',
    'resize(); await sleep(3000);',
    'job.updateProgress(1); job.log("done");',
    'const all = []; all.push(send(), resize()); await Promise.race(all);',
    'const work = resize(); work.catch(() => {}); await work;',
    'await new Promise((done) => { send().then(done); });',
    'resize(); throw new Error("no");',
    '(async () => { await Promise.resolve(); })();',
    '(async () => { await worker.close(); })();',
  ])('says nothing about %s', async (body) => {
    expect(await ofKind('unawaited', handling(body, concurrency))).toEqual([]);
  });

  test('does not blame a handler for work that other code started', async () => {
    const source = `${handling('await sleep(100);', concurrency)}
      worker.on('completed', () => { resize(); }); setTimeout(() => { resize(); }, 50);`;
    expect(await ofKind('unawaited', source)).toEqual([]);
  });

  test('only informs about a watchdog beside awaited work', async () => {
    const source = handling('sleep(9000).then(() => {}); await resize();', concurrency);
    expect(await ofKind('unawaited', source)).toMatchObject([{ level: 'info' }]);
  });
});

describe('a scheduler’s surviving job', () => {
  const WEEKLY = `await queue.upsertJobScheduler('weekly', { pattern: '0 6 * * 1' });`;
  const DUE = `await queue.upsertJobScheduler('weekly', { every: ${7 * DAY} });`;

  test.each([
    [`${WEEKLY} await queue.drain(true);`, '`drain()`'],
    [`${WEEKLY} await queue.clean(0, 0, 'delayed');`, '`clean()`'],
    [`${DUE} await queue.drain();`, '`drain()`'],
    [`${DUE} await queue.clean(0, 0, 'wait');`, '`clean()`'],
  ])('is explained after %s', async (source, method) => {
    const notes = await ofKind('kept', source);
    expect(notes).toMatchObject([
      { level: 'info', text: saying(`${method} left the next job of the scheduler \`weekly\``) },
    ]);
    expect(notes[0]?.text).toContain('`removeJobScheduler()`');
  });

  test.each([
    `await queue.drain(true); ${WEEKLY}`,
    `${WEEKLY} await queue.drain();`,
    `${WEEKLY} await queue.clean(0, 0, 'completed');`,
    `${WEEKLY} await new Queue('other', { connection }).drain(true);`,
    `${WEEKLY} await new Queue('mail', { connection: { db: 1 } }).drain(true);`,
    `${WEEKLY} await queue.drain(true); await queue.removeJobScheduler('weekly');`,
  ])('is not mentioned after %s', async (source) => {
    expect(await ofKind('kept', source)).toEqual([]);
  });
});

describe('an error that the inspector knows', () => {
  const UNKNOWN_BACKOFF = `const worker = new Worker('mail', async () => { throw new Error('refused'); }, { connection });
    await queue.add('a', {}, { attempts: 3, backoff: { type: 'custom' } });`;

  test('comes before the stalls that it causes, and no note sends the reader to them', async () => {
    const notes = await notesOn(UNKNOWN_BACKOFF, { duration: 10 * MINUTE });
    expect(notes).toMatchObject([{ level: 'warning', text: saying('settings.backoffStrategy') }, { kind: 'failure' }]);
    for (const { lesson } of notes) expect(lesson.path).toContain('/r4-04/exponential-backoff/');
  });

  test('explains the stalls that a worker’s retention option causes', async () => {
    const source = `new Worker('mail', async () => {}, { connection, removeOnComplete: true, removeOnFail: { count: 9 } });
      await queue.add('a', {});`;
    const notes = await notesOn(source, { duration: 10 * MINUTE });
    expect(notes.find(({ kind }) => kind === 'failure').lesson.path).toBe('/field-notes/keep-jobs/');
  });

  test('is not blamed for a stall that has another cause', async () => {
    const source = `new Worker('mail', () => new Promise(() => {}), { connection, skipLockRenewal: true, concurrency: 5 });
      await queue.add('a', {});
      try { new Worker('other', async () => {}); } catch (error) { console.error(error); }`;
    expect(await notesOn(source, { duration: 10 * MINUTE })).toMatchObject([
      { level: 'warning', text: saying('wasn’t given a connection') },
      { quote: saying('stalled'), lesson: { path: saying('/production/stalled-jobs/') } },
    ]);
  });

  test('is explained if it was uncaught', async () => {
    expect(await notesOn(`new Worker('mail', async () => {});`)).toMatchObject([
      { level: 'warning', text: saying('wasn’t given a connection') },
    ]);
  });

  test('is only information if the program logs it as ordinary output', async () => {
    const notes = await notesOn(`${UNKNOWN_BACKOFF} worker.on('error', (error) => console.log(error.message));`);
    expect(notes).toMatchObject([{ level: 'info', text: saying('settings.backoffStrategy') }]);
  });

  test('does not blame the Redis address for a disconnection that the reader added', async () => {
    const faults = [{ kind: 'disconnect', process: 'a.js', at: 1000, ms: 5000 }];
    const source = `${WORKER} await queue.add('a', {}); queue.on('error', console.error);`;
    expect(await notesOn(source, { faults })).toEqual([]);
  });
});
