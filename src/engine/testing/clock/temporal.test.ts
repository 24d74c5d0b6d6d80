import { Queue, Worker } from 'bullmq';
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DAY } from '#lib/time.ts';
import { createRedis } from '../create-redis.ts';

const readToFake = (path) => /toFake: \[([^\]]+)\]/.exec(readFileSync(path, 'utf8'))[1].match(/\w+/g);

test.each(['src/engine/testing/README.md', 'examples/starter/test/mail.test.js'])(
  'with the set-up in %s, advance() moves Temporal.Now',
  async (path) => {
    vi.useFakeTimers({ now: Date.UTC(2030, 0, 1), toFake: readToFake(path) });
    const redis = createRedis();
    const dates = [];
    const { connection } = redis;
    const queue = new Queue('mail', { connection });
    const worker = new Worker('mail', async () => void dates.push(`${Temporal.Now.plainDateISO('UTC')}`), {
      connection,
    });
    onTestFinished(async () => {
      await Promise.all([worker.close(true), queue.close()]);
      await redis.close();
      vi.useRealTimers();
    });
    await queue.add('remind', {}, { delay: 30 * DAY });
    await redis.advance(31 * DAY);
    expect([dates, `${Temporal.Now.instant()}`]).toEqual([['2030-01-31'], '2030-02-01T00:00:00Z']);
  },
);
