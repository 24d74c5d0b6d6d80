/** A long, CPU-bound job in a sandboxed handler, whose worker is stopped by a deploy or told to cancel it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { direct, test, until } from '../../helpers/deployment.ts';
import { readRecipe } from '../../helpers/recipe.ts';
import { ADVICE_TEXT, readCode } from './advice-text.ts';

const NOTE = ADVICE_TEXT.get('note long-job-restarts');
/** The grace period is counted in chunks of work, so that a busy machine doesn't shorten it. */
const GRACE_CHUNKS = 40;

/** Both processes log to a file, because the handler's output would go through its parent. */
const LOG = `import { appendFileSync } from 'node:fs';
  const log = (text) => appendFileSync(import.meta.dirname + '/log.txt', text + '\\n');`;

const handlerSource = (library, edit) => `
  ${LOG}
  ${edit(readCode('long-job-restarts')).replace("'bullmq'", `'${import.meta.resolve(library)}'`)}
  const STEPS = 2000;
  function doStep(step) {
    log('chunk ' + step);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 25);
  }`;

const workerSource = (library, onShutdown) => `
  import { Worker } from '${import.meta.resolve(library)}';
  ${LOG}
  ${readRecipe('graceful-shutdown')}
  const worker = new Worker('mail', import.meta.dirname + '/handler.mjs', { connection: { path: process.env.REDIS_PATH } });
  process.on('SIGTERM', () => {
    ${onShutdown}
    log('stopping');
  });
  process.on('SIGUSR2', () => worker.cancelJob('export'));
  worker.on('failed', () => log('failed'));
  closeOnShutdown([worker]);`;

const stepsIn = (text = '') => Array.from(text.matchAll(/chunk (\d+)\n/g), ([, step]) => Number(step));

/** Starts a worker with the note's handler, calls `interrupt` during the job, and returns the steps that it worked on. */
async function runWorker(server, library, interrupt, changes = {}) {
  const { edit = (listing) => listing, onShutdown = `worker.${/`(cancelAllJobs.+?)` before `close/.exec(NOTE)[1]};` } =
    changes;
  const folder = mkdtempSync(join(tmpdir(), 'sandboxed-deploy-'));
  writeFileSync(join(folder, 'handler.mjs'), handlerSource(library, edit));
  writeFileSync(join(folder, 'worker.mjs'), workerSource(library, onShutdown));
  writeFileSync(join(folder, 'log.txt'), '');
  const output = () => readFileSync(join(folder, 'log.txt'), 'utf8');
  const child = spawn(process.execPath, [join(folder, 'worker.mjs')], {
    env: { REDIS_PATH: server.socketPath },
    detached: true,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const closed = once(child, 'close');
  try {
    await until(() => stepsIn(output()).length > 2);
    await interrupt(child, output);
    return stepsIn(output());
  } finally {
    // As in a container, the handler's process is killed along with the worker's.
    if (child.exitCode === null) process.kill(-child.pid, 'SIGKILL');
    await closed;
    // An orphaned handler may still be writing its last line.
    rmSync(folder, { recursive: true, maxRetries: 3 });
  }
}

async function deploy(child, output) {
  child.kill('SIGTERM');
  await until(() => child.exitCode !== null || stepsIn(output().split('stopping')[1]).length > GRACE_CHUNKS);
}

async function cancel(child, output) {
  child.kill('SIGUSR2');
  await until(() => output().includes('failed'));
}

async function addExport(app) {
  const server = await app.server();
  const queue = app.queue(direct(server));
  await queue.add('export', { user: 'ann' }, { jobId: 'export', attempts: 3 });
  return {
    server,
    read: async () => ({ ...(await queue.getJob('export')), state: await queue.getJobState('export') }),
  };
}

describe.each(['bullmq', 'bullmq-5'])('on %s', (library) => {
  test('the job resumes where it stopped after each of two deploys, and fails for good when it is cancelled', async ({
    app,
  }) => {
    const { server, read } = await addExport(app);
    const steps = [...(await runWorker(server, library, deploy)), ...(await runWorker(server, library, deploy))];
    expect(await read()).toMatchObject({
      state: 'waiting',
      data: { user: 'ann', step: steps.length },
      attemptsMade: 0,
    });
    steps.push(...(await runWorker(server, library, cancel)));
    expect(await read()).toMatchObject({ state: 'failed', failedReason: 'Cancelled', attemptsMade: 1 });
    expect(steps).toEqual([...steps.keys()]);
  });

  test.for([
    ['cancelAllJobs()', 'active', { onShutdown: '' }],
    ['the await between chunks', 'active', { edit: (code) => code.replace('await new Promise(setImmediate);', '') }],
    ['the reason', 'failed', { onShutdown: 'worker.cancelAllJobs();' }],
  ])('without %s, a deploy saves nothing and leaves the job %s', async ([, state, changes], { app }) => {
    const { server, read } = await addExport(app);
    await runWorker(server, library, deploy, changes);
    const job = await read();
    expect([job.data, job.state]).toEqual([{ user: 'ann' }, state]);
  });

  test('the handler carries on if only its parent is killed', async ({ app }) => {
    expect(NOTE).toContain('Stop the whole container or process group');
    const { server } = await addExport(app);
    let stepsAtKill;
    const steps = await runWorker(server, library, async (child, output) => {
      child.kill('SIGKILL');
      await once(child, 'exit');
      stepsAtKill = stepsIn(output()).length;
      await until(() => stepsIn(output()).length > stepsAtKill + GRACE_CHUNKS);
    });
    expect(steps.length).toBeGreaterThan(stepsAtKill + GRACE_CHUNKS);
  });
});
