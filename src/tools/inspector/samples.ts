/** Runs at build time only. */
import { run } from '#engine/runtime/execution.ts';
import { DEFAULT_SETTINGS, type Fault } from '#engine/runtime/index.ts';
import { delayedScore, prioritizedScore } from '#engine/queue/index.ts';
import { formatReply, Redis } from '#engine/redis/index.ts';
import { SNAPSHOT_SCRIPT } from '#engine/diagnosis/index.ts';

/** Input to try the page with, by button label. */
export type Samples = Readonly<Record<string, string>>;

const START = Date.UTC(2026, 0, 30, 21);

const WORKER = `
import { Worker } from 'bullmq';
import { setTimeout as sleep } from 'node:timers/promises';
new Worker('mail', () => sleep(20_000), { connection: {}, concurrency: 2 });`;

const producer = (interval: number): string => `
import { Queue } from 'bullmq';
const queue = new Queue('mail', { connection: {} });
let count = 0;
const add = (name, options) => queue.add(name, {}, { jobId: name + '-' + ++count, ...options });
for (const minutes of [20, 45, 180]) await add('reminder', { delay: minutes * 60_000 });
setInterval(() => add('receipt', { priority: 1 }), ${interval});
setInterval(() => add('digest', { priority: 2 }), 70_000);`;

const OPERATOR = `
import Redis from 'ioredis';
console.log(await new Redis().eval(${JSON.stringify(SNAPSHOT_SCRIPT)}, 1, 'bull:mail:meta'));`;

const ERROR_LOG = `Error: could not renew lock for job invoice-73
    at LockManager.extendLocks (/app/node_modules/bullmq/dist/cjs/classes/lock-manager.js:50:51)
Error: Missing lock for job invoice-73. moveToFinished
    at Scripts.finishedErrors (/app/node_modules/bullmq/dist/cjs/classes/scripts.js:472:24)`;

export async function buildSamples(): Promise<Samples> {
  return {
    'Starved jobs': await snapshotAfter(787_000, 9000),
    'Stalled jobs': await snapshotAfter(245_000, 15_000, [{ kind: 'kill', process: 'worker', at: 198_000 }]),
    'Healthy queue': await snapshotAfter(213_000, 15_000),
    'Error log': ERROR_LOG,
    'Partial paste': transcript(
      [
        'LPUSH bull:mail:wait newsletter-1 newsletter-2 newsletter-3',
        `ZADD bull:mail:prioritized ${prioritizedScore(1, 17)} reset-ada ${prioritizedScore(5, 12)} invoice-73`,
        `ZADD bull:mail:delayed ${delayedScore(START - 600_000, undefined)} reminder-8`,
        `ZADD bull:mail:delayed ${delayedScore(START + 90_000, undefined)} reminder-9`,
      ],
      [
        'LRANGE bull:mail:wait 0 -1',
        'ZRANGE bull:mail:prioritized 0 9 WITHSCORES',
        'ZRANGE bull:mail:delayed 0 9 WITHSCORES',
      ],
    ),
    Sidekiq: transcript(
      [
        `ZADD retry ${START / 1000 + 110.25} {"class":"InvoiceMailer","jid":"5f0c1e7a9b3d41c6e80a72df","retry_count":3}`,
        `ZADD retry ${START / 1000 + 20.5} {"class":"ReportJob","jid":"b81a44d0c2ee97350fa1c6b2","retry_count":1}`,
      ],
      ['ZRANGE retry 0 -1 WITHSCORES'],
    ),
  };
}

/** Runs BullMQ for `duration` ms, adding an urgent job every `interval` ms, and returns the script’s output. */
async function snapshotAfter(duration: number, interval: number, faults: readonly Fault[] = []): Promise<string> {
  const { lines, errors } = await run({
    ...DEFAULT_SETTINGS,
    startTime: START,
    duration: duration + 1000,
    faults,
    files: [
      { name: 'worker', source: WORKER },
      { name: 'producer', source: producer(interval) },
      { name: 'operator', source: OPERATOR, startAt: duration },
    ],
  });
  if (errors[0]) throw new Error(errors[0].message);
  return lines.find(({ process }) => process === 'operator')!.text;
}

/** Starts with `TIME`, so that the sample doesn’t age. */
function transcript(setup: readonly string[], commands: readonly string[]): string {
  const redis = new Redis({ now: () => START });
  for (const line of setup) redis.call(...line.split(' '));
  return ['TIME', ...commands]
    .map((line) => `127.0.0.1:6379> ${line}\n${formatReply(redis.call(...line.split(' ')))}`)
    .join('\n');
}
