/** Breaks a working queue on real Redis, and compares its snapshot with pasted commands and INFO. */
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Queue, Worker } from 'bullmq';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { HOUR } from '#lib/time.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { isAlarm } from '../diagnosis.ts';
import { serialiseSnapshot } from '../snapshot/schema.ts';
import { diagnoseText, exchange } from '../testing/diagnose-text.ts';
import { takeSnapshot } from '../testing/take-snapshot.ts';

let real: RealRedis;
let queue: Queue;
let worker: Worker;

const call = (line: string) => real.call(...line.split(' '));
const alarmsIn = (text: string): string[] =>
  diagnoseText(text).subjects.flatMap(({ diagnoses }) => diagnoses.filter(isAlarm).map(({ id }) => id));
const snapshotText = async (): Promise<string> => serialiseSnapshot(await takeSnapshot(real));
const lead = async () => diagnoseText(await snapshotText()).subjects[0].diagnoses[0];
const expectRefusal = (error: string) => expect(queue.add('email', {})).rejects.toThrow(error);

async function pasteEverything(): Promise<string> {
  const commands = [
    'TIME',
    'HGETALL emq:mail:meta',
    'GET emq:mail:limiter',
    'PTTL emq:mail:limiter',
    ...['wait', 'paused', 'active'].map((list) => `LRANGE emq:mail:${list} 0 -1`),
    ...['delayed', 'prioritized', 'repeat', 'failed'].map((set) => `ZRANGE emq:mail:${set} 0 -1 WITHSCORES`),
    'EXISTS emq:mail:later',
    'PTTL emq:mail:later:lock',
  ];
  let text = '';
  for (const command of commands) text += exchange(command, await call(command));
  return `${text}> INFO\n${String(await call('INFO'))}`;
}

beforeEach(async () => {
  real = await RealRedis.start();
  queue = new Queue('mail', real.queueOptions).on('error', () => {});
  worker = new Worker('mail', async () => {}, real.queueOptions).on('error', () => {});
  // The job to break is neither first nor, at first, last.
  for (let i = 0; i < 10; i++) await queue.add('email', {}, { delay: HOUR });
  await queue.add('email', {}, { jobId: 'later', delay: HOUR + 5000 });
  await queue.add('email', {});
  await expect.poll(lead, { timeout: 20_000 }).toMatchObject({ severity: 'healthy' });
});
afterEach(async () => {
  // Redis wouldn't exit if its last save failed.
  await real.call('CONFIG', 'SET', 'save', '');
  await worker.close(true);
  await queue.close();
  await real.stop();
});

const changeDelay = async (delay: unknown) => (await queue.getJob('later')).changeDelay(delay);

async function failSave(): Promise<void> {
  // Redis can't replace a directory with its dump file.
  mkdirSync(join(dirname(real.socketPath), 'dump.rdb'));
  await real.call('CONFIG', 'SET', 'save', '3600 1');
  await call('BGSAVE');
  await expect.poll(() => call('INFO persistence'), { timeout: 20_000 }).toContain('rdb_last_bgsave_status:err');
}

const FAULTS: Record<string, () => Promise<unknown>> = {
  'save-failed': () => failSave().then(() => expectRefusal('MISCONF')),
  'too-few-replicas': () => call('CONFIG SET min-replicas-to-write 1').then(() => expectRefusal('NOREPLICAS')),
  'out-of-memory': () => call('CONFIG SET maxmemory 500kb').then(() => expectRefusal('OOM')),
  // Nothing listens on port 0, so the server becomes a replica without connecting anywhere.
  replica: () => call('REPLICAOF 127.0.0.1 0').then(() => expectRefusal('READONLY')),
  'eviction-policy': () => call('CONFIG SET maxmemory-policy volatile-lru'),
  'evicted-keys': async () => {
    await real.pipeline(
      [
        'SET cache 1 EX 600',
        'CONFIG SET maxmemory-policy volatile-ttl maxmemory 1',
        'PING',
        'CONFIG SET maxmemory-policy noeviction maxmemory 0',
      ].map((line) => line.split(' ')),
    );
  },
  'max-clients': async () =>
    call(`CONFIG SET maxclients ${/connected_clients:(\d+)/.exec(String(await call('INFO')))[1]}`),
  paused: () => queue.pause(),
  'rate-limit': () => queue.rateLimit(Date.now()),
  'timestamp-as-delay': () => changeDelay(Date.now() + 60_000),
  'no-date': () => changeDelay(`${Date.now()}60000`),
  'never-due': () => call('ZADD emq:mail:delayed inf later'),
  'no-hash': () => call('DEL emq:mail:later'),
  'no-lock': () =>
    real.pipeline([
      ['ZREM', 'emq:mail:delayed', 'later'],
      ['LPUSH', 'emq:mail:active', 'later'],
    ]),
  'no-worker': () =>
    worker
      .close()
      .then(() => call('DEL emq:mail:stalled-check'))
      .then(() => queue.add('email', {})),
  'no-next-run': async () =>
    call(`ZREM emq:mail:delayed ${(await queue.upsertJobScheduler('yearly', { pattern: '0 0 29 2 *' })).id}`),
};

test.each(Object.keys(FAULTS))('a snapshot finds %s, and everything else that commands and INFO find', async (id) => {
  await FAULTS[id]();
  const pasted = alarmsIn(await pasteEverything());
  expect(pasted).toContain(id);
  expect(await lead()).toMatchObject({ id });
  await expect
    .poll(async () => alarmsIn(await snapshotText()), { timeout: 20_000 })
    .toEqual(expect.arrayContaining(pasted));
});

test('a failed save that stops no writes doesn’t hide a missing worker', async () => {
  await call('CONFIG SET stop-writes-on-bgsave-error no');
  await failSave();
  await FAULTS['no-worker']();
  await expect
    .poll(async () => alarmsIn(await snapshotText()), { timeout: 20_000 })
    .toEqual(expect.arrayContaining(['save-failed', 'no-worker']));
});

test('refused writes become a note once their cause has gone', async () => {
  await FAULTS['too-few-replicas']();
  await call('CONFIG SET min-replicas-to-write 0');
  await queue.add('email', {});
  await expect.poll(lead, { timeout: 20_000 }).toMatchObject({ severity: 'healthy' });
  expect(diagnoseText(await snapshotText()).subjects[0].diagnoses).toContainEqual(
    expect.objectContaining({ id: 'too-few-replicas', severity: 'note' }),
  );
});

test.each([
  ['Error: job stalled more than allowable limit', 'stall-limit'],
  ["ReplyError: OOM command not allowed when used memory > 'maxmemory'.", 'out-of-memory'],
  ['Error: connect ECONNREFUSED 127.0.0.1:6379', 'redis-refused'],
  ['rdb_last_bgsave_status:err', 'save-failed'],
  [exchange('ZRANGE emq:mail:delayed 0 -1 WITHSCORES', ['7', 'inf']), 'never-due'],
])('%j outranks a healthy snapshot in the same paste', async (other, id) => {
  const snapshot = await snapshotText();
  for (const text of [`${snapshot}\n${other}`, `${other}\n${snapshot}`]) {
    const diagnoses = diagnoseText(text).subjects.flatMap((subject) => subject.diagnoses);
    expect(diagnoses[0].id).toBe(id);
    expect(diagnoses.map(({ severity }) => severity)).not.toContain('healthy');
  }
});
