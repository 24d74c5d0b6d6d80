/** A long, CPU-bound job in a sandboxed handler, whose worker is stopped by a deploy. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { direct, test, until } from '../../helpers/deployment.ts';
import { readRecipe } from '../../helpers/recipe.ts';
import { ADVICE_TEXT } from './advice-text.ts';

/** The grace period is counted in chunks of work, so that a busy machine doesn't shorten it. */
const GRACE_CHUNKS = 40;

const handlerSource = (library, { yields }) => `
  import { writeSync } from 'node:fs';
  import { WaitingError } from '${import.meta.resolve(library)}';
  export default async function handler(job, token, signal) {
    for (let step = job.data.step; step < 2000; step++) {
      if (signal.aborted) {
        await job.updateData({ ...job.data, step });
        await job.moveToWait(token);
        throw new WaitingError();
      }
      writeSync(1, 'chunk ' + step + '\\n');
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 25);
      ${yields ? 'await new Promise(setImmediate);' : ''}
    }
  }`;

const workerSource = (library, { cancels }) => `
  import { Worker } from '${import.meta.resolve(library)}';
  ${readRecipe('graceful-shutdown')}
  const worker = new Worker('mail', import.meta.dirname + '/handler.mjs', { connection: { path: process.env.REDIS_PATH } });
  process.on('SIGTERM', () => {
    ${cancels ? 'worker.cancelAllJobs();' : ''}
    console.log('stopping');
  });
  closeOnShutdown([worker]);`;

const stepsIn = (text = '') => Array.from(text.matchAll(/chunk (\d+)\n/g), ([, step]) => Number(step));

/** Starts a worker, stops it during the job, and returns the steps that it worked on. */
async function deploy(server, library, advice) {
  const folder = mkdtempSync(join(tmpdir(), 'sandboxed-deploy-'));
  writeFileSync(join(folder, 'handler.mjs'), handlerSource(library, advice));
  writeFileSync(join(folder, 'worker.mjs'), workerSource(library, advice));
  const child = spawn(process.execPath, [join(folder, 'worker.mjs')], {
    env: { REDIS_PATH: server.socketPath },
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const closed = once(child, 'close');
  let output = '';
  child.stdout.on('data', (text) => (output += text));
  try {
    await until(() => stepsIn(output).length > 2);
    child.kill('SIGTERM');
    await until(() => child.exitCode !== null || stepsIn(output.split('stopping')[1]).length > GRACE_CHUNKS);
  } finally {
    // As in a container, the handler's process is killed along with the worker's.
    if (child.exitCode === null) process.kill(-child.pid, 'SIGKILL');
    await closed;
    rmSync(folder, { recursive: true });
  }
  return stepsIn(output);
}

describe.each(['bullmq', 'bullmq-5'])('on %s', (library) => {
  test('the job resumes where it stopped after each of two deploys', async ({ app }) => {
    expect(ADVICE_TEXT.get('note long-job-restarts')).toMatch(
      /`worker.cancelAllJobs\(\)` before `close\(\)`.+`await new Promise\(setImmediate\)`.+`signal.aborted`/,
    );
    const server = await app.server();
    const queue = app.queue(direct(server));
    const { id } = await queue.add('export', { step: 0 });
    const advice = { cancels: true, yields: true };
    const steps = [...(await deploy(server, library, advice)), ...(await deploy(server, library, advice))];
    expect(steps).toEqual([...steps.keys()]);
    expect(await queue.getJob(id)).toMatchObject({ data: { step: steps.length }, attemptsMade: 0 });
    expect(await queue.getJobState(id)).toBe('waiting');
  });

  test.for([
    ['cancelAllJobs()', { cancels: false, yields: true }],
    ['the await between chunks', { cancels: true, yields: false }],
  ])('without %s, the job saves nothing and is left to stall', async ([, advice], { app }) => {
    const server = await app.server();
    const queue = app.queue(direct(server));
    const { id } = await queue.add('export', { step: 0 });
    await deploy(server, library, advice);
    expect([(await queue.getJob(id)).data, await queue.getJobState(id)]).toEqual([{ step: 0 }, 'active']);
  });
});
