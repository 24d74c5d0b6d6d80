/** The server’s clock dates the events, so these jobs really are late. The tests run at the same time to share the wait. */
import { setTimeout as sleep } from 'node:timers/promises';
import * as four from 'bullmq-4';
import { afterAll, beforeAll, describe, test } from 'vitest';
import { SECOND } from '#lib/time.ts';
import { Deployment, direct, until } from '#tests/helpers/deployment.ts';
import { BULLMQ_VERSIONS } from '#tests/helpers/lived-in-queue.ts';
import { serialiseSnapshot } from '../snapshot/schema.ts';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { takeSnapshot } from '../testing/take-snapshot.ts';

/** Just over the longest wait that is prompt. */
const GAP = 11.5 * SECOND;
/** Just over the wait from which a job that wasn’t delayed is reported. */
const OUTAGE = 62 * SECOND;
const VERSIONS = [...BULLMQ_VERSIONS, { version: '4', bullmq: four }];

const app = new Deployment();
let servers;
beforeAll(async () => {
  servers = await app.replicatedPair();
});
afterAll(() => app.close());

/** Opens a queue of its own. Its snapshots come from the replica, which also shows that the script writes nothing. */
function openQueue(bullmq, name) {
  const connection = direct(servers.primary);
  const queue = app.own(new bullmq.Queue(name, { connection }), (own) => own.close());
  const work = (handler = async () => {}, options = {}) =>
    app.own(new bullmq.Worker(name, handler, { connection, ...options }), (own) => own.close());
  async function diagnoseAfter(completed, isRemoved = false) {
    const snapshot = await until(async () => {
      const taken = await takeSnapshot(servers.replica, name, 'bull');
      const isDone = isRemoved
        ? taken.history.startsWith('c') && taken.keys.wait.count + taken.keys.active.count === 0
        : taken.keys.completed.count >= completed;
      return isDone && taken;
    });
    const [{ diagnoses, vitals }] = diagnoseText(
      serialiseSnapshot({ ...snapshot, now: snapshot.events.newest }),
    ).subjects;
    const late = diagnoses.find(({ id }) => id === 'started-late');
    return { late, sign: vitals.find(({ label }) => label === 'Jobs start promptly') };
  }
  return { queue, work, diagnoseAfter, forgetEvents: () => servers.primary.call('DEL', `bull:${name}:events`) };
}

const remind = (queue, options = {}) => queue.add('remind', {}, { delay: 100, ...options });

const send = (queue, count, opts = {}) => queue.addBulk(Array.from({ length: count }, () => ({ name: 'send', opts })));

const LATE = {
  'more reminders than the sample holds': async ({ queue, work }) => {
    for (let i = 0; i < 90; i++) await remind(queue);
    await sleep(GAP);
    work();
    await until(async () => (await queue.getCompletedCount()) === 90);
    await send(queue, 12);
    return { completed: 102, evidence: 'stayed in `delayed`' };
  },
  'an hourly scheduler that is upserted at boot': async ({ queue, work }) => {
    const repeat = { every: 3_600_000, startDate: Date.now() + 200 };
    // BullMQ 4 has no upsert, and its runs are on the hour, so this one is due in a second instead.
    const upsert = () =>
      queue.upsertJobScheduler?.('report', repeat) ??
      queue.add('report', {}, { repeat: { pattern: '* * * * * *', limit: 1 } });
    await upsert();
    await sleep(GAP + SECOND);
    await upsert();
    work();
    return { completed: 1, evidence: 'Job `repeat:' };
  },
  'a slow deploy': async ({ queue, work }) => {
    for (let i = 0; i < 20; i++) await remind(queue);
    await sleep(GAP);
    work();
    return { completed: 20, evidence: 'stayed in `delayed`' };
  },
  'one long job': async ({ queue, work }) => {
    await queue.add('export', {});
    const isQueued = Promise.withResolvers();
    work(async ({ name }) => name === 'export' && isQueued.promise.then(() => sleep(GAP)));
    await until(async () => (await queue.getActiveCount()) === 1);
    await remind(queue);
    isQueued.resolve();
    return { completed: 2, evidence: 'when job `1` finished' };
  },
  'a missed scheduled run': async ({ queue, work }) => {
    const repeat = { pattern: '* * * * * *', limit: 1 };
    await (queue.upsertJobScheduler?.('tick', repeat) ?? queue.add('tick', {}, { repeat }));
    await sleep(GAP + SECOND);
    work();
    return { completed: 1, evidence: 'Job `repeat:' };
  },
};

/** Each stops jobs from starting, and returns the function that ends the outage. */
const OUTAGES = {
  down: async ({ work }) => work,
  'down, and then rate-limited':
    async ({ work }) =>
    () =>
      work(undefined, { limiter: { max: 4, duration: 1000 } }),
  paused: async ({ queue, work }) => {
    await queue.pause();
    work();
    return () => queue.resume();
  },
  busy: async ({ queue, work }) => {
    const done = Promise.withResolvers();
    await queue.add('export', {});
    work(async ({ name }) => name === 'export' && done.promise);
    await until(async () => (await queue.getActiveCount()) === 1);
    return done.resolve;
  },
};

const POSTPONED = {
  'changeDelay()': async ({ queue, work }) => {
    await (await remind(queue)).changeDelay(GAP);
    work();
  },
  'a backoff': async ({ queue, work }) => {
    await remind(queue, { attempts: 2, backoff: GAP });
    let runs = 0;
    work(async () => runs++ === 0 && Promise.reject(new Error('refused')));
    await until(async () => runs === 1 && (await queue.getDelayedCount()) === 1);
  },
  'moveToDelayed()': async ({ queue, work }, { DelayedError }) => {
    await remind(queue);
    let runs = 0;
    work(async (job, token) => {
      if (runs++ > 0) return;
      await job.moveToDelayed(Date.now() + GAP, token);
      throw new DelayedError();
    });
    await until(async () => runs === 1 && (await queue.getDelayedCount()) === 1);
  },
};

describe.concurrent.each(VERSIONS)('BullMQ $version', ({ bullmq, version }) => {
  const open = (name) => openQueue(bullmq, `${version} ${name}`);

  test('reports late jobs, but not postponed or removed ones, and says when their events are gone', async ({
    expect,
  }) => {
    const late = Object.entries(LATE).map(async ([name, start]) => {
      const mail = open(name);
      const { completed, evidence } = await start(mail);
      const result = await mail.diagnoseAfter(completed);
      expect(result.late?.evidence.join(' '), name).toContain(evidence);
      expect(result.sign.value, name).toMatch(/^A recent job started \d+ s late$/);
    });
    const postponed = Object.entries(POSTPONED).flatMap(([name, start]) =>
      [true, false].map(async (hasEvents) => {
        const mail = open(`${name} ${hasEvents}`);
        await start(mail, bullmq);
        if (!hasEvents) await mail.forgetEvents();
        const { sign } = await mail.diagnoseAfter(1);
        expect(sign, name).toMatchObject(
          hasEvents ? { state: 'fine' } : { state: 'unknown', value: expect.stringContaining('uncertain') },
        );
      }),
    );
    const plain = Object.entries(OUTAGES).map(async ([name, stop]) => {
      const mail = open(name);
      const restart = await stop(mail);
      for (let i = 0; i < 12; i++) {
        await send(mail.queue, 1);
        await sleep(OUTAGE / 12);
      }
      await restart();
      const count = name === 'busy' ? 13 : 12;
      // With a limiter, jobs are still waiting at this point.
      expect((await mail.diagnoseAfter(2)).late?.severity, name).toBe('warning');
      await mail.diagnoseAfter(count);
      await send(mail.queue, 1);
      const result = await mail.diagnoseAfter(count + 1);
      expect(result.late, name).toMatchObject({
        severity: 'warning',
        title: expect.stringMatching(/^A job waited 1 min/),
      });
      expect(result.late.fix.includes('long jobs'), name).toBe(name === 'busy');
    });
    const shortOutage = async () => {
      const mail = open('short outage');
      await send(mail.queue, 5);
      await sleep(GAP);
      mail.work();
      expect((await mail.diagnoseAfter(5)).late?.severity).toBe('note');
    };
    const overtaken = [0, 100].map(async (delay) => {
      const mail = open(`overtaken ${delay}`);
      await mail.queue.add('digest', {}, { priority: 10, delay });
      await send(mail.queue, 1, { priority: 1 });
      const end = Date.now() + OUTAGE;
      let started = 0;
      mail.work(async () => {
        started += 1;
        if (Date.now() < end) await sleep(SECOND).then(() => send(mail.queue, 1, { priority: 1 }));
      });
      await sleep(OUTAGE);
      await until(async () => (await mail.queue.getJobState('1')) === 'completed');
      expect((await mail.diagnoseAfter(started)).late?.evidence.join(' ')).toContain('more urgent jobs overtook it');
    });
    const starving = async () => {
      const mail = open('promoted');
      await (await mail.queue.add('digest', {}, { priority: 9, delay: 3_600_000 })).promote();
      await send(mail.queue, 2, { priority: 1 });
      await sleep(2 * SECOND);
      await mail.forgetEvents();
      const worker = mail.work(() => sleep(SECOND).then(() => send(mail.queue, 1, { priority: 1 })));
      const { sign } = await mail.diagnoseAfter(13);
      await worker.close();
      expect(sign.value).toMatch(/at least \d+ s \(and up to \d+ s\)/);
    };
    const punctual = async () => {
      const mail = open('removed');
      await send(mail.queue, 120, { removeOnComplete: true });
      mail.work();
      expect((await mail.diagnoseAfter(0, true)).sign.state).toBe('fine');
      const hourly = open('new scheduler');
      hourly.work();
      await (hourly.queue.upsertJobScheduler?.('report', { every: 3_600_000 }) ?? send(hourly.queue, 1));
      expect((await hourly.diagnoseAfter(1)).sign.state).toBe('fine');
    };
    await Promise.all([...late, ...postponed, ...plain, ...overtaken, shortOutage(), starving(), punctual()]);
  }, 150_000);
});

/** Each makes some jobs wait, and returns how many jobs complete and what the finding should say. */
const HELD = {
  'a global rate limit': async ({ queue, work }, opts) => {
    await queue.setGlobalRateLimit(10, 20 * SECOND);
    await send(queue, 15, opts);
    work();
    return [15, /^note: The global rate limit held/];
  },
  'a global rate limit with a short window': async ({ queue, work }, opts) => {
    await queue.setGlobalRateLimit(3, 2 * SECOND);
    await send(queue, 27, opts);
    work();
    return [27, /^note: The global rate limit held/];
  },
  'a worker’s limiter': async ({ queue, work }, opts) => {
    await send(queue, 15, opts);
    work(undefined, { limiter: { max: 10, duration: 20 * SECOND } });
    return [15, /^note: A rate limit or an outage may have held/];
  },
  'an outage under a limit that was never reached': async ({ queue, work }, opts) => {
    await queue.setGlobalRateLimit(1000, 60 * SECOND);
    await send(queue, 15, opts);
    await sleep(GAP);
    work();
    return [15, /^note: (?:A job waited|Delayed jobs started).* Check in your logs/];
  },
  'a global concurrency': async ({ queue, work }, opts) => {
    await queue.setGlobalConcurrency(1);
    await queue.add('export', {});
    await send(queue, 3, opts);
    work(async ({ name }) => name === 'export' && sleep(GAP), { concurrency: 10 });
    return [4, /global concurrency limit.*Adding workers won’t help/];
  },
  'a pause that 140 jobs followed': async ({ queue, work }, opts) => {
    await queue.pause();
    work();
    await send(queue, 140, opts);
    await sleep(GAP);
    await queue.resume();
    return [140, /The queue was paused/];
  },
};

test.concurrent.for(BULLMQ_VERSIONS)(
  'BullMQ $version names the limit or the pause that held jobs back',
  { timeout: 150_000 },
  async ({ bullmq, version }, { expect }) => {
    const cases = Object.entries(HELD).flatMap(([name, start]) =>
      [0, 100].map(async (delay) => {
        const mail = openQueue(bullmq, `${version} ${name} ${delay}`);
        const [completed, words] = await start(mail, { delay });
        const { severity, title, evidence, fix } = (await mail.diagnoseAfter(completed)).late ?? {};
        expect(`${severity}: ${title} ${evidence} ${fix}`, `${name}, with a delay of ${delay}`).toMatch(words);
      }),
    );
    await Promise.all(cases);
  },
);
