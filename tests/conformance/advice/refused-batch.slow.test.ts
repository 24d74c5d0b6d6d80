/** Adding a batch again after a full server has refused part of it, with a worker running. */
import { describe, expect } from 'vitest';
import { direct, test, until } from '../../helpers/deployment.ts';
import { BULLMQ_VERSIONS } from '../../helpers/lived-in-queue.ts';

describe.each(BULLMQ_VERSIONS)('BullMQ $version', ({ bullmq }) => {
  test.for([
    ['the whole batch repeats the jobs that were stored', { repeats: true }],
    ['only the missing jobs runs each once', { skipsStored: true }],
    ['the same jobIds runs each once', { hasOwnIds: true }],
    ['the same jobIds repeats the jobs that were cleaned', { hasOwnIds: true, cleans: true, repeats: true }],
  ])('adding %s', async ([, { hasOwnIds, skipsStored, cleans, repeats }], { app }) => {
    app.bullmq = bullmq;
    const server = await app.server('--maxmemory', '6mb');
    const queue = app.queue(direct(server));
    await app.worker(direct(server)).waitUntilReady();
    const untilDrained = () => until(async () => (await queue.getJobCountByTypes('waiting', 'active')) === 0);
    const batch = Array.from({ length: 800 }, (_, n) => ({
      name: `mail-${n}`,
      data: { text: 'x'.repeat(10_000) },
      opts: hasOwnIds ? { jobId: `mail-${n}` } : {},
    }));
    await expect(queue.addBulk(batch)).rejects.toThrow('OOM');
    await server.call('CONFIG', 'SET', 'maxmemory', '100mb');
    await untilDrained();
    const stored = [...app.ran];
    expect(stored.length).toBeGreaterThan(0);

    if (cleans)
      await until(() => queue.clean(0, 1000, 'completed').then(async () => !(await queue.getCompletedCount())));
    await queue.addBulk(batch.filter(({ name }) => !skipsStored || !stored.includes(name)));
    await untilDrained();
    expect(app.ran.toSorted()).toEqual([...batch.map(({ name }) => name), ...(repeats ? stored : [])].toSorted());
  });
});
