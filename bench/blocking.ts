// Measures how long BullMQ calls block a private Redis server: the longest SLOWLOG entry that each call causes.
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';
import { RealRedis } from '#tests/helpers/real-redis.ts';

const JOBS = 100_000;
const BATCH = 1000;
const RUNS = 5;

const real = await RealRedis.start(null, '--slowlog-log-slower-than', '10', '--slowlog-max-len', '1000000');
const redis = new Redis(real.socketPath);
const queue = new Queue('mail', { connection: redis });

const CALLS: Readonly<Record<string, () => Promise<unknown>>> = {
  'getJobCounts()': () => queue.getJobCounts(),
  'getDelayed(0, 99)': () => queue.getDelayed(0, 99),
  'getDelayed()': () => queue.getDelayed(),
  'SCAN 0 COUNT 1000': () => redis.scan(0, 'COUNT', BATCH),
  'KEYS *': () => redis.keys('*'),
  'drain(true)': () => queue.drain(true),
};

async function refill(): Promise<void> {
  for (let size = await queue.getDelayedCount(); size < JOBS; size += BATCH) {
    await queue.addBulk(
      Array.from({ length: BATCH }, (_, i) => ({
        name: 'email',
        data: { user: size + i },
        opts: { delay: 3_600_000 + size + i },
      })),
    );
  }
}

/** In ms. A command that is too quick for the log counts as 0. */
async function measureLongestCommand(call: () => Promise<unknown>): Promise<number> {
  await redis.slowlog('RESET');
  await call();
  const entries = (await redis.slowlog('GET', -1)) as [id: number, at: number, micros: number, words: string[]][];
  return entries.reduce((max, [, , micros, [name]]) => (name === 'slowlog' ? max : Math.max(max, micros / 1000)), 0);
}

try {
  const allocator = /mem_allocator:(\S+)/.exec(await redis.info('memory'))?.[1];
  console.log(`${real.name} (${allocator}), ${JOBS} delayed jobs, ${RUNS} runs`);
  for (const [name, call] of Object.entries(CALLS)) {
    const times: number[] = [];
    for (let run = 0; run < RUNS; run++) {
      await refill();
      times.push(await measureLongestCommand(call));
    }
    console.log(`${name.padEnd(28)}best ${Math.min(...times)} ms, worst ${Math.max(...times)} ms`);
  }
} finally {
  await queue.close();
  redis.disconnect();
  await real.stop();
}
