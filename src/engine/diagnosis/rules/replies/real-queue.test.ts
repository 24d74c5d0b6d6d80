/** Diagnoses real redis-cli output from queues filled by the real BullMQ. */
import { execFile } from 'node:child_process';
import { inspect, promisify } from 'node:util';
import { Queue, Worker } from 'bullmq';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { formatDuration } from '#lib/time.ts';
import { formatCommand } from '#engine/redis/index.ts';
import { findRedisCli, RealRedis } from '#tests/helpers/real-redis.ts';
import { Inspection, type InspectionResult } from '../../inspection.ts';
import { diagnoseText } from '../../testing/diagnose-text.ts';

const redisCli = findRedisCli();
const run = promisify(execFile);

let real: RealRedis;
let queue: Queue;
const options = () => ({ prefix: 'emq', connection: { path: real.socketPath, maxRetriesPerRequest: null } });
beforeAll(async () => {
  real = await RealRedis.start();
  queue = new Queue('mail', options());
});
afterAll(async () => {
  await queue.close();
  await real.stop();
});
beforeEach(async () => {
  await real.call('FLUSHALL');
});

/** Runs commands and returns the terminal transcript. */
async function terminal(commands: readonly (readonly string[])[]): Promise<string> {
  const shown: string[] = [];
  for (const command of commands) {
    const { stdout } = await run(redisCli, ['-s', real.socketPath, '--no-raw', ...command]);
    shown.push(`127.0.0.1:6379> ${formatCommand(command)}\n${stdout}`);
  }
  return shown.join('');
}

function answerTo(text: string): InspectionResult {
  return new Inspection({ text, pastedAt: Date.now() }).result();
}

const INCIDENT_COMMANDS: readonly (readonly string[])[] = [
  ['TIME'],
  ['HGETALL', 'emq:mail:meta'],
  ...['wait', 'active'].map((list) => ['LRANGE', `emq:mail:${list}`, '0', '-1']),
  ...['delayed', 'prioritized', 'repeat', 'completed', 'failed'].map((set) =>
    `ZRANGE emq:mail:${set} 0 -1 WITHSCORES`.split(' '),
  ),
  ['GET', 'emq:mail:pc'],
  ['EXISTS', 'emq:mail:marker'],
  ['EXISTS', 'emq:mail:limiter'],
];

/** Adds jobs in every state, and returns a function that closes the worker. */
async function fill(): Promise<() => Promise<void>> {
  await queue.waitUntilReady();
  await queue.add('send', {}, { jobId: 'done' });
  await queue.add('send', { fails: true }, { jobId: 'retried', attempts: 3, backoff: 60_000 });
  await queue.add('send', { waits: true }, { jobId: 'running' });
  const isRunning = Promise.withResolvers<void>();
  const mayEnd = Promise.withResolvers<void>();
  const worker = new Worker(
    'mail',
    async ({ data }) => {
      if (data.fails) throw new Error('bounced');
      if (!data.waits) return;
      isRunning.resolve();
      await mayEnd.promise;
    },
    options(),
  );
  await isRunning.promise;
  await queue.upsertJobScheduler('sync', { every: 3_600_000, startDate: Date.now() + 3_600_000 });
  await queue.upsertJobScheduler('report', { pattern: '0 9 * * *' });
  for (const delay of [60_000, 60_000, 90_000]) await queue.add('send', {}, { delay });
  for (const priority of [2, 1, 2, 2_097_151])
    await queue.add('send', {}, { priority, jobId: `p${priority}-${Math.random()}` });
  await queue.add('send', {}, { jobId: 'first' });
  await queue.add('send', {}, { jobId: 'second' });
  return async () => {
    const isClosed = worker.close();
    mayEnd.resolve();
    await isClosed;
  };
}

describe('a queue filled by BullMQ', () => {
  test.each([
    [1, '` succeeded on a retry', 'may have succeeded'],
    [2, '` failed at', '` failed at'],
  ])('reports the outcome when %i of 2 attempts fail', async (failures, stored, dumped) => {
    await queue.add('send', {}, { jobId: 'a', attempts: 2 });
    const worker = new Worker(
      'mail',
      async ({ attemptsMade }) => {
        if (attemptsMade < failures) throw new Error('read ECONNRESET');
      },
      options(),
    );
    await expect.poll(() => queue.getJobState('a'), { timeout: 10_000 }).toMatch(/completed|failed/);
    await worker.close();
    expect(diagnoseText(await terminal([['HGETALL', 'emq:mail:a']])).headline).toContain(stored);
    const job = await queue.getJob('a');
    for (const text of [JSON.stringify(job), inspect(job!.toJSON())])
      expect(diagnoseText(text).headline).toContain(dumped);
  });

  test('raises no alarm and predicts the next job', async () => {
    const end = await fill();
    const active = answerTo(await terminal([['LRANGE', 'emq:mail:active', '0', '-1']])).entries;
    const hashes = ['first', 'second', 'running', 'retried'].map((id) => ['HGETALL', `emq:mail:${id}`]);
    const locks = active.map(({ member }) => ['PTTL', `emq:mail:${member}:lock`]);
    const answer = answerTo(await terminal([...INCIDENT_COMMANDS, ...hashes, ...locks]));
    expect(answer.problems).toEqual([]);
    expect(answer.keys.flatMap(({ name, troubles }) => troubles.map(([trouble]) => `${name}: ${trouble}`))).toEqual([]);
    expect(answer.headline).toBe('The job `first` is next in line.');
    await end();
    const worker = new Worker('mail', null, { ...options(), autorun: false });
    expect((await worker.getNextJob('token'))!.id).toBe('first');
    await worker.close();
  });

  test('gets corrections that are valid, read-only and bounded', async () => {
    const end = await fill();
    const lines = new Set<string>();
    for (const part of ['wait', 'active', 'delayed', 'prioritized', 'meta', 'events', 'retried']) {
      const { subjects } = answerTo(await terminal([['GET', `emq:mail:${part}`]]));
      for (const { line } of subjects.flatMap(({ commands }) => commands)) lines.add(line);
    }
    expect(lines.size).toBe(7);
    await end();
    const before = await real.call('DEBUG', 'DIGEST');
    for (const line of lines) {
      const { stdout } = await run('sh', ['-c', line.replace(/^redis-cli/, `'${redisCli}' -s '${real.socketPath}'`)]);
      expect(stdout, line).not.toMatch(/ERR|WRONGTYPE/);
      expect(stdout.split('\n').length, line).toBeLessThan(100);
      expect(line).not.toMatch(/KEYS| 0 -1/);
    }
    expect(await real.call('DEBUG', 'DIGEST')).toEqual(before);
  });

  test('gets corrections with shell quoting', async () => {
    await real.call('ZADD', "emq:{it's mail}:delayed", '1', 'a b');
    const { subjects } = answerTo(await terminal([['GET', "emq:{it's mail}:delayed"]]));
    const { line } = subjects[0]!.commands[0]!;
    const { stdout } = await run('sh', ['-c', line.replace('redis-cli', String.raw`printf '%s\n'`)]);
    expect(stdout.split('\n').slice(0, 2)).toEqual(['ZRANGE', "emq:{it's mail}:delayed"]);
  });

  test('distinguishes a failed job from one that succeeded on a retry', async () => {
    const worker = new Worker(
      'mail',
      (job) => {
        if (job.id === 'lost' || job.attemptsMade === 0) throw new Error('connect ECONNREFUSED');
        return Promise.resolve('sent');
      },
      options(),
    );
    await queue.add('send', {}, { jobId: 'lost' });
    await queue.add('send', {}, { jobId: 'late', attempts: 2 });
    await expect
      .poll(() => queue.getJobCounts('completed', 'failed'), { timeout: 10_000 })
      .toEqual({ completed: 1, failed: 1 });
    await worker.close();
    const { diagnoses } = answerTo(await terminal(['lost', 'late'].map((id) => ['HGETALL', `emq:mail:${id}`])))
      .subjects[0]!;
    expect(diagnoses[0]!.evidence).toContain('Its last error was `connect ECONNREFUSED`.');
    expect(diagnoses.map(({ title }) => title)).toEqual([
      expect.stringMatching(/^The job `lost` failed at /),
      expect.stringMatching(/^The job `late` succeeded on a retry at /),
    ]);
  });
});

test('BullMQ accepts negative and fractional priorities', async () => {
  await queue.add('send', {}, { jobId: 'negative', priority: -1 });
  const job = await queue.add('send', {}, { jobId: 'fraction', priority: 1 });
  await job.changePriority({ priority: 1.3 });
  const scores = await real.pipeline(['negative', 'fraction'].map((id) => ['ZSCORE', 'emq:mail:prioritized', id]));
  expect(Number(scores[0])).toBe(-(2 ** 32) + 1);
  expect(Number(scores[1])).toBeCloseTo(1.3 * 2 ** 32 + 3, 3);
});

test('takes the due time from the score after changeDelay', async () => {
  const job = await queue.add('send', {}, { jobId: 'yours', delay: 60_000, timestamp: Date.now() - 30_000 });
  await job.changeDelay(3_600_000);
  const [hash, score] = await real.pipeline([
    ['HMGET', 'emq:mail:yours', 'timestamp', 'delay'],
    ['ZSCORE', 'emq:mail:delayed', 'yours'],
  ]);
  const [timestamp, delay] = hash as string[];
  const paste = `> HMGET emq:mail:yours timestamp delay\n1) "${timestamp}"\n2) "${delay}"\n> ZSCORE emq:mail:delayed yours\n"${String(score)}"`;
  const { title, evidence } = answerTo(paste).subjects[0]!.diagnoses.find(({ id }) => id === 'job')!;
  expect(title).toContain(new Date(Math.floor(Number(score) / 4096)).toISOString());
  const drift = Math.floor(Number(score) / 4096) - Number(timestamp) - Number(delay);
  expect(drift).toBeGreaterThanOrEqual(30_000);
  expect(evidence[1]).toContain(`\`timestamp + delay\` is ${formatDuration(drift, 'coarse')} earlier`);
});

test('a leftover hash blocks its id, as the diagnosis says', async () => {
  await real.call('HSET', 'emq:mail:old', 'failedReason', 'Missing key', 'atm', '1');
  expect(answerTo(await terminal([['HGETALL', 'emq:mail:old']])).headline).toContain('leftover hash');
  await queue.add('send', {}, { jobId: 'old' });
  expect(await queue.getWaitingCount()).toBe(0);
});
