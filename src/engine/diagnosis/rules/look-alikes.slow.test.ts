/** Faults that hide among ordinary jobs, each beside the healthy queues that resemble it. */
import { describe, expect, test } from 'vitest';
import { SECOND } from '#lib/time.ts';
import { isBackground } from '../diagnosis.ts';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { simulateSnapshot } from '../testing/simulate-snapshot.ts';

const HEALTHY = 'healthy: healthy';

const worker = (handler = ''): string => `new Worker('mail', async (job) => { ${handler} }, { connection });`;
const every = (seconds: number, code: string): string =>
  `{ let n = 0; setInterval(async () => { n++; ${code} }, ${seconds * SECOND}); }`;
const flow = (options = '{}'): string => `await flows.add({
  name: 'ship', queueName: 'mail', opts: ${options}, children: [{ name: 'pack', queueName: 'parts' }] });`;
const children = (seconds: number, concurrency = 50): string =>
  `globalThis.parts = new Worker('parts', () => sleep(${seconds * SECOND}), { connection, concurrency: ${concurrency} });`;
const poll = (pause: number, until = Infinity): string => `
  const manual = new Worker('mail', null, { connection });
  await manual.startStalledCheckTimer();
  while (performance.now() < ${until * SECOND}) {
    const job = await manual.getNextJob('token', { block: false });
    await (job ? job.moveToCompleted(1, 'token', false) : sleep(${pause * SECOND}));
  }`;
const adds = (options: string, seconds = 1): string =>
  `const add = () => queue.add('sync', {}, ${options}); await add(); ${every(seconds, 'await add();')}`;
const throttle = (ttl: number): string => `{ deduplication: { id: 'a', ttl: ${ttl * SECOND} } }`;
const TRAFFIC = every(4, `await queue.add('send', {});`);

async function verdicts(program: string, seconds: number): Promise<string> {
  const [{ diagnoses }] = diagnoseText(await simulateSnapshot(program, seconds * SECOND + 500)).subjects;
  return diagnoses
    .filter((diagnosis) => !isBackground(diagnosis))
    .map(({ severity, id }) => `${severity}: ${id}`)
    .join(', ');
}

describe('parents', () => {
  const REMOVED = '{ removeOnComplete: true }';

  test.each([
    ['children without a worker', every(6, flow()), 215, 'warning: waiting-children'],
    [
      'children whose worker has stopped',
      `${children(1)} ${every(6, flow())} sleep(60_000).then(() => parts.close());`,
      270,
      'warning: waiting-children',
    ],
    ['one batch that is never released', `for (let i = 0; i < 20; i++) ${flow()}`, 215, 'note: waiting-children'],
    ['children that take 90 s', children(90) + every(6, flow()), 215, HEALTHY],
    ['slow children of parents that are then removed', children(90) + every(3, flow(REMOVED)), 280, HEALTHY],
    ['a batch that is draining', `${children(5, 1)} for (let i = 0; i < 60; i++) ${flow()}`, 215, HEALTHY],
    ['two slow flows', `${children(280)} ${flow()} ${flow()}`, 215, HEALTHY],
  ])('%s', async (_, program, seconds, expected) => {
    const setup = `const flows = new FlowProducer({ connection }); ${worker()} ${TRAFFIC}`;
    expect(await verdicts(setup + program, seconds)).toBe(expected);
  });
});

describe('schedulers', () => {
  const CRON = `{ pattern: '0 9 * * *' }`;

  test.each([
    ['a time in ms', `'report-' + Date.now()`, CRON, 'note: copied-schedulers'],
    ['a time in seconds', `Math.floor(Date.now() / 1000) + '_sync'`, '{ every: 60_000 }', 'note: copied-schedulers'],
    ['an ISO date', `'report@' + new Date().toISOString()`, CRON, 'note: copied-schedulers'],
    ['a tenant’s number', `'report-' + (1_000_000_000 + i)`, CRON, HEALTHY],
    ['a tenant’s number and a time', `'report-' + i + '-' + Date.now()`, CRON, HEALTHY],
    ['a time, on different schedules', `'alert-' + Date.now()`, `{ pattern: i + ' 9 * * *' }`, HEALTHY],
  ])('ids that differ by %s', async (_, id, schedule, expected) => {
    const upserts = `for (let i = 0; i < 3; i++) { await queue.upsertJobScheduler(${id}, ${schedule}); await sleep(1500); }`;
    expect(await verdicts(worker() + TRAFFIC + upserts, 21)).toBe(expected);
  });
});

describe('retries', () => {
  test.each([
    ['a job that always fails', 1e6, Infinity, 'warning: many-attempts'],
    ['a job that succeeded in the end', 1e6, 7, HEALTHY],
    ['a job that ran out of five attempts', 5, Infinity, HEALTHY],
  ])('%s', async (_, attempts, failures, expected) => {
    const program = `${worker(`if (job.name === 'hook' && job.attemptsMade < ${failures}) throw new Error();`)}
      ${every(1, `await queue.add('send', {});`)}
      await queue.add('hook', {}, { attempts: ${attempts}, backoff: 12_000 });`;
    expect(await verdicts(program, 150)).toBe(expected);
  });

  test.each([
    ['retryJobs()', 8, '{}', 'await queue.retryJobs();'],
    ['job.retry()', 8, '{}', 'for (const job of await queue.getFailed()) await job.retry();'],
    ['retryJobs(), and removed on completion', 9, '{ removeOnComplete: true }', 'await queue.retryJobs();'],
    ['retryJobs() after several attempts', 5, '{ attempts: 3 }', 'await queue.retryJobs();'],
  ])('failed jobs that have completed after %s need nothing more', async (_, count, options, retry) => {
    const program = `let isFixed = false; ${worker('if (!isFixed) throw new Error();')}
      for (let i = 0; i < ${count}; i++) await queue.add('send', {}, ${options});
      await sleep(3000); isFixed = true; ${retry}`;
    const [lead] = diagnoseText(await simulateSnapshot(program, 5 * SECOND)).subjects[0].diagnoses;
    expect(lead).toMatchObject({ severity: 'note', title: expect.stringContaining('retried'), fix: undefined });
  });

  test('failed jobs that were removed are not taken for retried ones', async () => {
    const program =
      worker('if (job.id % 3 === 0) throw new Error();') +
      every(1, `await queue.add('send', {}, { removeOnFail: true, delay: 3000 });`);
    expect(await verdicts(program, 41)).toBe('warning: failing');
  });
});

describe('debouncing', () => {
  const ADD = `await queue.add('sync', {}, { delay: 5000, deduplication: { id: 'a', ttl: 5000, extend: true, replace: true } });`;

  test.each([
    ['that is renewed for ever', every(2, ADD), 'note: replaced-jobs'],
    ['that fires between bursts', every(2, `if (n % 20 < 15) ${ADD}`), HEALTHY],
    ['that has only just begun', every(2, `if (n > 44) ${ADD}`), HEALTHY],
    [
      'by dropping adds',
      every(2, `await queue.add('sync', {}, { deduplication: { id: 'a', ttl: 600_000 } });`),
      HEALTHY,
    ],
  ])('%s', async (_, program, expected) => {
    expect(await verdicts(worker() + TRAFFIC + program, 100)).toBe(expected);
  });
});

describe('deduplication as the only source of jobs', () => {
  const EXTENDED = `{ deduplication: { id: 'a', ttl: 5000, extend: true } }`;

  test.each([
    ['a throttle of 5 s', adds(throttle(5)), 183, HEALTHY],
    ['a throttle of a minute, late in its window', adds(throttle(60)), 175, HEALTHY],
    ['a throttle of 5 minutes that has let jobs through', adds(throttle(300), 10), 850, HEALTHY],
    ['a throttle of 10 minutes in its first window', adds(throttle(600)), 180, 'note: deduplicated-adds'],
    ['an hourly throttle that has let jobs through', adds(throttle(3600), 60), 9000, 'note: deduplicated-adds'],
    ['an hourly throttle in its first window', adds(throttle(3600)), 180, 'warning: deduplicated-adds'],
    ['drops that fill the sample of events', adds(throttle(3600), 0.02), 30, 'warning: deduplicated-adds'],
    ['a short TTL that every add extends', adds(EXTENDED), 180, 'note: deduplicated-adds'],
  ])('%s', async (_, program, seconds, expected) => {
    expect(await verdicts(worker() + program, seconds)).toBe(expected);
  });

  test('an hourly throttle raises no alarm while other jobs arrive', async () => {
    expect(await verdicts(worker() + TRAFFIC + adds(throttle(3600), 0.5), 103)).toBe(HEALTHY);
  });
});

describe('a hung job', () => {
  const HANGS = worker(`if (job.name === 'hang') await new Promise(() => {});`);

  test('leads while other jobs keep arriving behind it', async () => {
    expect(await verdicts(`${HANGS} await queue.add('hang', {}); ${TRAFFIC}`, 180)).toBe('warning: long-running');
  });

  test('doesn’t take the blame for a backlog while other slots are working', async () => {
    const program = `${HANGS} await queue.add('hang', {}); await sleep(100); ${worker('await sleep(25_000);')} ${TRAFFIC}`;
    expect(await verdicts(program, 180)).toBe('warning: backlog, note: long-running');
  });
});

describe('gaps between jobs', () => {
  const arrivals = every(1.1, `await queue.add('send', {});`);
  const batches = `new Worker('mail', () => sleep(500), { connection, concurrency: 4 });
    ${every(30, `await queue.addBulk(Array.from({ length: 70 }, () => ({ name: 'send', data: {} })));`)}`;

  test.each([
    ['a worker that polls every 3 s', arrivals + poll(3), 41, 'note: no-worker'],
    ['a worker that polls every 20 s', arrivals + poll(20), 77, 'note: no-worker, note: started-late'],
    ['a worker that has stopped polling', arrivals + poll(3, 30), 50, 'problem: no-worker'],
    ['the start of a regular batch', batches, 120, HEALTHY],
    ['the middle of a regular batch', batches, 123, HEALTHY],
  ])('%s', async (_, program, seconds, expected) => {
    expect(await verdicts(program, seconds)).toBe(expected);
  });
});
