/** The shutdown recipe in a real process that has one busy worker and one idle worker. */
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { FaultyLink } from '../../helpers/faulty-link.ts';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { readRecipe } from '../../helpers/recipe.ts';
import { runProgram } from '../../helpers/run-program.ts';

let app: LivedInQueue, link: FaultyLink;
beforeAll(async () => {
  app = await LivedInQueue.start(BULLMQ_VERSIONS[0].bullmq);
  link = await FaultyLink.start(app.server.socketPath);
});
beforeEach(() => {
  link.routeTo(app.server.socketPath);
  return app.reset();
});
afterAll(() => link.stop().then(() => app.stop()));

/** The process sends itself SIGTERM, twice, during its first job. */
function deploy(library: string, options: string): Promise<{ stdout: string }> {
  const source = `
    import { Worker } from '${library}';
    import { setTimeout as sleep } from 'node:timers/promises';
    ${readRecipe('graceful-shutdown')}
    const options = { connection: { host: '127.0.0.1', port: Number(process.env.REDIS_PORT) }, skipStalledCheck: true };
    async function handler(job) {
      // Not awaited, because a test cuts the link as soon as Redis has it, which can be before the reply arrives.
      job.updateProgress(1).catch(() => {});
      for (let n = 0; n < 2; n++) {
        process.kill(process.pid, 'SIGTERM');
        await sleep(1000);
      }
      console.log('finished', job.id);
    }
    const workers = [new Worker('idle', handler, options), new Worker('mail', handler, options)];
    for (const worker of workers) worker.on('error', () => {});
    closeOnShutdown(workers, ${options});`;
  return runProgram(source, link.address.port);
}

test.each([
  ['bullmq', 'undefined'],
  ['bullmq', '{ deadlineMs: 25_000 }'],
  ['bullmq-5', '{ deadlineMs: 25_000 }'],
])('on %s with options %s, the busy worker finishes its job and takes no more', async (library, options) => {
  const changes = await app.changesFrom(async () => {
    expect((await deploy(library, options)).stdout).toBe('finished wait-0\n');
  });
  expect(Object.entries(changes).filter(([name]) => name.startsWith('mail:') && name !== 'mail:meta')).toEqual([
    ['mail:wait-0', 'wait → completed'],
  ]);
});

test('the process exits with an error at the deadline if Redis is down', async () => {
  const outcome = deploy('bullmq', '{ deadlineMs: 4000 }').catch((error: unknown) => error);
  await vi.waitUntil(() => app.redis.hget('bull:mail:wait-0', 'progress'), { timeout: 30_000 });
  link.cut();
  expect(await outcome).toMatchObject({ code: 1, killed: false, stdout: 'finished wait-0\n', stderr: '' });
  expect(await app.queue.getJobState('wait-0')).toBe('active');
});
