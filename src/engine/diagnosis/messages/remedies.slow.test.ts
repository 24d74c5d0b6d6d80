/** Provokes each error on a busy queue, follows the advice, and checks everything that changed on the server. */
import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import * as bullmq from 'bullmq';
import * as five from 'bullmq-5';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { LivedInQueue, MONTHLY } from '#tests/helpers/lived-in-queue.ts';
import { startCluster } from '#tests/helpers/real-cluster.ts';
import { recreateScheduler } from '#tests/helpers/remedies.ts';
import * as SHARED_ADVICE from '../advice.ts';
import { diagnoseText, exchange } from '../testing/diagnose-text.ts';
import { readLinkedAdvice } from '../testing/remedies.ts';
import { MESSAGE_IDS, MESSAGES } from './table.ts';

const PATIENCE = { timeout: 20_000, interval: 10 };

/** Calls and commands that write nothing to a queue. Any other is assumed to change data. */
const HARMLESS =
  /^(?:(?:\w+\.)?(?:get\w+|close|connect|duplicate|isFinite|latest_result|process|registerQueue|run|forRoot|waitUntilReady|setMaxListeners|exit)|Number|@InjectQueue)\(|^(?:ACL LOG|CLUSTER (?:INFO|NODES)|SLOWLOG GET|INFO|TYPE|TIME|HGETALL|LRANGE|Z(?:RANGE\w*|SCORE)|EVAL|BYSCORE|WITHSCORES|READONLY)\b/;
const CALL_OR_COMMAND = /^[@\w.]+\(|^[A-Z]{3,}(?: |$)/;
/** Instructions in prose, such as “retry the child” and “add the job again”. */
const INSTRUCTION =
  /\b(?:retry|rerun|requeue|resume|drain|flush|purge|promote|obliterate)\b|\b(?:delete|remove|clear|clean|move)(?: \w+){0,2}? (?:jobs?|tasks?|keys?|data|queue|hash|lock|schedules?)\b|\b(?:add|send|enqueue|create)(?: \w+){1,3} again\b/gi;

/** Lists whatever in some advice could change data. Shared advice counts as one action, under its name. */
function actionsIn(advice: string): string[] {
  const shared = Object.entries(SHARED_ADVICE).filter(([, text]) => advice.includes(String(text)));
  const parts = shared.reduce((rest, [, text]) => rest.replace(String(text), ''), advice).split('`');
  const actions = parts.flatMap((part, at) => {
    if (at % 2 === 0) return part.toLowerCase().match(INSTRUCTION) ?? [];
    return CALL_OR_COMMAND.test(part) && !HARMLESS.test(part) ? [part] : [];
  });
  return [...new Set([...shared.map(([name]) => name), ...actions])];
}

/** The actions that the tests below carry out, by message id or by the file that gives the advice. */
const followed = new Map<string, readonly string[]>();

function remedy(sources: string, actions: readonly string[], title: string, follow: () => Promise<void>): void {
  for (const source of sources.split(' ')) followed.set(source, [...(followed.get(source) ?? []), ...actions]);
  test(`${sources}: ${title}`, follow);
}

let app: LivedInQueue;
let queue: bullmq.Queue;
beforeAll(async () => {
  app = await LivedInQueue.start(bullmq);
  queue = app.queue;
});
afterAll(() => app.stop());

function closeAfterTest<T extends { close(force: true): Promise<void> }>(client: T): T {
  onTestFinished(() => client.close(true));
  return client;
}

/** Expects the text to get this diagnosis, and returns its link. */
function expectDiagnosis(text: unknown, id: string): string {
  const diagnoses = diagnoseText(String(text)).subjects.flatMap((subject) => subject.diagnoses);
  expect(
    diagnoses.map((diagnosis) => diagnosis.id),
    String(text),
  ).toContain(id);
  return diagnoses.find((diagnosis) => diagnosis.id === id)!.lesson;
}

const linkedAdviceOn = (text: unknown, id: string): string => readLinkedAdvice(expectDiagnosis(text, id));

async function provoke(id: string, action: Promise<unknown>): Promise<void> {
  expectDiagnosis(await action.then(() => 'no error', String), id);
}

const paste = async (...words: string[]): Promise<string> => exchange(words.join(' '), await app.server.call(...words));

/** Options that put a job ahead of the backlog. */
const first = (jobId: string): bullmq.JobsOptions => ({ jobId, lifo: true });

async function take(id: string, worker = app.startWorker()): Promise<bullmq.Job> {
  const job = await worker.getNextJob('token', { block: false });
  expect(job?.id).toBe(id);
  return job;
}

const complete = async (job: bullmq.Job): Promise<unknown> => job.moveToCompleted('done', 'token', false);
const fail = async (job: bullmq.Job): Promise<unknown> => job.moveToFailed(new Error('declined'), 'token', false);
const load = async (id: string, from = queue): Promise<bullmq.Job> => (await from.getJob(id))!;

/** Runs a worker on `billing`, whose backlog is the job `receipt`, until `isDone`. Returns the ids that it started. */
async function runBilling(
  isDone: () => Promise<boolean>,
  handler: bullmq.Processor = async () => {},
  options: Partial<bullmq.WorkerOptions> = {},
): Promise<{ started: string[]; errors: Error[] }> {
  const [started, errors]: [string[], Error[]] = [[], []];
  const worker = new bullmq.Worker('billing', handler, { ...app.options, ...options });
  worker.on('active', ({ id }) => started.push(id!)).on('error', (error) => errors.push(error));
  await vi.waitUntil(isDone, PATIENCE).finally(() => worker.close());
  return { started, errors };
}

const isIn = (id: string, state: string) => async (): Promise<boolean> =>
  (await app.neighbour.getJobState(id)) === state;

describe('following the advice', () => {
  beforeEach(() => app.reset());

  remedy('out-of-memory', ['RAISE_MAXMEMORY'], 'adds the job once', async () => {
    const changes = await app.changesFrom(async () => {
      await app.redis.config('SET', 'maxmemory', 1);
      await provoke('out-of-memory', queue.add('send', {}, { jobId: 'new' })).finally(() =>
        app.redis.config('SET', 'maxmemory', '1gb'),
      );
      await queue.add('send', {}, { jobId: 'new' });
    });
    expect(changes).toEqual({ 'mail:new': 'new → wait' });
  });

  remedy('eviction-policy', ['SWITCH_TO_NOEVICTION'], 'keeps every job and ends the warning', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const connect = (): Promise<number> => closeAfterTest(new bullmq.Queue('mail', app.options)).count();
    await app.redis.config('SET', 'maxmemory-policy', 'allkeys-lru');
    await connect();
    expectDiagnosis(warn.mock.calls.join('\n'), 'eviction-policy');
    const changes = await app.changesFrom(async () => {
      await app.redis.config('SET', 'maxmemory', '2gb');
      await app.redis.config('SET', 'maxmemory-policy', 'noeviction');
      await connect();
    });
    expect(changes).toEqual({});
    expect(warn).toHaveBeenCalledOnce();
  });

  remedy('cross-slot non-local-key undeclared-key moved', ['ADD_HASH_TAG'], 'leaves the old jobs behind', async () => {
    const cluster = await startCluster();
    onTestFinished(() => cluster.stop());
    await app.reset(cluster);
    const open = (name: string): bullmq.Queue =>
      closeAfterTest(new bullmq.Queue(name, { connection: cluster.queueOptions.connection }));
    const waiting = await cluster.call('LRANGE', 'bull:mail:wait', '0', '-1');
    await provoke('cross-slot', open('mail').add('send', {}));
    await open('{mail}').add('send', {});
    expect(await open('{mail}').count()).toBe(1);
    expect(await cluster.call('LRANGE', 'bull:mail:wait', '0', '-1')).toEqual(waiting);
  });

  remedy(
    'option-not-finite',
    ['add the job again', 'queue.removeDeduplicationKey(id)'],
    'adds the job, which its own deduplication id would block',
    async () => {
      const add = (delay: number): Promise<unknown> =>
        queue.add('send', {}, { jobId: 'new', delay, deduplication: { id: 'order', ttl: 600_000 } });
      await provoke('option-not-finite', add(Number.NaN));
      await add(60_000);
      expect(await queue.getJobState((await queue.getDeduplicationJobId('order'))!)).toBe('unknown');
      const changes = await app.changesFrom(async () => {
        await queue.removeDeduplicationKey('order');
        await add(60_000);
      });
      expect(changes).toEqual({ 'mail:new': 'new → delayed' });
    },
  );

  remedy('obliterate-active', ['queue.resume()', 'resume'], 'resuming keeps the jobs of both lists', async () => {
    const old = closeAfterTest(new five.Queue('mail', app.options));
    await old.waitUntilReady();
    const changes = await app.changesFrom(async () => {
      await provoke('obliterate-active', queue.obliterate());
      await old.add('send', {}, { jobId: 'new' });
      expect(await app.redis.exists('bull:mail:wait', 'bull:mail:paused')).toBe(2);
      await queue.resume();
    });
    expect(MESSAGES['obliterate-active'].fix).toContain('resume from BullMQ 6');
    expect(changes).toEqual({ 'mail:new': 'new → wait' });
    expect(await queue.isPaused()).toBe(false);
  });

  remedy('obliterate-active', ['delete the queue', 'obliterate()'], 'deleting touches no other queue', async () => {
    const reports = closeAfterTest(new bullmq.Queue('reports', app.options));
    const changes = await app.changesFrom(async () => {
      await reports.addBulk(['a', 'b'].map((jobId) => ({ name: 'build', data: {}, opts: { jobId } })));
      const job = await take('a', closeAfterTest(new bullmq.Worker('reports', null, app.options)));
      await provoke('obliterate-active', reports.obliterate());
      await complete(job);
      await reports.obliterate();
    });
    expect(Object.keys(changes).filter((name) => name !== 'reports:meta')).toEqual([]);
  });

  remedy('stall-limit', [], 'runs the job once more', async () => {
    await app.neighbour.add('send', {}, first('slow'));
    await take('slow', closeAfterTest(new bullmq.Worker('billing', null, app.options)));
    await app.redis.del('bull:billing:slow:lock');
    const isIdle = async (): Promise<boolean> => (await isIn('slow', 'failed')()) && isIn('receipt', 'completed')();
    await runBilling(isIdle, undefined, { stalledInterval: 50, maxStalledCount: 0 });
    const job = await load('slow', app.neighbour);
    expect(linkedAdviceOn(job.failedReason, 'stall-limit')).toContain('#retry-a-failed-job');
    expect(await app.changesFrom(() => job.retry())).toEqual({ 'billing:slow': 'failed → wait' });
    expect(await runBilling(isIn('slow', 'completed'))).toEqual({ started: ['slow'], errors: [] });
  });

  remedy('lock-lost', ['moveToDelayed(time, token)'], 'postpones the job without an error', async () => {
    await app.neighbour.add('send', {}, { jobId: 'later' });
    const { errors } = await runBilling(isIn('later', 'delayed'), async (job, token) => {
      await job.moveToDelayed(Date.now() + 60_000, token);
    });
    expectDiagnosis(errors[0], 'lock-lost');
    const changes = await app.changesFrom(async () => {
      await app.neighbour.add('send', {}, { jobId: 'new' });
      const run = await runBilling(isIn('new', 'delayed'), async (job, token) => {
        await job.moveToDelayed(Date.now() + 60_000, token);
        throw new bullmq.DelayedError();
      });
      expect(run).toEqual({ started: ['new'], errors: [] });
    });
    expect(changes).toEqual({ 'billing:new': 'new → delayed' });
  });

  remedy('children-pending', ['job.moveToWaitingChildren(token)'], 'completes the parent after its child', async () => {
    await queue.add('parent', {}, first('parent'));
    const parent = await take('parent');
    await queue.add('child', {}, { ...first('child'), parent: { id: 'parent', queue: 'bull:mail' } });
    await provoke('children-pending', complete(parent));
    const changes = await app.changesFrom(async () => {
      expect(await parent.moveToWaitingChildren('token')).toBe(true);
      await complete(await take('child'));
      await complete(await take('parent'));
    });
    expect(changes).toMatchObject({ 'mail:child': 'wait → completed', 'mail:parent': 'active → completed' });
    expect(Object.keys(changes).filter((name) => !/^mail:(?:child|parent)/.test(name))).toEqual([]);
  });

  remedy('child-failed job-status.ts', ['RETRY_JOBS'], 'completes the child and its parent', async () => {
    const children = ['done', 'broken'].map((jobId) => ({
      name: 'step',
      queueName: 'billing',
      opts: { jobId, failParentOnFailure: true },
    }));
    const flows = closeAfterTest(new bullmq.FlowProducer(app.options));
    await flows.add({ name: 'report', queueName: 'billing', opts: { jobId: 'parent' }, children });
    await runBilling(isIn('parent', 'failed'), async ({ id }) => {
      if (id === 'broken') throw new Error('declined');
    });
    const parent = await load('parent', app.neighbour);
    for (const advice of [
      linkedAdviceOn(parent.failedReason, 'child-failed'),
      linkedAdviceOn(await paste('HGETALL', 'bull:billing:parent'), 'job-failed'),
      linkedAdviceOn(await paste('HGETALL', 'bull:billing:broken'), 'job-failed'),
    ])
      expect(advice).toContain('job.getDependenciesCount()');

    const changes = await app.changesFrom(async () => {
      await (await load('broken', app.neighbour)).retry();
      expect(await runBilling(isIn('broken', 'completed'))).toEqual({ started: ['broken'], errors: [] });
      expect(await parent.getState()).toBe('failed');
      await parent.retry();
      expect(await runBilling(isIn('parent', 'completed'))).toEqual({ started: ['parent'], errors: [] });
    });
    expect(Object.keys(changes).filter((name) => !/^billing:(?:broken|parent)/.test(name))).toEqual([]);
  });

  remedy('job-fragments.ts', [], 'releases a parent that waits for a failed child', async () => {
    const command = ['SMEMBERS', 'bull:mail:ship:dependencies'];
    expect(linkedAdviceOn(await paste(...command), 'job-children')).toContain('[retry the child]');
    const changes = await app.changesFrom(async () => {
      await (await load('charge')).retry();
      // Skips the backlog.
      await (await load('charge')).changePriority({ lifo: true });
      await complete(await take('charge'));
    });
    expect(changes).toMatchObject({ 'mail:charge': 'failed → completed', 'mail:ship': 'waiting-children → wait' });
    expect(Object.keys(changes).filter((name) => !/^mail:(?:charge|ship)/.test(name))).toEqual([]);
    expect(diagnoseText(await paste(...command)).headline).not.toContain('is waiting');
  });

  remedy('job-status.ts', ['RETRY_JOBS'], 'requeues only the failed job', async () => {
    await queue.add('send', {}, first('new'));
    await fail(await take('new'));
    expectDiagnosis(await paste('HGETALL', 'bull:mail:new'), 'job-failed');
    expect(await app.changesFrom(async () => (await load('new')).retry())).toEqual({ 'mail:new': 'failed → wait' });
    await complete(await take('new'));
    expect(diagnoseText(await paste('HGETALL', 'bull:mail:new')).headline).toContain('finished');
  });

  remedy('job-status.ts', ['RESTORE_JOBS'], 'replaces a leftover hash with one job', async () => {
    // The id of the first is still in `wait`.
    const ids = ['wait-7', 'gone'];
    await app.redis.del('bull:mail:wait-7');
    for (const id of ids) await app.redis.hset(`bull:mail:${id}`, 'failedReason', 'declined', 'atm', 1);
    const changes = await app.changesFrom(async () => {
      for (const jobId of ids) {
        expect(linkedAdviceOn(await paste('HGETALL', `bull:mail:${jobId}`), 'leftover-hash')).toContain(
          'queue.remove(id)',
        );
        await queue.remove(jobId);
        await queue.add('send', {}, { jobId });
        expect(diagnoseText(await paste('HGETALL', `bull:mail:${jobId}`)).headline).toContain('was added');
      }
    });
    // An id that was listed twice would be in `wait+wait`.
    expect(changes).toEqual({ 'mail:wait-7': 'edited', 'mail:gone': 'stored → wait' });
  });

  remedy('schedule-collision', ['RECREATE_SCHEDULER'], 'restores the deleted run', async () => {
    const id = `repeat:monthly:${(await queue.getJobScheduler('monthly'))!.next}`;
    await app.redis.zrem('bull:mail:delayed', id);
    const error = await queue.upsertJobScheduler('monthly', MONTHLY).catch(String);
    expect(linkedAdviceOn(error, 'schedule-collision')).toContain('Recreate a scheduler');
    expect(await app.changesFrom(() => recreateScheduler(queue, 'monthly'))).toEqual({
      [`mail:${id}`]: 'stored → delayed',
    });
  });

  remedy('schedule-not-continued', ['RECREATE_SCHEDULER'], 'schedules one next run', async () => {
    const pattern = '0 0 1 1 *';
    const { id } = await app.neighbour.upsertJobScheduler('yearly', { pattern, immediately: true });
    const repeatStrategy = vi.fn<() => Promise<number>>().mockRejectedValue(new Error('no calendar'));
    const { errors } = await runBilling(isIn(id!, 'active'), undefined, { settings: { repeatStrategy } });
    expect(linkedAdviceOn(errors.at(-1), 'schedule-not-continued')).toContain('Recreate a scheduler');
    expect(await app.neighbour.getDelayedCount()).toBe(0);
    const changes = await app.changesFrom(() => recreateScheduler(app.neighbour, 'yearly'));
    const [next, ...others] = await app.neighbour.getDelayed();
    expect([next!.id === id, others]).toEqual([false, []]);
    expect(changes).toEqual({ 'billing:repeat:yearly': 'edited', [`billing:${next!.id}`]: 'new → delayed' });
  });

  remedy('scheduled-job-removal', ['END_SCHEDULE'], 'deletes one schedule and its job', async () => {
    const id = `repeat:monthly:${(await queue.getJobScheduler('monthly'))!.next}`;
    await provoke('scheduled-job-removal', (await load(id)).remove());
    expect(await app.changesFrom(() => queue.removeJobScheduler('monthly'))).toEqual({
      'mail:repeat:monthly': 'repeat → gone',
      [`mail:${id}`]: 'delayed → gone',
    });
  });

  remedy('script-unpack', ['LIMIT 0 1000'], 'moves a backlog in batches, and leaves the queue alone', async () => {
    const ids = Array.from({ length: 9000 }, (_, index) => `own-${index}`);
    const script = `local due = redis.call('ZRANGEBYSCORE', KEYS[1], '-inf', '+inf', unpack(ARGV))
      redis.call('ZREM', KEYS[1], unpack(due))
      return redis.call('RPUSH', KEYS[2], unpack(due))`;
    const sweep = (...limit: string[]) => app.redis.eval(script, 2, 'later', 'ready', ...limit);
    const changes = await app.changesFrom(async () => {
      await app.redis.zadd('later', ...ids.flatMap((id, score) => [score, id]));
      await provoke('script-unpack', sweep());
      while (await app.redis.exists('later')) await sweep('LIMIT', '0', '1000');
      expect(await app.redis.lpop('ready', 2 * ids.length)).toEqual(ids);
    });
    expect(changes).toEqual({});
  });

  remedy('retention-option', [], 'deletes only the job that finishes', async () => {
    await queue.add('send', {}, first('old'));
    const broken = app.startWorker(null, { removeOnComplete: true as never });
    await provoke('retention-option', complete(await take('old', broken)));
    await queue.add('send', {}, first('new'));
    const worker = app.startWorker(null, { removeOnComplete: { count: 0 } });
    expect(await app.changesFrom(async () => complete(await take('new', worker)))).toEqual({
      'mail:new': 'wait → gone',
    });
  });
});

describe('advice that changes data has a test above', () => {
  /** Advice that names an action without telling the reader to perform it. */
  const MENTIONS: Readonly<Record<string, readonly string[]>> = {
    'script-unpack': ['ZREMRANGEBYSCORE'],
    'save-failed': ['resume'],
    'job-too-large': ['addBulk()'],
    'job-missing': ['job.updateProgress()'],
    'lock-mismatch': ['move the job'],
    'rq-timeout': ['enqueue()'],
    'job-history.ts': ['promote()', 'changeDelay()'],
    'job-status.ts': ['changeDelay()', 'retry'],
    'next-job.ts': ['promote'],
    'other-keys.ts': ['move jobs'],
  };

  const untested = (source: string, advice: string): string[] =>
    actionsIn(advice).filter((action) => ![followed.get(source), MENTIONS[source]].flat().includes(action));

  test('in every known message', () => {
    for (const id of MESSAGE_IDS) expect.soft(untested(id, MESSAGES[id].fix), id).toEqual([]);
  });

  test('in every rule about replies', () => {
    const files = globSync(['../rules/{replies/*,messages,scores}.ts', '../facts/model/other-layouts.ts'], {
      cwd: import.meta.dirname,
    }).filter((file) => !file.endsWith('.test.ts'));
    expect(files).toContain('../rules/replies/job-status.ts');
    for (const file of files) {
      const source = readFileSync(new URL(file, import.meta.url), 'utf8').replace(/^\s*(?:\/\/|\/?\*).*/gm, '');
      const sentences = source.match(/(?<=['"`])[A-Z][a-z]* .*\.(?=['"`])/g) ?? [];
      const actions = sentences.flatMap((text) => untested(basename(file), text.replaceAll('\\`', '`')));
      expect.soft(actions, file).toEqual([]);
    }
  });

  test.each([
    'Call `queue.drain()`.',
    'Run `DEL` on the key.',
    'Run `CONFIG SET maxmemory 0`.',
    'Delete the failed jobs.',
    'Then send the task again.',
    'Fix the cause and retry.',
    SHARED_ADVICE.SWITCH_TO_NOEVICTION,
  ])('and the guard notices %j', (advice) => {
    expect(untested('job-id', advice)).toHaveLength(1);
  });
});
