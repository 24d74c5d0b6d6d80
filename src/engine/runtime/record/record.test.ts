import { contentOf, Redis } from '#engine/redis/index.ts';
import type { Keyspace } from '#engine/redis/structures/keyspace.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { KeyReplay } from './key-replay.ts';
import { Recorder } from './recorder.ts';
import type { JobRecord } from './run-record.ts';
import { runProgram } from './testing/run-program.ts';
import { decodeWrite } from './write.ts';

function outline({ id, spans, removedAt }: JobRecord): string {
  return [id, ...spans.map(({ state }) => state), ...(removedAt === undefined ? [] : ['removed'])].join(' ');
}

test.each([
  [
    'an id reused after removeOnComplete',
    `work(); for (const _ of [1, 2]) { await add({ jobId: 'a', removeOnComplete: true }); await sleep(2000); }`,
    ['a waiting active completed removed', 'a waiting active completed removed'],
  ],
  [
    'a retry with removeOnFail',
    `work(fail); await add({ attempts: 2, backoff: 500, removeOnFail: true });`,
    ['1 waiting active delayed waiting active failed removed'],
  ],
  [
    'a trimmed completed set',
    `await add(); await add({ removeOnComplete: 1 }); work();`,
    ['1 waiting active completed removed', '2 waiting active completed'],
  ],
  [
    'obliterate',
    `await add(); await add({ delay: 900 }); await add({ priority: 1 }); await queue.obliterate(); await add();`,
    ['1 waiting removed', '2 delayed removed', '3 waiting removed', '1 waiting'],
  ],
  [
    'clean',
    `await add(); await sleep(900); await add(); await queue.clean(500, 9, 'wait');`,
    ['1 waiting removed', '2 waiting'],
  ],
  ['FLUSHALL', `await add(); await new Redis().flushall();`, ['1 waiting removed']],
  ['a duplicate id', `await add({ jobId: 'a' }); await add({ jobId: 'a' });`, ['a waiting']],
  ['plain keys that only look like a queue', `await new Redis().zadd('my:delayed', 1, 'a');`, []],
  [
    'a flow',
    `const job = (jobId) => ({ name: 'n', queueName: 'mail', opts: { jobId } });
     await new FlowProducer(options).add({ ...job('parent'), children: [job('child')] }); work();`,
    ['parent waiting-children waiting active completed', 'child waiting active completed'],
  ],
])('follows jobs through %s', async (_, source, expected) => {
  const { result } = await runProgram([source]);
  expect(result.record.jobs.map(outline)).toEqual(expected);
});

test('records who held a job, and its own commands', async () => {
  const { record } = (await runProgram(['await add(); await add();', 'work();'])).result;
  const job = record.jobs[1]!;
  expect(job).toMatchObject({ queue: '{app}:v2:mail', spans: [{ process: '0.js' }, { process: '1.js' }, {}] });
  const commands = job.writes.map((index) => decodeWrite(record.writes[index]!).words.join(' '));
  expect(commands.filter((command) => command.startsWith('LPUSH'))).toEqual(['LPUSH {app}:v2:mail:wait 2']);
});

test('links a child to its parent', async () => {
  const { result } = await runProgram([
    `await new FlowProducer(options).add({
       name: 'n', queueName: 'reports', opts: { jobId: 'p' }, children: [{ name: 'n', queueName: 'mail' }] });`,
  ]);
  expect(result.record.jobs.map(({ parent }) => parent)).toEqual([undefined, { queue: '{app}:v2:reports', id: 'p' }]);
});

test.each([
  [`{ jobId: 'a' }`, [{ id: 'a', reason: 'job-id', count: 2 }]],
  [`{ deduplication: { id: 'd' } }`, [{ id: '1', reason: 'deduplication', count: 2 }]],
  [`{ delay: 900, deduplication: { id: 'd', replace: true } }`, []],
  [`{ deduplication: { id: 'd', keepLastIfActive: true } }`, []],
])('counts the ignored adds with %s', async (opts, expected) => {
  const { result } = await runProgram([`work(); for (const _ of [1, 2, 3]) { await add(${opts}); await sleep(99); }`]);
  expect(result.record.duplicates).toMatchObject(expected);
});

test('measures a delayed job’s due time from the start of the run', async () => {
  const { record } = (await runProgram(['await sleep(2000); await add({ delay: 5000 });'])).result;
  expect(record.jobs[0]!.spans).toMatchObject([{ state: 'delayed', dueAt: 7000 }]);
});

test('leaves out the polls of an idle worker', async () => {
  const { record } = (await runProgram(['work(undefined, { skipStalledCheck: true });'])).result;
  expect(record.writes.map(decodeWrite).filter(({ at }) => at > 1000)).toEqual([]);
});

function createRecordedRedis(options) {
  const redis = new Redis(options);
  const recorder = new Recorder(redis, 0, options);
  redis.observer = (effect) => {
    recorder.observe(effect, '');
    recorder.settle();
  };
  return { redis, recorder };
}

test('stops recording at its limits, but keeps answering', () => {
  let now = 0;
  const { redis, recorder } = createRecordedRedis({
    now: () => now,
    startTime: 0,
    limits: { writeCharacters: 100, spans: 2 },
  });
  for (; now < 9; now += 1) {
    redis.call('HSET', `q:${now}`, 'name', 'n', 'opts', '{}');
    expect(redis.call('LPUSH', 'q:wait', String(now))).toBe(now + 1);
  }
  expect(recorder.record).toMatchObject({ writesEndAt: 1, jobsEndAt: 2, jobs: { length: 3 }, writes: { length: 2 } });
});

function dump(db: Keyspace): unknown {
  return Object.fromEntries([...db.keys()].map((key) => [key, contentOf(db.get(key)!)]));
}

test('replays the keys at any moment, in either direction', async () => {
  const commands = `set a 1 PX 3, INCR a, RENAME a b, RPUSH l x y z, BLPOP l 0, BRPOPLPUSH l m 0, PEXPIRE l 2, PERSIST l,
    SADD s 1 2 3 4, SRANDMEMBER s, SPOP s, ZADD z 1 x 2 y, BZPOPMIN z 0, XADD e * f v, XTRIM e MAXLEN 1, INCR l, FLUSHALL`;
  const property = fc.property(fc.array(fc.constantFrom(...commands.split(/,\s+/)), { minLength: 20 }), (lines) => {
    let now = 1000;
    const { redis, recorder } = createRecordedRedis({ now: () => now, startTime: 1001 });
    const moments = lines.map((line, at) => {
      now += 1;
      redis.run(line.split(' '));
      return { at, keys: dump(redis.db) };
    });
    const replay = new KeyReplay(recorder.record.writes, 1001);
    for (const { at, keys } of [...moments, ...moments.toReversed()]) {
      expect(dump(replay.seek(at, 2) ?? replay.seek(at)!)).toEqual(keys);
    }
  });
  await fc.assert(property, { numRuns: 30 });
});
