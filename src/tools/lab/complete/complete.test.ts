import { describe, expect, test, vi } from 'vitest';
import { EXAMPLE_NAMES, readExample } from '#course/lesson/code/example-files.ts';
import { DEFAULT_SETTINGS, type ProgramFile } from '#engine/runtime/run-spec.ts';
import { run } from '#engine/runtime/run.ts';
import { SCENARIOS } from '../share/scenarios.ts';
import { completeProgram, explainError, MAX_LENGTH } from './index.ts';

const SETUP = `import { Queue, Worker } from 'bullmq';
const connection = { host: '127.0.0.1', port: 6379 };
`;

const toFiles = (program: string | Record<string, string>): ProgramFile[] =>
  Object.entries(typeof program === 'string' ? { 'app.js': program } : program).map(([name, source]) => ({
    name,
    source,
  }));

/** Completes a program, checks that nothing is left to add, and runs it. */
async function completeAndRun(program: string | Record<string, string>) {
  const { files, additions } = completeProgram(toFiles(program))!;
  expect(completeProgram(files)).toBeUndefined();
  const { errors, lines, record } = await run({ ...DEFAULT_SETTINGS, duration: 70_000, files });
  expect(errors).toEqual([]);
  const done = record.jobs.filter(({ spans }) => spans.some(({ outcome }) => outcome === 'completed'));
  return {
    files,
    additions,
    source: files[0]!.source,
    printed: lines.map(({ text }) => text),
    completed: done.map(({ queue, name }) => `${queue} ${name}`),
  };
}

describe('the four common gaps', () => {
  test('a fragment gets imports, a connection, a queue and a worker', async () => {
    const fragment = `await queue.add('reminder', {}, { delay: 60_000 });
console.log('> delayed', await queue.getDelayedCount());
await queue.close();`;
    const { additions, printed, source } = await completeAndRun(fragment);
    expect(additions).toEqual([
      'a queue',
      'a worker for `my-queue`',
      'a connection',
      'imports of `Queue` and `Worker`',
    ]);
    expect(printed).toEqual(['> delayed 1', 'processing reminder {}']);
    expect(source).toContain(fragment);
  });

  test('a worker gets a connection', async () => {
    const { additions, printed } = await completeAndRun(`import { Queue, Worker } from 'bullmq';
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
const queue = new Queue('labels');
const worker = new Worker('labels', async (job) => console.log('> printed', job.name));
await queue.add('parcel', {});
await sleep(500);
await worker.close();
await queue.close();`);
    expect(additions).toEqual(['a connection']);
    expect(printed).toEqual(['> printed parcel']);
  });

  test('an undefined function gets a stand-in', async () => {
    const { additions, printed } = await completeAndRun(`${SETUP}
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
const queue = new Queue('photos', { connection });
const worker = new Worker('photos', (job) => shrinkPhoto(job.data), { connection });
await queue.add('cover', { width: 200 });
await sleep(500);
console.log('> failed', await queue.getFailedCount());
await worker.close();
await queue.close();`);
    expect(additions).toEqual(['a stand-in for `shrinkPhoto`']);
    expect(printed).toEqual(['called shrinkPhoto()', '> failed 0']);
  });

  test('a worker gets a producer', async () => {
    const { additions, printed } = await completeAndRun(`import { Worker } from 'bullmq';
const connection = { host: '127.0.0.1', port: 6379 };
new Worker('receipts', async (job) => console.log('> sent', job.name), { connection });`);
    expect(additions).toEqual(['a producer for `receipts`', 'an import of `Queue`']);
    expect(printed).toEqual(['> sent example']);
  });
});

test.each<[string, string | Record<string, string>, string[]]>([
  [
    'job names and data that a handler reads',
    `new Worker('mail', async ({ name, data }) => {
      switch (name) {
        case 'welcome': return greet(data.user);
        case 'digest': for (const { title } of data.posts) console.log(title.toUpperCase()); return;
        default: throw new Error('unknown');
      }
    }, { concurrency: 2 });
    function greet({ profile }) { return profile.email.split('@'); }`,
    ['bull:mail welcome', 'bull:mail digest'],
  ],
  ['a queue under another name', `await outbox.add('a', {});\nnew Worker('mail', async () => {});`, ['bull:mail a']],
  ['two queues', `await smsQueue.add('a', {});\nawait pushQueue.add('b', {});`, ['bull:sms a', 'bull:push b']],
  ['a prefix', `await new Queue('a', { prefix: 'shop' }).add('x', {});`, ['shop:a x']],
  ["a worker's prefix", `const prefix = 'shop';\nnew Worker('a', async () => {}, { prefix });`, ['shop:a example']],
  ['a scheduler', `await queue.upsertJobScheduler('tick', { every: 1000, limit: 1 });`, ['bull:my-queue tick']],
  [
    'a flow',
    `await flow.add({ name: 'book', queueName: 'books', children: [{ name: 'page', queueName: 'pages' }] });`,
    ['bull:books book', 'bull:pages page'],
  ],
  ['a job to promote', 'await job.promote();', ['bull:my-queue example']],
  ['a job to retry', 'await job.retry();', ['bull:my-queue example']],
  ['a listener', `worker.on('completed', (job) => console.log(job.id));`, ['bull:my-queue example']],
  ['queue events', `new QueueEvents('a').on('completed', ({ jobId }) => console.log(jobId));`, ['bull:a example']],
  [
    'a wait for the result',
    `const job = await queue.add('sum', {});\nconsole.log(await job.waitUntilFinished(queueEvents));`,
    ['bull:my-queue sum'],
  ],
  ['a worker that is closed', `const w = new Worker('a', async () => {});\nawait w.close();`, ['bull:a example']],
  [
    'chains of methods',
    `new Worker('a', async (job) => {
      const [user] = await db.select().from('users').where({ id: job.data.id });
      const { rows } = await new Report(user.name).build();
      await sharp(job.data.path).resize(rows.length).toFile(outputPath);
      logger.info(rows.map((row) => row.total.toFixed(2)));
    }, workerOptions);`,
    ['bull:a example'],
  ],
  [
    'a handler that feeds another queue',
    `new Worker('orders', async (job) => { await queue.add('ship', job.data); });`,
    ['bull:orders example', 'bull:next-step ship'],
  ],
  [
    'TypeScript',
    `import { Worker, type Job } from 'bullmq';
    enum Kind { Resize = 'resize' }
    interface Data { size?: number }
    const worker: Worker = new Worker<Data, void>('images', async (job: Job<Data>): Promise<void> => {
      if (job.name === Kind.Resize) await resize(job.data.size! as number);
    });`,
    ['bull:images resize'],
  ],
  [
    'imports that nothing provides',
    `import { Worker } from 'bullmq';
    import mailer from 'nodemailer';
    import { config, QUEUE } from './config.js';
    new Worker(QUEUE, (job) => mailer.createTransport().sendMail(job.data), { connection: config.redis });`,
    ['bull:queue example'],
  ],
  [
    'a client that limits its retries',
    `const redis = new Redis({ port: 6379 });\nawait new Queue('a', { connection: redis }).add('x', {});\nawait redis.quit();`,
    ['bull:a x'],
  ],
  [
    'a function that nothing calls',
    `export async function invite(user) { await queue.add('invite', { to: user.email }); }`,
    ['bull:my-queue invite'],
  ],
  [
    'a function that is called from above',
    `main();\nasync function main() { await queue.add('x', {}); }`,
    ['bull:my-queue x'],
  ],
  [
    'a class that nothing uses',
    `export class Mailer {
      constructor() { this.queue = new Queue('mail', { connection: getRedis() }); }
      async send(to) { await this.queue.add('send', { to }); }
    }`,
    ['bull:mail send'],
  ],
  [
    'a function that creates the queue',
    `const createQueue = (name) => new Queue(name);\nawait createQueue('mail').add('x', {});`,
    ['bull:mail x'],
  ],
  [
    'a connection from an undefined function',
    `const connection = connect();\nawait new Queue('a', { connection }).add('x', {});\nawait connection.quit();`,
    ['bull:a x'],
  ],
  [
    'a method that takes the name of the queue',
    `class Jobs { static async put(topic) { await new Queue(topic).add('x', {}); } }\nawait Jobs.put('mail');`,
    ['bull:mail x'],
  ],
  ['a producer that exits', `await queue.add('x', {});\nprocess.exit(0);`, ['bull:my-queue x']],
  [
    'a QueueScheduler',
    `import { Queue, QueueScheduler } from 'bullmq';\nnew QueueScheduler('a');\nawait new Queue('a').add('x', {}, { delay: 50 });`,
    ['bull:a x'],
  ],
  [
    'a name that is declared only in another scope',
    `function other(queue) { return queue; }\nawait queue.add('x', {});\nawait sleep(10);`,
    ['bull:my-queue x'],
  ],
  [
    'a queue named in another tab',
    { 'a.js': `await queue.add('x', {});`, 'b.js': `new Worker('mail', async () => {});` },
    ['bull:mail x'],
  ],
])('runs a job and prints something, given %s', async (_, program, expected) => {
  const { completed, printed } = await completeAndRun(program);
  expect(completed).toEqual(expected);
  expect(printed).not.toEqual([]);
});

test('follows the style of the file', async () => {
  const { source, completed } = await completeAndRun(`const { Worker } = require("bullmq")
new Worker("a", async () => { await sleep(5) }, {
  concurrency: 2,
})`);
  expect(completed).toEqual(['bull:a example']);
  expect(source).toContain('const { Worker, Queue } = require("bullmq")\n');
  expect(source).toContain('{\n  connection,\n  concurrency: 2,\n}');
  expect(source).not.toMatch(/import|^await|'|;$/m);
});

test('gives a plain ioredis program a client and no queue', async () => {
  const { source, printed } = await completeAndRun(
    `await redis.zadd('s', 1, 'a');\nconsole.log(await redis.zcard('s'));`,
  );
  expect(printed).toEqual(['1']);
  expect(source).not.toContain('bullmq');
});

test('prints an unused result, and joins additions of one kind', async () => {
  const { printed, additions } = await completeAndRun(`await aQueue.add('x', {});
await bQueue.add('y', {});
const waiting = await aQueue.getWaitingCount();`);
  expect(printed[0]).toBe('{ waiting: 1 }');
  expect(additions).toContain('workers for `a` and `b`');
});

test('follows imports between tabs', () => {
  const tabs = {
    'queue.js': `${SETUP}export const NAME = 'mail';\nexport const mail = new Queue(NAME, { connection });`,
    'api.js': `import { mail } from './queue.js';\nawait mail.add('x', {});`,
  };
  expect(completeProgram(toFiles(tabs))?.additions).toContain('a worker for `mail`');
  const worker = `${SETUP}import { NAME } from './queue.js';\nnew Worker(NAME, async () => {}, { connection });`;
  expect(completeProgram(toFiles({ ...tabs, 'worker.js': worker }))).toBeUndefined();
});

test.each([
  ['nothing', ''],
  ['a syntax error', 'await queue.add(('],
  ['a word that is being typed', 'queu'],
  ['too much text', `await queue.add('x', {});${' '.repeat(MAX_LENGTH)}`],
  ['deep nesting', `${'['.repeat(10_000)}${']'.repeat(10_000)}`],
  ['definitions that refer to each other', 'var a = b.c, b = { ...a, ...b };'],
  ['a route', `app.post('/orders', async (req) => { await orderQueue.add('x', req.body); });`],
  ['a test', `it('sends', async () => { await queue.add('x', {}); expect(1).toBe(1); });`],
  [
    'a function that takes a connection',
    `${SETUP}const send = (connection) => new Queue('a', { connection }).add('x', {});`,
  ],
  [
    'a queue that is injected',
    `class Mail { constructor(deps) { this.deps = deps; } send() { this.deps.mail.add('x', {}); } }`,
  ],
  ['another library', `const Queue = require('bull');\nnew Queue('a').process(work);`],
  [
    'a worker on another queue',
    `${SETUP}new Worker('invoice', async () => {}, { connection });\nawait new Queue('invoices').add('x', {});`,
  ],
  [
    'a worker with another prefix',
    `${SETUP}new Worker('a', async () => {}, { connection, prefix: 'b' });\nawait new Queue('a').add('x', {});`,
  ],
])('offers nothing for %s', (_, source) => {
  expect(completeProgram(toFiles(source))).toBeUndefined();
});

test('offers nothing for the scenarios', () => {
  for (const { spec } of Object.values(SCENARIOS)) expect(completeProgram(spec.files)).toBeUndefined();
});

test.each(EXAMPLE_NAMES)('%s lacks at most a worker', (name) => {
  const source = readExample(name);
  const additions = completeProgram(toFiles(source))?.additions ?? [];
  const allowed = source.includes('new Worker') ? [] : [/^a worker for /, /^an import of `Worker`$/];
  expect(additions.filter((addition) => !allowed.some((pattern) => pattern.test(addition)))).toEqual([]);
});

test.each([
  'module.exports = { send: async (to) => queue.add("welcome", { to }) };',
  'exports.send = async (to) => queue.add("welcome", { to });',
])('calls an unused CommonJS export: %s', async (line) => {
  const { completed } = await completeAndRun(
    `const { Queue } = require("bullmq");\nconst queue = new Queue("mail");\n${line}`,
  );
  expect(completed).toEqual(['bull:mail welcome']);
});

test('completes TypeScript with a typed catch clause', async () => {
  const { completed } = await completeAndRun(
    `try { await queue.add('welcome', {}); } catch (error: any) { throw error; }`,
  );
  expect(completed).toHaveLength(1);
});

describe('a stand-in for getTime()', () => {
  test.each([
    'const delay = end.getTime() + 300_000 - Date.now();',
    'const due = auction.end.getTime(); const delay = due + 300_000 - Date.now();',
    'const due = end.getTime(); const delay = due - Date.now() + 300_000;',
    'const due = () => end?.getTime(); const delay = due() + 300_000 - Date.now();',
    'const delay = (await clock.getTime()) + 300_000 - Date.now();',
    `import { getTime } from 'date-fns';\nconst delay = getTime(end) + 300_000 - Date.now();`,
  ])('returns a timestamp in %j', async (code) => {
    const { printed } = await completeAndRun(`${code}\nconsole.log((await queue.add('close', {}, { delay })).delay);`);
    expect(Number(printed[0])).toBeCloseTo(305_000, -2);
  });

  test.each([
    'const { zone } = clock.getTime(); console.log(zone.trim());',
    'const [zone] = clock.getTime(); console.log(zone.trim());',
    'const zone = clock.getTime(); console.log(zone.trim());',
    'clock.getTime().then((zone) => console.log(zone));',
  ])('returns what the code needs when it is not a date’s method: %j', async (code) => {
    const { printed } = await completeAndRun(`${code}\nawait queue.add('close', {});`);
    expect(printed).toContainEqual(expect.stringMatching(/^zone/));
  });
});

test.each([
  ['', 'expect'],
  [`import { expect } from 'vitest';`, 'expect'],
  [`import chai from 'chai';\nconst { expect } = chai;`, 'chai'],
  ['setUp(a, b, c, d);', 'expect'],
  ['const expect = (value) => ({ toBe: (wanted) => assert.equal(value, wanted) });', undefined],
])('warns that an assertion checks nothing only if its library has a stand-in, given %j', (code, name) => {
  const { caveat } = completeProgram(toFiles(`${code}\nexpect(await queue.getWaitingCount()).toBe(99);`))!;
  expect(/The stand-in for `(\w+)` checks nothing/.exec(caveat!)?.[1]).toBe(name);
});

describe('a client that is named like the class', () => {
  test.each([
    [`await IORedis.zadd('s', 1, 'a');`, ['zadd 1']],
    [`await Redis.set('k', 'v');\nconsole.log(await Redis.get('k'));`, ['v']],
    [`await Redis.set('k', 'v');\nconsole.log(await IORedis.get('k'));`, ['v']],
    [`import Redis from './redis';\nconst count = await Redis.zcard('s');`, ['{ count: 0 }']],
    [`console.log(await new IORedis().ping());`, ['PONG']],
    [`const redis = Redis.getInstance();\nconsole.log(await redis.incr('n'));`, ['1']],
    [`new Worker('a', async () => console.log(await IORedis.incr('n')), { connection: IORedis });`, ['1']],
    [`new Worker('a', async (job) => console.log(job.name), { connection: Redis });`, ['example']],
  ])('%s', async (source, expected) => {
    expect((await completeAndRun(source)).printed).toEqual(expected);
  });
});

describe('pipelines and transactions', () => {
  test.each([
    `await redis.pipeline().set('a', 1).incr('a').exec();`,
    `const replies = await db.multi().set('a', 1).incr('a').exec();`,
    `const [, [, n]] = await IORedis.multi([['set', 'a', 1], ['incr', 'a']]).exec();`,
    `const p = client.pipeline();\np.set('a', 1);\np.incr('a');\np.exec((error, replies) => {});`,
    `pipeline.set('a', 1);\npipeline.incr('a');\nawait pipeline.exec();\nconsole.log('done');`,
    `await tx.set('a', 1).incr('a').exec();`,
    `const tx = redis.multi();\ntx.set('a', 1).incr('a');`,
    `export async function save(redis, key) { return redis.multi().set(key, 1).incr(key).exec(); }`,
    `import Redis from 'ioredis';\nawait new Redis().multi().set('a', 1).incr('a').exec();`,
  ])('prints the replies once: %s', async (source) => {
    const { printed } = await completeAndRun(source);
    expect(printed.filter((line) => line.includes("[ [ null, 'OK' ], [ null, 2 ] ]"))).toHaveLength(1);
  });

  test('does not take another library’s pipeline for a Redis client', async () => {
    expect((await completeAndRun(`await models.pipeline('sentiment');`)).printed).toEqual(['called models.pipeline()']);
  });

  test('leaves a regular expression alone', () => {
    expect(completeProgram(toFiles(`const pattern = /a/;\npattern.exec('a');`))).toBeUndefined();
  });
});

describe('compiled TypeScript', () => {
  const HEADER = `"use strict";
var __importDefault = (this && this.__importDefault) || function (mod) {
    return (mod && mod.__esModule) ? mod : { "default": mod };
};
Object.defineProperty(exports, "__esModule", { value: true });
`;

  test.each<[string, string | Record<string, string>, string[]]>([
    [
      'a worker with missing modules',
      `${HEADER}exports.worker = exports.connection = void 0;
const bullmq_1 = require("bullmq");
const ioredis_1 = __importDefault(require("ioredis"));
const config_1 = require("./config");
const logger_1 = __importDefault(require("./logger"));
const mailer_1 = require("./mailer");
exports.connection = new ioredis_1.default(config_1.config.redisUrl, { maxRetriesPerRequest: null });
exports.worker = new bullmq_1.Worker(config_1.QUEUE_NAME, async (job) => {
    const { id } = await (0, mailer_1.send)(job.data.to);
    logger_1.default.info(id, await exports.connection.incr("sent"));
}, { connection: exports.connection });
//# sourceMappingURL=worker.js.map`,
      ['bull:queue-name example'],
    ],
    [
      'an exported queue and function',
      `${HEADER}exports.mailQueue = exports.NAME = void 0;
exports.invite = invite;
const bullmq_1 = require("bullmq");
const redis_1 = __importDefault(require("./redis"));
exports.NAME = "mail";
exports.mailQueue = new bullmq_1.Queue(exports.NAME, { connection: redis_1.default });
async function invite(user) { await exports.mailQueue.add("invite", { to: user.email }); }`,
      ['bull:mail invite'],
    ],
    [
      'a function that is called through its export',
      `${HEADER}exports.send = void 0;
const queues_1 = require("./queues");
const send = async () => { await queues_1.smsQueue.add("code", {}); };
exports.send = send;
(0, exports.send)();`,
      ['bull:sms code'],
    ],
    [
      'helpers from tslib',
      `const tslib_1 = require("tslib");
const bullmq_1 = require("bullmq");
const ioredis_1 = tslib_1.__importDefault(require("ioredis"));
const db_1 = require("./db");
const connection = new ioredis_1.default({ maxRetriesPerRequest: null });
new bullmq_1.Worker("a", (job) => tslib_1.__awaiter(void 0, void 0, void 0, function* () {
    const user = yield (0, db_1.findUser)(job.data.id);
    console.log(user.email.toUpperCase());
}), { connection });`,
      ['bull:a example'],
    ],
    [
      'output for ES5',
      `${HEADER}var bullmq_1 = require("bullmq");
var connection_1 = require("./connection");
var processor_1 = __importDefault(require("./processor"));
var names_1 = require("./names");
exports.default = new bullmq_1.Worker(names_1.Queues.Mail, processor_1.default, { connection: connection_1.connection });`,
      ['bull:mail example'],
    ],
    [
      'an excerpt without its imports',
      `const connection = new ioredis_1.default();
exports.queue = new bullmq_1.Queue("a", { connection });
exports.queue.add("x", {});`,
      ['bull:a x'],
    ],
    [
      'a queue in another tab',
      {
        'queue.js': `${HEADER}exports.mail = void 0;\nconst bullmq_1 = require("bullmq");\nexports.mail = new bullmq_1.Queue("mail");`,
        'api.js': `${HEADER}const queue_1 = require("./queue");\nqueue_1.mail.add("x", {});`,
      },
      ['bull:mail x'],
    ],
  ])('runs %s', async (_, program, expected) => {
    const { completed, printed } = await completeAndRun(program);
    expect(completed).toEqual(expected);
    expect(printed).not.toEqual([]);
  });
});

describe('keeps what the code does', () => {
  const QUEUES = `${SETUP}export const hooks = new Queue('hooks', { connection, defaultJobOptions: { priority: 7 } });`;
  const ADD = `console.log((await hooks.add('deliver', {})).opts.priority);`;

  test.each([
    `import { hooks } from '@/jobs/queues';`,
    `import { hooks } from '@acme/jobs';`,
    `import { hooks } from '../../jobs';`,
    `const { hooks } = require('shared/jobs');`,
    '',
  ])('uses the queue in another tab, given %j', async (line) => {
    const tabs = { 'app.ts': `${line}\n${ADD}`, 'queues.ts': QUEUES, '.env': '# Settings\nNAME=a b' };
    const { printed, completed, files } = await completeAndRun(tabs);
    expect(printed[0]).toBe('7');
    expect(completed).toEqual(['bull:hooks deliver']);
    expect(files[2]!.source).toBe(tabs['.env']);
    expect(completeProgram(toFiles(tabs))?.caveat).toBeUndefined();
  });

  test('follows a queue through an index file', async () => {
    const tabs = {
      'app.ts': `import { hooks } from '~/jobs';\n${ADD}`,
      'jobs/index.ts': `export * from './queues.js';`,
    };
    expect((await completeAndRun({ ...tabs, 'jobs/queues.ts': QUEUES })).completed).toEqual(['bull:hooks deliver']);
  });

  test.each([`import { hooks } from '@/queues';`, `import { hooks } from '@acme/jobs';`, ''])(
    'refuses to choose between two tabs, given %j',
    async (line) => {
      const files = toFiles({ 'app.ts': `${line}\n${ADD}`, 'a/queues.ts': QUEUES, 'b/queues.ts': QUEUES });
      const onError = vi.fn<(error: unknown) => void>();
      expect(completeProgram(files, onError)).toBeUndefined();
      expect(await explainError(onError.mock.lastCall![0], files)).toContain('a/queues.ts or b/queues.ts');
    },
  );

  test('says that it cannot see an imported queue', () => {
    const completion = completeProgram(toFiles(`import { hooks } from '@/jobs/queues';\n${ADD}`));
    expect(completion?.caveat).toContain('cannot see the real `hooks`');
  });

  test('does not move a queue to the database of its worker', async () => {
    const { completed } = await completeAndRun(`const connection = { db: 2 };
      new Worker('a', (job) => send(job), { connection });
      await new Queue('a').add('x', {});
      await new Queue('b', { connection }).add('y', {});`);
    expect(completed).toEqual(['bull:b (database 2) y']);
  });

  test.each([
    `cron.schedule('* * * * *', () => queue.add('x', {}));\nnew Worker('a', async () => {});`,
    `app.post('/a', () => aQueue.add('x', {}));\nawait bQueue.add('y', {});\nnew Worker('a', async () => {});\nnew Worker('b', async () => {});`,
  ])('invents no job in place of one that is never added: %s', async (source) => {
    expect((await completeAndRun(source)).source).not.toContain('example');
  });

  test('reads comparisons in a JavaScript tab as comparisons', async () => {
    const { additions } = await completeAndRun(`const i = 1;\nconsole.log(i < 2, j > (3));`);
    expect(additions).toEqual(['a value for `j`']);
  });

  test('leaves an import of types alone', () => {
    expect(completeProgram(toFiles({ 'a.ts': `import { Data } from './types';\nconst a: Data = 1;` }))).toBeUndefined();
  });

  test('leaves an error to the callback that handles it', async () => {
    const { printed } = await completeAndRun(`redis.zadd('s', 'x', 'a', (error) => console.error(error.message));`);
    expect(printed).toEqual([expect.stringContaining('not a valid float')]);
  });
});

describe('TypeScript that the lab compiles', () => {
  test.each([
    'const f = async <T extends object>(a: T): Promise<T> => a;',
    'const f = <T,>(a: T) => a, g = <const T = {}>(a?: T) => a;',
    'function f(a: string): void; function f(a: number): void; function f(a: unknown) {}',
    'export function f(a: string): void; export function f(a: unknown) {}',
    'abstract class A<in out T> { abstract f(): void; protected abstract readonly b: T; declare c: 1; }',
    'class A { constructor(a: 1); constructor(private readonly a?: number, public b = 2) {} f?(): void; [key: string]: unknown; }',
    'class A { static b = 1; c!: number; get d(): number { return 1; } } class B extends A implements C, D { override c = 1; }',
    'class A<T> { async *f<U>(this: A<T>, ...rest: U[]): AsyncGenerator<U> {} } class B extends A<string> {}',
    'const a = { b: 1 } as const satisfies Record<string, number>;',
    'const a = <number>(<unknown>1);',
    'let a!: number; (a as any) = 1; a!++;',
    'type A<T> = T extends `${infer U extends number}` ? { -readonly [K in keyof T as `a${K}`]?: U } : never;',
    'type A = [a: 1, b?: 2, ...c: 3[]]; type B = abstract new () => A; type C = typeof import("x"); type D = import("x").Y<1>;',
    'interface A { (a: 1): void; new (a: 1): A; get b(): 1; set b(c); readonly [k: string]: 1 }',
    'function f(a: unknown): asserts a is string {} const g = (a: unknown): a is number => true;',
    'declare const a: number; declare function f(): void; declare class B {} declare enum C {}',
    "declare global { namespace NodeJS { interface ProcessEnv { A: string } } } declare module 'x' { const a: 1; }",
    'namespace A { export type B = 1; }',
    "const enum A { B = 1 << 1, C = B | 1, 'd-e' = 'f' } console.log(A.C);",
    'enum A { B } enum A { C = 1 }',
    'type A = 1; const A = 1; interface B {} function B() {}',
    "import type A from 'a'; import type * as B from 'b'; import { type C } from 'c'; export type { A }; export type * from 'd';",
    "import Redis = require('ioredis'); new Redis().disconnect();",
    'interface A {} export { A }; export default interface B {}',
    'const f = <T>(a: T) => a; const g = f<string>; f<Map<string, Array<1>>>(new Map()); f?.<1>(1);',
    'const f = (a: boolean) => a ? (b: number): number => b : (c?: number) => c;',
    'const f = ({ a = 1, b }: { a?: number; b?: 1 } = {}, [c]: [1?] = []): void => {};',
    'for (const [a, b] of Object.entries({}) as [string, 1][]) {} try {} catch (error: unknown) {}',
    'const a: unique symbol = Symbol(); let b: (new () => object) | (() => void) | keyof typeof a;',
    'const tag = <T>(a: unknown) => a; tag<1>`a`; const o = { f<T>(a: T) {}, async g<T>() {} };',
    'const type = 1, declare = 2, abstract = 3, namespace = 4, satisfies = 5, as = type as number;',
    'export default abstract class A { abstract f(): void }',
    'class A { private static async f(): Promise<void> {} static {} readonly #a?: 1; public get<T>(a: T) {} }',
    'const f = async (a?: number, ...b: readonly string[]): Promise<{ c: () => void } | void> => {};',
    'let a: Array<Array<number>>= [];',
    'const a = (1 as number) < 2, b = 1 as number > 0 || (1 satisfies number);',
  ])('%s', async (line) => {
    const { completed, additions } = await completeAndRun({ 'app.ts': `${line}\nawait queue.add('x', {});` });
    expect(completed).toEqual(['bull:my-queue x']);
    expect(additions.join()).not.toMatch(/stand-in|value/);
  });

  test('runs type arguments in a JavaScript tab', async () => {
    expect((await completeAndRun(`await new Queue<Data>('a').add('x', {});`)).completed).toEqual(['bull:a x']);
  });

  test('reports a failure unless the code has a syntax error', async () => {
    expect(await explainError(new Error('failed'), toFiles('const a = 1;'))).toContain('could not check');
    expect(await explainError(new Error('failed'), toFiles('const a = ;'))).toBeUndefined();
  });
});

describe('a call that needs an active job’s lock', () => {
  const POSTPONE = 'await job.moveToDelayed(Date.now() + 45_000, token);\nthrow new DelayedError();';
  const HANDLER = `async (job, token) => {\nif (job.attemptsStarted > 1) return;\n${POSTPONE}\n}`;

  test.each([
    POSTPONE,
    `await job.moveToCompleted('done', token);`,
    `await current?.moveToFailed(new Error('declined'), current.token);`,
    'await job.moveToWait(token);',
    `await job.moveToCompleted('0', token);`,
    `await job.moveToFailed(error, '0');\nawait job.moveToWait(token);`,
    'if (await job.moveToWaitingChildren(token)) throw new WaitingChildrenError();',
    'setInterval(() => job.extendLock(token, 30_000), 10_000);',
    `await job.extendLock('0', 30_000);`,
    `const NO_LOCK = '0';\nawait job.extendLock(NO_LOCK, 30_000);`,
    'const postpone = (active) => active.moveToDelayed(Date.now(), token);\nawait postpone(job);',
  ])('is refused if the lab would have to invent the job, as in %j', async (fragment) => {
    const files = toFiles(fragment);
    const onError = vi.fn<(error: unknown) => void>();
    expect(completeProgram(files, onError)).toBeUndefined();
    expect(await explainError(onError.mock.lastCall![0], files)).toContain(
      'only work inside a worker’s handler, so paste the whole `new Worker(…)`',
    );
  });

  test.each([
    `await job.moveToFailed(error, '0');`,
    `await job.moveToCompleted('done', "0", false);`,
    `await job.moveToDelayed(Date.now() + 45_000, '0');`,
    `await job.moveToWait('0');`,
    `const NO_LOCK = '0';\nawait job.moveToFailed(error, NO_LOCK);`,
  ])('is completed if its token skips the lock, as in %j', (fragment) => {
    expect(completeProgram(toFiles(fragment))?.additions).toContain('a job');
  });

  test('cancels an active job with the token that skips the lock', async () => {
    const { printed } = await completeAndRun(`console.log(job.id);
await worker.getNextJob('another-token');
await job.moveToFailed(new Error('cancelled'), '0');
console.log(await job.getState());`);
    expect(printed).toContain('failed');
  });

  test.each([
    ['in a whole worker', `new Worker('mail', ${HANDLER});`],
    ['in a named handler', `const handle = ${HANDLER};\nnew Worker('mail', handle);`],
    ['after getNextJob()', `job = await worker.getNextJob(token);\nawait job.moveToCompleted('done', token, false);`],
    ['on something other than a job', `await mutex.extendLock(5000);\nawait queue.add('report', {});`],
  ])('is completed %s', async (_, fragment) => {
    expect((await completeAndRun(fragment)).completed).not.toEqual([]);
  });
});
