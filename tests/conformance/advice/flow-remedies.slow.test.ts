/** The remedies for flows, on nested flows, several failed children, scheduled parents and ids with colons. */
import type { FlowJob, Job } from 'bullmq';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { cancelFlow, retryIfReady } from '../../helpers/remedies.ts';
import { closeAfterTest, step } from './mixed-queue.ts';

const TRIP = step('trip', {}, [step('booking', {}, [step('flight'), step('hotel')])]);

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app: LivedInQueue;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset().then(() => app.dropBacklog()));
  afterAll(() => app.stop());

  const load = async (id: string) => (await app.queue.getJob(id))!;
  const retry = async (id: string) => retryIfReady(await load(id), app.queue);
  const run = async (handler?: (job: Job) => unknown) => (await app.runReadyJobs(handler)).map(({ name }) => name);
  const addFlow = (flow: FlowJob) => closeAfterTest(new bullmq.FlowProducer(app.options)).add(flow);
  const takeJob = () => app.startWorker().getNextJob('token', { block: false });
  const makeDue = (id: string) => app.redis.zadd('bull:mail:delayed', 'XX', 1, id);

  async function retryTrip(): Promise<string[]> {
    for (const id of ['flight', 'booking', 'trip']) if (await (await load(id)).isFailed()) await retry(id);
    return run();
  }

  describe('retrying', () => {
    test('without the check, a parent starts although its second child has failed', async () => {
      await retry('wages');
      await run();
      await (await load('payroll')).retry();
      expect(await run(() => Promise.reject(new Error('unpaid')))).toEqual(['payroll']);
    });

    test('the check holds a parent back until both its failed children have completed', async () => {
      for (const child of ['wages', 'pensions']) {
        expect([await retry('payroll'), await retry(child), await retry('payroll')]).toEqual([false, true, false]);
        expect(await run()).toEqual([child]);
      }
      await retry('payroll');
      expect(await run()).toEqual(['payroll']);
      expect(await app.queue.getJobState('payroll')).toBe('completed');
    });

    test('the check holds a parent back when its failed children have been cleaned out', async () => {
      await app.queue.clean(0, 6, 'failed');
      expect([await load('wages'), await load('pensions')]).toEqual([undefined, undefined]);
      expect(await retry('payroll')).toBe(false);
    });

    test('a nested flow runs from the bottom up, and waits for its delayed child', async () => {
      expect([await retryTrip(), await retryTrip()]).toEqual([['flight'], []]);
      await makeDue('hotel');
      for (const id of ['hotel', 'booking', 'trip']) expect(await retryTrip()).toEqual([id]);
      expect(await app.queue.getJobState('trip')).toBe('completed');
    });

    test('a retried child releases a scheduler’s run, and the next run stays where it was', async () => {
      const scheduler = await app.queue.getJobScheduler('archive');
      await retry('upload');
      expect(await run()).toEqual(['upload', 'archive']);
      expect(await app.queue.getJobScheduler('archive')).toEqual(scheduler);
    });

    test('a retried child completes a flow that has colons in an id', async () => {
      await retry('approve');
      await makeDue('order:42:credit');
      expect(await run()).toEqual(['approve', 'order:42:credit', 'refund']);
    });
  });

  describe.each(['ignoreDependencyOnFailure', 'continueParentOnFailure'])('retrying a child with %s', (option) => {
    /** Fails `email`, which releases its parent. */
    async function releaseParent(options = {}): Promise<void> {
      await addFlow(step('dispatch', { attempts: 3, ...options }, [step('email', { [option]: true })]));
      const email = await takeJob();
      await email.moveToFailed(new Error('SMTP is down'), 'token', false);
    }

    test('without the check, a parent that is running does its work twice', async () => {
      await releaseParent();
      // A worker without a listener prints its errors.
      const print = vi.spyOn(console, 'error').mockImplementation(() => {});
      onTestFinished(() => print.mockRestore());
      const email = await load('email');
      const started = await run(async () => (await email.isFailed()) && email.retry());
      expect(started).toEqual(['dispatch', 'email', 'dispatch']);
      expect((await load('dispatch')).stacktrace).toEqual([expect.stringContaining('has pending dependencies')]);
    });

    test.each([{}, { removeOnComplete: true }])('the check lets a parent with %j run once', async (options) => {
      await releaseParent(options);
      const verdicts = [await retry('email')];
      expect(await run(async () => verdicts.push(await retry('email')))).toEqual(['dispatch']);
      expect([...verdicts, await retry('email')]).toEqual([false, false, true]);
      expect(await run()).toEqual(['email']);
      expect(await app.queue.getJobState('email')).toBe('completed');
    });

    test('the checks put the child first if the parent has failed too', async () => {
      await releaseParent({ attempts: 1 });
      await run(() => Promise.reject(new Error('no courier')));
      expect([await retry('email'), await retry('dispatch'), await run()]).toEqual([true, false, ['email']]);
      expect([await retry('dispatch'), await run()]).toEqual([true, ['dispatch']]);
      expect(await app.queue.getJobState('dispatch')).toBe('completed');
    });
  });

  describe('going on without a child', () => {
    test('a nested flow runs each remaining job once', async () => {
      await app.queue.remove('trip');
      await addFlow(TRIP);
      await run(({ id }) => id === 'flight' && Promise.reject(new Error('full')));
      await (await load('flight')).removeChildDependency();
      expect(await run()).toEqual(['booking', 'trip']);
    });

    test('a scheduler’s run is stranded, even if the child is then retried', async () => {
      const parentId = (await load('upload')).parent!.id!;
      await (await load('upload')).removeChildDependency();
      await retry('upload');
      expect(await run()).toEqual(['upload']);
      expect(await app.queue.getJobState(parentId)).toBe('waiting-children');
    });

    test('obliterating the child’s queue releases a parent in another queue', async () => {
      await app.queue.obliterate({ force: true });
      expect(await app.neighbour.getJobState('invoice')).toBe('waiting');
    });
  });

  describe('cancelling', () => {
    test.each([
      ['trip', ['booking', 'flight', 'hotel', 'trip']],
      ['payroll', ['payroll', 'pensions', 'wages']],
    ])('removing the failed top job %s deletes its whole flow and nothing else', async (top, ids) => {
      const changes = await app.changesFrom(() => app.queue.remove(top));
      expect(new Set(Object.keys(changes).map((key) => key.split(':')[1]))).toEqual(new Set(ids));
      expect(Object.values(changes).filter((change) => !change.endsWith('→ gone'))).toEqual([]);
    });

    test('without the wait, a job that is running below a failed one is deleted', async () => {
      await makeDue('hotel');
      const hotel = await takeJob();
      expect(await app.queue.remove('trip')).toBe(1);
      await expect(hotel.moveToCompleted(null, 'token', false)).rejects.toThrow('Missing key for job hotel');
    });

    test('with the pause, a running job finishes first, and no other job of the flow starts', async () => {
      const vital = { failParentOnFailure: true };
      const flow = step('order', {}, [step('fulfil', vital, [step('pay', vital), step('pack', vital), step('post')])]);
      const changes = await app.changesFrom(async () => {
        await addFlow(flow);
        const [pay, pack] = [await takeJob(), await takeJob()];
        await pay.moveToFailed(new Error('declined'), 'token', false);
        const cancelled = cancelFlow(app.queue, ['order', 'fulfil', 'pay', 'pack', 'post']);
        await vi.waitUntil(() => app.queue.isPaused());
        expect(await run()).toEqual([]);
        await pack.moveToCompleted(null, 'token', false);
        await cancelled;
      });
      expect([changes, await run()]).toEqual([{}, []]);
    });

    test('removeUnprocessedChildren() leaves a sibling in a nested flow to run', async () => {
      await (await load('trip')).removeUnprocessedChildren();
      await makeDue('hotel');
      expect(await run()).toEqual(['hotel']);
    });

    test('a cancelled child with colons in its id still runs, with no name', async () => {
      await app.queue.remove('refund');
      await makeDue('order:42:credit');
      expect(await app.runReadyJobs()).toMatchObject([{ id: 'order:42:credit', name: undefined }]);
    });
  });

  test.each([
    ['overtakes priority 1 despite the queue’s default', {}, ['child', 'parent', 'urgent']],
    ['waits its turn when each of its jobs has a priority', { priority: 1000 }, ['urgent', 'child', 'parent']],
  ])('a flow %s', async (_, options, order) => {
    const queue = closeAfterTest(new bullmq.Queue('mail', { ...app.options, defaultJobOptions: { priority: 1000 } }));
    await addFlow(step('parent', options, [step('child', options)]));
    await queue.add('urgent', {}, { priority: 1 });
    expect(await run()).toEqual(order);
  });

  test.each([
    ['isn’t retried despite the queue’s default attempts', {}, ['child']],
    ['is retried when each of its jobs has attempts', { attempts: 2 }, ['child', 'child', 'parent', 'parent']],
  ])('a flow %s', async (_, options, runs) => {
    const queue = closeAfterTest(new bullmq.Queue('mail', { ...app.options, defaultJobOptions: { attempts: 5 } }));
    await queue.waitUntilReady();
    await addFlow(step('parent', options, [step('child', options)]));
    expect(await run((job) => job.attemptsMade === 0 && Promise.reject(new Error('down')))).toEqual(runs);
  });
});
