/** The field note on a parent that waits for a failed child, on a queue that already holds data. */
import { once } from 'node:events';
import type { FlowJob, Job } from 'bullmq';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { loadRecipe } from '../../helpers/recipe.ts';

const findBlockingChildren = loadRecipe('fix-stuck-parent');

const node = (id: string, opts = {}, children: FlowJob[] = []): FlowJob => ({
  name: id,
  queueName: 'mail',
  opts: { jobId: id, ...opts },
  children,
});
const label = (opts = {}) => node('label', { lifo: true, ...opts });

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  let app: LivedInQueue;
  beforeAll(async () => {
    app = await LivedInQueue.start(bullmq);
  });
  beforeEach(() => app.reset());
  afterAll(() => app.stop());

  const blockingIds = async () =>
    ((await findBlockingChildren(app.queue, app.redis)) as Job[]).map(({ id }) => id).toSorted();
  const getJob = async (id: string) => (await app.queue.getJob(id))!;
  const takeJob = () => app.startWorker().getNextJob('token', { block: false });

  /** Adds a flow and fails its child `label`, which jumps the backlog. */
  async function failLabel(flow: FlowJob): Promise<void> {
    const flows = new bullmq.FlowProducer(app.options);
    await flows.add(flow);
    await flows.close();
    const job = await takeJob();
    expect(job.id).toBe('label');
    await job.moveToFailed(new Error('no printer'), 'token', false);
  }

  test('the recipe finds blocking children on every page, wherever their parents are, and changes nothing', async () => {
    await failLabel(node('pack', {}, [label()]));
    expect(await app.changesFrom(blockingIds)).toEqual({});
    expect(await blockingIds()).toEqual(['approve', 'charge', 'label', 'tax', 'upload']);
  });

  test('retrying the child releases the parent once the child completes', async () => {
    await app.redis.del('bull:mail:wait');
    const changes = await app.changesFrom(async () => {
      await (await getJob('charge')).retry();
      expect(await app.queue.getJobState('ship')).toBe('waiting-children');
      await (await takeJob()).moveToCompleted(null, 'token', false);
    });
    expect(changes).toEqual({
      'mail:charge': 'failed → completed',
      'mail:ship': 'waiting-children → wait',
      'mail:ship:dependencies': 'stored → gone',
      'mail:ship:processed': 'new → stored',
    });
  });

  test.each([
    ['charge', 'mail:ship'],
    ['tax', 'billing:invoice'],
  ])('removeChildDependency() on %s releases only %s, and the child stays in failed', async (id, parent) => {
    expect(await app.changesFrom(async () => (await getJob(id)).removeChildDependency())).toEqual({
      [`mail:${id}`]: 'edited',
      [parent]: 'waiting-children → wait',
      [`${parent}:dependencies`]: 'stored → gone',
    });
    expect(await blockingIds()).not.toContain(id);
  });

  test('a parent released that way ignores its priority and delay', async () => {
    await failLabel(node('pack', { priority: 2000, delay: 3_600_000 }, [label()]));
    await (await getJob('label')).removeChildDependency();
    expect((await takeJob()).id).toBe('pack');
  });

  test('a parent released that way still waits for its other children', async () => {
    await failLabel(node('pack', {}, [label(), node('box')]));
    await (await getJob('label')).removeChildDependency();
    expect(await app.queue.getJobState('pack')).toBe('waiting-children');
  });

  test('removing the top job cancels the whole flow and nothing else', async () => {
    await failLabel(node('post', {}, [node('pack', {}, [label(), node('box')])]));
    expect(await app.changesFrom(async () => (await getJob('post')).remove())).toEqual({
      'mail:post': 'waiting-children → gone',
      'mail:post:dependencies': 'stored → gone',
      'mail:pack': 'waiting-children → gone',
      'mail:pack:dependencies': 'stored → gone',
      'mail:label': 'failed → gone',
      'mail:box': 'wait → gone',
    });
  });

  test.each([
    ['failParentOnFailure', 'failed', []],
    ['ignoreDependencyOnFailure', 'completed', ['pack']],
  ] as const)('with %s, the parent ends in %s', async (option, state, expectedRuns) => {
    await app.redis.del('bull:mail:wait', 'bull:mail:prioritized');
    await failLabel(node('pack', {}, [label({ [option]: true })]));
    const runs: string[] = [];
    await once(
      app.startWorker(async (job) => void runs.push(job.name)),
      state,
    );
    expect([await app.queue.getJobState('pack'), runs]).toEqual([state, expectedRuns]);
    expect(await blockingIds()).toEqual(['approve', 'charge', 'tax', 'upload']);
  });

  test('a failed parent stays failed when its child is retried, and runs once it is retried too', async () => {
    await app.redis.del('bull:mail:wait', 'bull:mail:prioritized');
    await failLabel(node('pack', {}, [label({ failParentOnFailure: true })]));
    const runs: string[] = [];
    const worker = app.startWorker(async (job) => void runs.push(job.name));
    await once(worker, 'failed');
    await Promise.all([once(worker, 'completed'), getJob('label').then((job) => job.retry())]);
    expect(await app.queue.getJobState('pack')).toBe('failed');
    await Promise.all([once(worker, 'completed'), getJob('pack').then((job) => job.retry())]);
    expect(runs).toEqual(['label', 'pack']);
  });

  test('failParentOnFailure only reaches one level up', async () => {
    await app.redis.del('bull:mail:wait', 'bull:mail:prioritized');
    await failLabel(node('post', {}, [node('pack', {}, [label({ failParentOnFailure: true })])]));
    await once(
      app.startWorker(async () => {}),
      'failed',
    );
    expect(await app.queue.getJobState('post')).toBe('waiting-children');
    expect(await blockingIds()).toEqual(['approve', 'charge', 'pack', 'tax', 'upload']);
  });
});
