/** Behaviour that differs between releases of BullMQ must be the same in the lab as under Node on real Redis. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import { FaultyLink } from '../helpers/faulty-link.ts';
import { RealRedis } from '../helpers/real-redis.ts';
import { runProgram } from '../helpers/run-program.ts';

const PRELUDE = `
  import { once } from 'node:events';
  import { Queue, Worker } from 'bullmq';
  const connection = { host: '127.0.0.1', port: Number(process.env.REDIS_PORT) };
  const queue = new Queue('mail', { connection });
  const manual = (options) => new Worker('mail', null, { connection, ...options });`;

const CASES = [
  [
    'promoteJobs() and retryJobs() keep priorities',
    `const job = await queue.add('a', {}, { priority: 3, delay: 60_000 });
    await queue.promoteJobs();
    console.log(await job.getState());
    await (await manual().getNextJob('token')).moveToFailed(new Error('no'), 'token', false);
    await queue.retryJobs();
    console.log(await job.getState());`,
    ['prioritized', 'prioritized'],
  ],
  [
    'drain() keeps a scheduler’s waiting run',
    `await queue.add('before', {});
    await queue.upsertJobScheduler('digest', { every: 60_000 });
    await queue.add('after', {});
    await queue.drain();
    console.log((await queue.getWaiting()).map((job) => job?.name).join());`,
    ['digest'],
  ],
  [
    'a global rate limit’s duration overrides a worker’s',
    `await queue.setGlobalRateLimit(1, 600_000);
    await queue.add('a', {});
    await manual({ limiter: { max: 5, duration: 1000 } }).getNextJob('token');
    console.log((await queue.getRateLimitTtl()) > 1000);`,
    ['true'],
  ],
  [
    'a reserved job id is refused',
    `for (const jobId of ['failed', 'de:42:pay']) await queue.add('a', {}, { jobId }).catch((e) => console.log(e.message));`,
    ['Custom Id cannot be a reserved name: failed', 'Custom Id cannot be a reserved name: de:42:pay'],
  ],
  [
    'a handler that throws a string or undefined fails normally',
    `const worker = new Worker('mail', async ({ data }) => { throw data.reason; }, { connection });
    for (const reason of ['boom', undefined]) {
      const [{ id }] = await Promise.all([queue.add('a', { reason }), once(worker, 'failed')]);
      console.log(await queue.getJobState(id), (await queue.getJob(id)).failedReason);
    }`,
    ['failed boom', 'failed undefined'],
  ],
  [
    'a scheduler’s count is ignored',
    `const job = await queue.upsertJobScheduler('digest', { every: 60_000, limit: 3, count: 3 });
    console.log(job.opts.repeat.count);`,
    ['1'],
  ],
  [
    'midnight in Cairo runs on the day that its clocks change, and LW is accepted',
    `for (const pattern of ['0 0 * * *', '0 12 LW * *']) {
      await queue.upsertJobScheduler(pattern, { pattern, tz: 'Africa/Cairo', startDate: '2037-04-23T12:00Z' });
      console.log(new Date((await queue.getJobScheduler(pattern)).next).toISOString());
    }`,
    ['2037-04-23T22:00:00.000Z', '2037-04-30T09:00:00.000Z'],
  ],
];

let real, link;
beforeAll(async () => {
  real = await RealRedis.start();
  link = await FaultyLink.start(real.socketPath);
});
afterAll(() => link.stop().then(() => real.stop()));

test.each(CASES)('%s', async (_, code, expected) => {
  const source = `${PRELUDE}\n${code}\nprocess.exit();`;
  await real.call('FLUSHALL');
  expect((await runProgram(source, link.address.port)).stdout.trimEnd().split('\n')).toEqual(expected);
  expect(await runSource(source)).toMatchObject({ printed: expected, errors: [] });
});
