/**
 * The tests of “Restore lost jobs” in `jobs-vanish.mdx`, and of that note's fix for the id counter. The steps always go
 * through all the records, which include survivors and finished jobs, with a worker running and a replica. The cases
 * that need a fake clock are in `recreated-scheduler.slow.test.ts`.
 */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect } from 'vitest';
import { DAY, HOUR } from '#lib/time.ts';
import { direct, test as deploymentTest, until } from '../../helpers/deployment.ts';
import { BULLMQ_VERSIONS, changesFrom } from '../../helpers/lived-in-queue.ts';
import { restoreLostJobs } from '../../helpers/remedies.ts';
import { step } from './mixed-queue.ts';
import { debounced, keepingLast, LATER, node, RecordedQueue, simple, throttled } from './recorded-queue.ts';

const OUTAGES = ['failover', 'restart'] as const;

const TRIP = step('trip', {}, [step('booking', {}, [step('flight'), step('hotel', LATER)])]);
const TRIP_REPLACED = ['flight', 'flight', 'hotel', 'booking', 'trip'];

/** Adds a job again from its record, with none of the other steps. */
function addAgain(shop, name, options = {}) {
  const { data, opts } = shop.records.job(name);
  return shop.queue.add(name, data, { ...opts, ...options });
}

/** Runs an action while the queue is paused, so that its jobs stay waiting. */
async function whilePaused(shop, action) {
  await shop.queue.pause();
  await action();
  await shop.queue.resume();
}

/** Adds a job whose handler keeps running until the returned function is called. */
async function startSlowJob(shop, name, add = () => shop.add(name, { jobId: name })) {
  const [started, finished] = [Promise.withResolvers(), Promise.withResolvers()];
  shop.onStart = (job) => job.name === name && (started.resolve(), finished.promise);
  await add();
  await started.promise;
  return finished.resolve;
}

/**
 * Makes `keepLastIfActive` create `save-2`, and runs an action while that job is waiting.
 * @param add defaults to adding `save-2` without recording it
 */
async function withKeptDuplicate(shop, action, add = () => shop.queue.add('save-2', {}, keepingLast('save'))) {
  const finishJob = await startSlowJob(shop, 'save-1', () => shop.add('save-1', keepingLast('save')));
  await add();
  await whilePaused(shop, async () => {
    finishJob();
    await until(async () => (await shop.queue.getActiveCount()) === 0);
    await action();
  });
}

/**
 * Ways to leave the key `save` pointing to a missing job. Each one keeps the job's hash, because BullMQ 6 would otherwise
 * replace the key itself.
 */
const DEAD_KEYS = {
  async 'a job whose work is done'(shop) {
    const finishJob = await startSlowJob(shop, 'save-1', () => shop.add('save-1', simple('save')));
    await shop.evict('active');
    const refused = once(shop.worker, 'error');
    finishJob();
    await refused;
  },
  async 'a job whose add() threw'(shop) {
    await shop.server.call('SET', 'bull:mail:events', 'oops');
    await expect(shop.add('save-1', simple('save'))).rejects.toThrow('WRONGTYPE');
    await shop.server.call('DEL', 'bull:mail:events');
  },
  'a job that keepLastIfActive created': (shop) =>
    withKeptDuplicate(shop, () => shop.server.call('DEL', 'bull:mail:wait', 'bull:mail:paused')),
};

async function addTrip(shop) {
  await shop.addFlow(TRIP);
  await shop.untilIdle();
}

/** The failover keeps `order` and its first child, but loses a second child and gives its id to a newer job. */
async function losePartOfFlow(shop) {
  const addLateChild = async (flow) => {
    const { id, name } = await shop.queue.add('late', {}, { ...LATER, parent: { id: 'order', queue: 'bull:mail' } });
    return { ...flow, children: [...flow.children, { id, name, children: [] }] };
  };
  await shop.addFlow(step('order', {}, [step('pay', { delay: DAY - HOUR })]));
  const record = shop.records.flows.at(-1);
  await shop.loseWrites('failover', async () => (record.top = await addLateChild(record.top)));
  expect(await shop.add('newer', LATER)).toBe(record.top.children[1].id);
  const addFlowAgain = record.addAgain;
  record.addAgain = async () => addLateChild(await addFlowAgain());
  return addFlowAgain;
}

describe.concurrent.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  const test = deploymentTest.extend({
    shop: async ({ app }, provide) => provide(await RecordedQueue.start(app, bullmq)),
  });

  describe('when nothing was lost', () => {
    test('the steps change nothing', async ({ shop }) => {
      expect(await changesFrom(shop.server, () => shop.restore())).toEqual({});
      expect(await shop.finish()).toEqual([]);
    });

    test.for(OUTAGES)('the steps change nothing after a %s', async (outage, { shop }) => {
      await shop.loseWrites(outage, () => {});
      expect(await changesFrom(shop.server, () => shop.restore())).toEqual({});
      expect(await shop.finish()).toEqual([]);
    });

    test('adding every unfinished job again repeats survivors, and runs stale and dropped jobs', async ({ shop }) => {
      const { jobs, done, failed } = shop.records;
      for (const { name, opts } of jobs.filter((job) => !done.includes(job.name) && !failed.has(job.name))) {
        if (opts.deduplication) await shop.queue.removeDeduplicationKey(opts.deduplication.id);
        await addAgain(shop, name, { jobId: opts.jobId ?? `restored-${name}` });
      }
      const extra = ['alert-again', 'draft-1', 'draft-2', 'reminder', 'sync', 'sync-again'];
      expect((await shop.finish()).toSorted()).toEqual(extra);
    });

    test('a throttled job that completed and was removed still throttles the next update', async ({ shop }) => {
      const options = { ...throttled('ping'), removeOnComplete: true };
      await shop.add('ping-1', options);
      await shop.untilIdle();
      await shop.restore();
      await shop.add('ping-2', options);
      expect(await shop.finish()).toEqual(['ping-1']);
    });

    test('a keepLastIfActive job that runs during the repair keeps its key, so an update waits for it', async ({
      shop,
    }) => {
      const finishJob = await startSlowJob(shop, 'save-1', () => shop.add('save-1', keepingLast('save')));
      await shop.add('save-2', keepingLast('save'));
      // The job started after the reader had waited for the running handlers.
      shop.records.running.clear();
      await shop.restore();
      await shop.add('save-3', keepingLast('save'));
      expect(await shop.queue.getWaitingCount()).toBe(0);
      finishJob();
      expect(await shop.finish()).toEqual(['save-1', 'save-3']);
    });

    test('a waiting job that keepLastIfActive created keeps its key, although it has no record', async ({ shop }) => {
      await withKeptDuplicate(shop, async () => {
        await shop.restore();
        await shop.add('save-3', keepingLast('save'));
      });
      expect(await shop.finish()).toEqual(['save-1', 'save-2']);
    });

    test('replacing a healthy flow repeats its completed child', async ({ shop }) => {
      const [{ top, addAgain: addFlowAgain }] = shop.records.flows;
      await shop.queue.remove(top.id);
      await addFlowAgain();
      expect(await shop.finish()).toEqual(['charge']);
    });
  });

  describe.each(OUTAGES)('after a %s', (outage) => {
    /** Loses a job, and gives its automatic id to a newer one. */
    async function reuseId(shop, options = {}) {
      await shop.loseWrites(outage, () => shop.add('lost', { ...LATER, ...options }));
      const id = await shop.add('newer', { ...LATER, ...options });
      expect(shop.records.job('lost').id).toBe(id);
      return id;
    }

    test('removing a lost job’s id deletes a newer job', async ({ shop }) => {
      await shop.queue.remove(await reuseId(shop));
      await addAgain(shop, 'lost');
      expect(await shop.finish()).toEqual(['lost']);
    });

    test('the steps add only the lost jobs, with their options and due times', async ({ shop }) => {
      await shop.loseWrites(outage, async () => {
        await shop.add('lost', { ...LATER, priority: 5, attempts: 3 });
        await shop.add('named', { ...LATER, jobId: 'named' });
        await shop.add('done');
        await shop.untilIdle();
      });
      await shop.add('newer', LATER);
      shop.records.job('lost').dueAt -= HOUR;
      const added = { 'mail:restored-lost': 'new → delayed', 'mail:named': 'new → delayed' };
      expect(await changesFrom(shop.server, () => shop.restore())).toEqual(added);
      const { timestamp, delay, opts, data } = await shop.queue.getJob('restored-lost');
      expect((timestamp + delay) / HOUR).toBeCloseTo(shop.records.job('lost').dueAt / HOUR);
      expect({ opts, data }).toMatchObject({ opts: { priority: 5, attempts: 3 }, data: { for: 'lost' } });
      expect((await shop.finish()).toSorted()).toEqual(['done', 'lost', 'named', 'newer']);
    });

    test.for([
      ['its old id deletes a newer job', true, ['lost']],
      ['the id in its record keeps the newer job', false, ['newer']],
    ])('cancelling a restored job by %s', async ([, usesOldId, runs], { shop }) => {
      const oldId = await reuseId(shop);
      await shop.restore();
      await shop.queue.remove(usesOldId ? oldId : shop.records.job('lost').id);
      expect(await shop.finish()).toEqual(runs);
    });

    test.for([
      ['following step 1 deletes', false, ['lost']],
      ['skipping step 1 keeps', true, ['lost', 'newer']],
    ])('%s a job that takes the id just after the reader’s check', async ([, isAfterFailover, runs], { shop }) => {
      await shop.loseWrites(outage, () => shop.add('lost', LATER));
      const { queue, records } = shop;
      const lostId = records.job('lost').id;
      let newer;
      const addNewer = () => (newer ??= queue.add('newer', {}, LATER));
      const racing = Object.create(queue);
      racing.remove = async (id) => (id === lostId && (await addNewer()), queue.remove(id));
      await restoreLostJobs(racing, records, { isAfterFailover });
      await addNewer();
      expect((await shop.finish()).toSorted()).toEqual(runs);
    });

    test('the steps keep the deduplication key of a newer job that has the lost job’s id', async ({ shop }) => {
      await reuseId(shop, simple('refresh'));
      await shop.restore();
      await shop.add('duplicate', { ...LATER, ...simple('refresh') });
      expect(await shop.finish()).toEqual(['newer']);
    });

    test('a lost debounced job replaces its successor if it is added again', async ({ shop }) => {
      await shop.loseWrites(outage, () => shop.add('edit-1', debounced('edit')));
      await shop.add('edit-2', debounced('edit'));
      await addAgain(shop, 'edit-1', { jobId: 'restored-edit-1' });
      expect(await shop.finish()).toEqual(['edit-1']);
    });

    test('the steps run only the latest debounced job, whether it survived or not', async ({ shop }) => {
      await shop.add('note-1', debounced('note'));
      await shop.loseWrites(outage, async () => {
        await shop.add('edit-1', debounced('edit'));
        for (const name of ['note-2', 'note-3']) await shop.add(name, debounced('note'));
      });
      await shop.add('edit-2', debounced('edit'));
      await shop.restore();
      expect((await shop.finish()).toSorted()).toEqual(['edit-2', 'note-3']);
    });

    test('an update that arrives while a restored keepLastIfActive job runs waits for it', async ({ shop }) => {
      await shop.worker.pause();
      await shop.loseWrites(outage, () => shop.add('save-1', keepingLast('save')));
      await shop.restore();
      const finishJob = await startSlowJob(shop, 'save-1', () => shop.worker.resume());
      await shop.add('save-2', keepingLast('save'));
      expect(await shop.queue.getWaitingCount()).toBe(0);
      finishJob();
      expect(await shop.finish()).toEqual(['save-1', 'save-2']);
    });

    test('the steps restore a throttled job in a later window, but not the adds that it dropped', async ({ shop }) => {
      await shop.loseWrites(outage, async () => {
        for (const name of ['ping-1', 'ping-2']) await shop.add(name, { ...LATER, ...throttled('ping') });
      });
      await shop.add('other');
      await shop.add('ping-3', { ...LATER, ...throttled('ping') });
      await shop.restore();
      await shop.add('ping-4', { ...LATER, ...throttled('ping') });
      expect((await shop.finish()).toSorted()).toEqual(['other', 'ping-1', 'ping-3']);
    });

    test.for([
      ['twice if it is added again immediately', (shop) => addAgain(shop, 'slow'), ['slow', 'slow']],
      ['once if the reader waits for it', (shop) => shop.restore(), ['slow']],
    ])('a lost job whose handler is still running does its work %s', async ([, restore, runs], { shop }) => {
      let finishJob;
      await shop.loseWrites(outage, async () => (finishJob = await startSlowJob(shop, 'slow')));
      const restoring = restore(shop);
      // Long enough for the steps to reach the job if they didn't wait.
      await Promise.race([restoring, sleep(500)]);
      finishJob();
      await restoring;
      expect(await shop.finish()).toEqual(runs);
    });
  });

  describe('after eviction', () => {
    test.for([{}, { jobId: 't:1:o' }, simple('order'), throttled('order'), debounced('order')])(
      'a job runs once whether it lost its hash or its entry in delayed: %j',
      async (options, { shop }) => {
        await shop.evict(await shop.add('order', { ...options, ...LATER }));
        await shop.restore();
        await shop.evict('delayed');
        await shop.restore();
        // The set also held the last child of an older flow, so its first child runs again.
        expect((await shop.finish()).toSorted()).toEqual(['charge', 'order']);
      },
    );

    test.for([
      ['runs twice if it is only added again', {}, (shop) => addAgain(shop, 'order'), 2],
      ['never runs if its deduplication key remains', throttled('order'), (shop) => addAgain(shop, 'order'), 0],
      ['runs once after the steps', simple('order'), (shop) => shop.restore(), 1],
    ])('a waiting job that lost its hash %s', async ([, options, restore, runs], { shop }) => {
      await whilePaused(shop, async () => {
        await shop.evict(await shop.add('order', { jobId: 'order', ...options }));
        await restore(shop);
      });
      expect(await shop.finish()).toEqual(Array(runs).fill('order'));
    });

    test('the steps leave finished jobs alone when the completed set is lost', async ({ shop }) => {
      await shop.evict('completed');
      expect(await changesFrom(shop.server, () => shop.restore())).toEqual({});
    });

    test('a job is restored although its empty leftover has run', async ({ shop }) => {
      await whilePaused(shop, async () => shop.evict(await shop.add('order', { jobId: 'order' })));
      await shop.untilIdle();
      await shop.restore();
      expect(await shop.finish()).toEqual(['order']);
    });

    test.for([
      ['is lost if it is added although remove() returned 0', (shop) => addAgain(shop, 'order'), []],
      ['runs once if step 1 is repeated', (shop) => shop.restore(), ['order']],
    ])('a job whose id a worker is holding %s', async ([, restore, runs], { app, shop }) => {
      await shop.worker.pause();
      await shop.evict(await shop.add('order', { jobId: 'order' }));
      const other = app.worker(direct(shop.server), { autorun: false });
      const empty = await other.getNextJob('token', { block: false });
      expect(await shop.queue.remove('order')).toBe(0);
      const restoring = restore(shop);
      await Promise.race([restoring, sleep(500)]);
      await empty.moveToCompleted(null, 'token', false);
      await restoring;
      await shop.worker.resume();
      expect(await shop.finish()).toEqual(runs);
    });

    test('a job that lost its hash while it ran isn’t repeated, and stops blocking its duplicates', async ({
      shop,
    }) => {
      const options = simple('order');
      shop.onStart = ({ name }) => name === 'order' && shop.evict('order');
      await shop.add('order', { jobId: 'order', ...options });
      await until(() => shop.records.done.includes('order'));
      await shop.restore();
      // The check for stalled jobs would take up to a minute to move its id out of `active`.
      await shop.server.call('LREM', 'bull:mail:active', '0', 'order');
      await shop.add('next-order', options);
      expect(await shop.finish()).toEqual(['order', 'next-order']);
    });

    test.for([
      ['is ignored if it is added with its old id', (shop) => addAgain(shop, 'order'), []],
      ['runs if it is added with a new id', (shop) => shop.restore(), ['order']],
    ])('a deduplicated job whose hash survived %s', async ([, restore, runs], { shop }) => {
      await shop.add('order', { ...LATER, ...simple('order'), jobId: 'order' });
      await shop.server.call('ZREM', 'bull:mail:delayed', 'order');
      await shop.queue.removeDeduplicationKey('order');
      await restore(shop);
      expect(await shop.finish()).toEqual(runs);
    });

    test.for([
      ['its hash', (id) => ['DEL', `bull:mail:${id}`]],
      ['its entry in delayed', (id) => ['ZREM', 'bull:mail:delayed', id]],
    ])(
      'an overdue debounced job that lost %s is delayed again, so an update replaces it',
      async ([, lose], { shop }) => {
        await shop.server.call(...lose(await shop.add('edit-1', debounced('edit'))));
        shop.records.job('edit-1').dueAt -= DAY;
        await shop.restore();
        await shop.untilIdle();
        await shop.add('edit-2', debounced('edit'));
        expect(await shop.finish()).toEqual(['edit-2']);
      },
    );

    test('a lost debounced job isn’t added again after a later update has run', async ({ shop }) => {
      const briefly = debounced('edit', 50);
      const untilKeyExpires = () => until(async () => !(await shop.queue.getDeduplicationJobId('edit')));
      await whilePaused(shop, async () => shop.evict(await shop.add('edit-1', briefly)));
      await untilKeyExpires();
      await shop.add('edit-2', briefly);
      await until(() => shop.records.done.includes('edit-2'));
      await shop.restore();
      await untilKeyExpires();
      await shop.add('edit-3', briefly);
      await until(() => shop.records.done.includes('edit-3'));
      expect(await shop.finish()).toEqual(['edit-2', 'edit-3']);
    });

    test('a lost throttled job runs once, and its key still throttles the next update', async ({ shop }) => {
      await shop.evict(await shop.add('ping-1', { ...LATER, ...throttled('ping') }));
      await shop.restore();
      await shop.add('ping-2', throttled('ping'));
      expect(await shop.finish()).toEqual(['ping-1']);
    });

    test('a lost keepLastIfActive duplicate is restored, and its key stops blocking later updates', async ({
      shop,
    }) => {
      const evictDuplicate = async () => shop.evict(await shop.queue.getDeduplicationJobId('save'));
      await withKeptDuplicate(shop, evictDuplicate, () => shop.add('save-2', keepingLast('save')));
      await shop.untilIdle();
      await shop.restore();
      await shop.untilIdle();
      await shop.add('save-3', keepingLast('save'));
      expect(await shop.finish()).toEqual(['save-1', 'save-2', 'save-3']);
    });

    test('an old keepLastIfActive duplicate can run after the job that the steps add', async ({ shop }) => {
      const finishJob = await startSlowJob(shop, 'save-1', () => shop.add('save-1', keepingLast('save')));
      await shop.queue.add('save-2', {}, keepingLast('save'));
      await shop.evict('active');
      finishJob();
      await shop.add('save-3', keepingLast('save'));
      await shop.restore();
      expect(await shop.finish()).toEqual(['save-1', 'save-3', 'save-2']);
    });

    test.for([{ every: 200 }, { pattern: '* * * * * *' }])(
      'a scheduler that came back without its name runs again with the settings in the code: %j',
      async (schedule, { shop }) => {
        const template = { name: 'tick', data: { for: 'tick' }, opts: { attempts: 2 } };
        await whilePaused(shop, async () => {
          await shop.records.addScheduler(shop.queue, 'ticker', schedule, template);
          await shop.evict('repeat:ticker');
        });
        // The worker recreates part of the hash when it picks up the run, and then fails to schedule the next one.
        const stored = await until(() => shop.queue.getJobScheduler('ticker'));
        expect(stored.name).toBeUndefined();

        const runs = [];
        shop.onStart = (job) => runs.push(job);
        await shop.restore();
        await until(() => runs.length >= 2);
        expect(runs.slice(0, 2)).toMatchObject([template, template]);
        expect(await shop.queue.getJobScheduler('ticker')).toMatchObject({ ...schedule, name: 'tick' });
      },
    );

    test.for([
      ['its pending run', ['delayed']],
      ['its definition', ['repeat', 'repeat:digest', 'delayed']],
    ])('a scheduler that lost %s gets one pending run', async ([, keys], { shop }) => {
      await shop.evict(...keys);
      await shop.restore();
      await shop.drain();
      const { next } = await shop.queue.getJobScheduler('digest');
      expect(await shop.queue.getRanges(['delayed'], 0, -1)).toEqual([`repeat:digest:${next}`]);
    });
  });

  describe.each(Object.entries(DEAD_KEYS))('the dead deduplication key of %s', (_, loseJob) => {
    test.for([
      ['blocks the next update if it is left alone', () => {}, 0],
      ['lets the next update through after the steps', (shop) => shop.restore(), 1],
    ])('%s', async ([, restore, runs], { shop }) => {
      await loseJob(shop);
      await restore(shop);
      const before = [...shop.records.done];
      await shop.add('update', shop.records.deduplications.get('save'));
      await shop.untilIdle();
      expect(shop.records.done).toEqual([...before, ...Array(runs).fill('update')]);
    });
  });

  describe('after the id counter is evicted', () => {
    const NEW_JOBS = ['a', 'b', 'c', 'd', 'e'];

    /** The new jobs get the ids 1 to 5 unless the counter has moved on. Job 1 has completed, and 5 is `reminder`. */
    async function addNewJobs(shop) {
      for (const name of NEW_JOBS) await shop.add(name, LATER);
    }

    test('a new job overwrites a survivor, and one with a completed job’s id is cleaned up', async ({ shop }) => {
      await shop.evict('id');
      await addNewJobs(shop);
      expect(await shop.queue.getJobState(shop.records.job('a').id)).toBe('completed');
      await shop.queue.clean(0, 1000, 'completed');
      expect(await shop.finish()).toEqual(['b', 'c', 'd', 'e', 'lost reminder']);
    });

    test('adding a billion to the counter keeps new jobs and survivors apart', async ({ shop }) => {
      await shop.evict('id');
      await shop.server.call('INCRBY', 'bull:mail:id', '1000000000');
      await addNewJobs(shop);
      expect(shop.records.job('a').id).toBe('1000000001');
      await shop.queue.clean(0, 1000, 'completed');
      expect(await shop.finish()).toEqual(NEW_JOBS);
    });

    test('the steps restore jobs that had already collided, but leave an id that another job has', async ({ shop }) => {
      await shop.evict('id');
      await addNewJobs(shop);
      await shop.server.call('INCRBY', 'bull:mail:id', '1000000000');
      await shop.restore();
      expect(await shop.queue.getJobs(['delayed'])).toEqual(
        expect.arrayContaining([
          expect.objectContaining({ name: 'e', id: '5' }),
          expect.objectContaining({ name: 'reminder', id: 'restored-reminder' }),
        ]),
      );
      await shop.queue.clean(0, 1000, 'completed');
      expect((await shop.finish()).toSorted()).toEqual(NEW_JOBS);
    });
  });

  describe('a flow', () => {
    test('runs without its lost child if that child is removed on its own', async ({ shop }) => {
      await addTrip(shop);
      await shop.server.call('ZREM', 'bull:mail:delayed', 'hotel');
      await shop.queue.remove('hotel');
      expect(await shop.finish()).toEqual(['flight', 'booking', 'trip']);
    });

    test.for(['trip', 'booking', 'hotel'])('is replaced once after it loses the hash of %s', async (id, { shop }) => {
      await addTrip(shop);
      await shop.evict(id);
      await shop.restore();
      expect(await shop.finish()).toEqual(TRIP_REPLACED);
    });

    test('is left alone if it only lost a child that had completed', async ({ shop }) => {
      await addTrip(shop);
      await shop.evict('flight');
      await shop.restore();
      expect(await shop.finish()).toEqual(['flight', 'hotel', 'booking', 'trip']);
    });

    test('is replaced by a later check if a lost link leaves its parent stuck', async ({ shop }) => {
      await addTrip(shop);
      await shop.evict('booking:dependencies');
      await shop.restore();
      expect(await shop.finish()).toEqual(['flight', 'hotel']);
      await shop.restore();
      expect(await shop.finish()).toEqual(['flight', 'hotel', 'flight', 'hotel', 'booking', 'trip']);
    });

    test('is restored once, in order, when a failover loses all of it behind a rate limit', async ({ shop }) => {
      const backlog = Array.from({ length: 10 }, (_, n) => `backlog-${n}`);
      await shop.loseWrites('failover', () => shop.addFlow(node('order', {}, node('wrap', {}, node('pay', LATER)))));
      await shop.queue.setGlobalRateLimit(1, 50);
      for (const name of backlog) await shop.add(name);
      await shop.restore();
      await shop.restore();
      expect(await shop.finish()).toEqual([...backlog, 'pay', 'wrap', 'order']);
    });

    test('runs without a child that a failover lost, even if it is added again', async ({ shop }) => {
      const addFlowAgain = await losePartOfFlow(shop);
      await addFlowAgain();
      expect(await shop.finish()).toEqual(['pay', 'order', 'newer']);
    });

    test('is replaced when a failover loses a child, and the job that took the child’s id is kept', async ({
      shop,
    }) => {
      await losePartOfFlow(shop);
      await shop.restore();
      expect(await shop.finish()).toEqual(['pay', 'newer', 'late', 'order']);
    });
  });
});
