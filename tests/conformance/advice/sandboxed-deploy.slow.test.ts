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
const [, CANCEL_ALL] = /`(cancelAllJobs.+?)` immediately after you call `close/.exec(NOTE);
const TURN = 'await new Promise(setImmediate);';
const READ = 'await promises.readFile(import.meta.filename);';
/** The grace period is counted in chunks of work, so that a busy machine doesn't shorten it. */
const GRACE_CHUNKS = 40;

/** Both processes log to a file, because the handler's output would go through its parent. */
const LOG = `import { appendFileSync } from 'node:fs';
  const log = (text) => appendFileSync(import.meta.dirname + '/log.txt', text + '\\n');`;

/** Each step reads and then computes. The third keeps computing until the log has the text `computeUntil`. */
const handlerSource = (library, computeUntil) => `
  import { promises, readFileSync } from 'node:fs';
  ${LOG}
  ${readCode('long-job-restarts').replace("'bullmq'", `'${import.meta.resolve(library)}'`)}
  const STEPS = 2000;
  async function doStep(step) {
    ${READ}
    log('chunk ' + step);
    do Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 25);
    while (step === 2 && !readFileSync(import.meta.dirname + '/log.txt', 'utf8').includes('${computeUntil}'));
  }`;

const workerSource = (library, onShutdown) => `
  import { Worker } from '${import.meta.resolve(library)}';
  ${LOG}
  ${readRecipe('graceful-shutdown')}
  const worker = new Worker('mail', import.meta.dirname + '/handler.mjs', { connection: { path: process.env.REDIS_PATH } });
  closeOnShutdown([worker]);
  process.on('SIGTERM', () => {
    ${onShutdown}
    log('stopping');
  });
  process.on('SIGHUP', () => worker.cancelAllJobs('shutdown'));
  process.on('SIGUSR2', () => {
    worker.cancelJob('export');
    log('cancelled');
  });
  worker.on('active', () => log('active'));
  worker.on('failed', () => log('failed'));`;

const stepsIn = (text = '') => Array.from(text.matchAll(/chunk (\d+)\n/g), ([, step]) => Number(step));

/** Starts a worker with the note's handler, calls `interrupt` during the job, and returns the steps that it worked on. */
async function runWorker(server, library, interrupt, changes = {}) {
  const { edit = (code) => code, onShutdown = `worker.${CANCEL_ALL};`, computeUntil = '' } = changes;
  const folder = mkdtempSync(join(tmpdir(), 'sandboxed-deploy-'));
  writeFileSync(join(folder, 'handler.mjs'), edit(handlerSource(library, computeUntil)));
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

async function cancelDuringDeploy(child, output) {
  child.kill('SIGTERM');
  await until(() => output().includes('stopping'));
  child.kill('SIGUSR2');
  await until(() => child.exitCode !== null);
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
    ['any I/O or turn of the event loop', 'active', { edit: (code) => code.replaceAll(TURN, '').replace(READ, '') }],
    ['the reason', 'failed', { onShutdown: 'worker.cancelAllJobs();' }],
  ])('without %s, a deploy saves nothing and leaves the job %s', async ([, state, changes], { app }) => {
    const { server, read } = await addExport(app);
    await runWorker(server, library, deploy, changes);
    const job = await read();
    expect([job.data, job.state]).toEqual([{ user: 'ann' }, state]);
  });

  test.for([
    ['the note’s handler starts no other step', 3, undefined],
    ['one turn of the event loop lets another step start', 4, (code) => code.replace(TURN, '')],
  ])('if a deploy comes while a step computes after reading, %s', async ([, step, edit], { app }) => {
    const { server, read } = await addExport(app);
    await runWorker(server, library, deploy, { edit, computeUntil: 'stopping' });
    expect(await read()).toMatchObject({ state: 'waiting', data: { step } });
  });

  test('a worker that is not closing yet takes the job straight back', async ({ app }) => {
    const { server, read } = await addExport(app);
    await runWorker(server, library, async (child, output) => {
      child.kill('SIGHUP');
      await until(() => output().match(/active/g).length === 2);
    });
    expect(await read()).toMatchObject({ state: 'active', attemptsStarted: 2 });
  });

  test('a crash repeats every step since the last deploy', async ({ app }) => {
    expect(NOTE).toContain('After a crash, every step since the last save runs again');
    const { server, read } = await addExport(app);
    const { length } = await runWorker(server, library, deploy);
    const steps = await runWorker(server, library, () => {});
    expect(steps.slice(0, 3)).toEqual([length, length + 1, length + 2]);
    expect(await read()).toMatchObject({ state: 'active', data: { step: length } });
  });

  test('a cancellation during a deploy is lost', async ({ app }) => {
    expect(ADVICE_TEXT.get('lesson r4-01/promote-one-by-name')).toContain('Redis doesn’t store the cancellation');
    const { server, read } = await addExport(app);
    await runWorker(server, library, cancelDuringDeploy, { computeUntil: 'cancelled' });
    expect(await read()).toMatchObject({ state: 'waiting', attemptsMade: 0 });
    expect((await runWorker(server, library, deploy)).slice(0, 3)).toEqual([3, 4, 5]);
  });

  test('the handler carries on if its parent is killed, even after SIGTERM to the process group', async ({ app }) => {
    expect(NOTE).toContain('stop the whole container, or send `SIGKILL` to the process group');
    const { server } = await addExport(app);
    let stepsAtKill;
    const steps = await runWorker(server, library, async (child, output) => {
      child.kill('SIGKILL');
      await once(child, 'exit');
      process.kill(-child.pid, 'SIGTERM');
      stepsAtKill = stepsIn(output()).length;
      await until(() => stepsIn(output()).length > stepsAtKill + GRACE_CHUNKS);
    });
    expect(steps.length).toBeGreaterThan(stepsAtKill + GRACE_CHUNKS);
  });
});
