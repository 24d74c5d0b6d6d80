/**
 * Scenarios for the testing package, which every runner shares. Each logs events that must come in the same order on
 * fake timers, on real ones and on real Redis, so their delays are short.
 */
const assert = require('node:assert/strict');

const TICK = 250;
const never = () => new Promise(() => {});

const SCENARIOS = {
  // The first scenario is slow while the code warms up, so it must not depend on timing.
  async 'runs jobs in order of priority'({ queue, work, log }) {
    for (const priority of [5, 1, 3]) await queue.add(`priority ${priority}`, {}, { priority });
    work(({ name }) => log(name));
    return ['priority 1', 'priority 3', 'priority 5'];
  },
  async 'runs delayed jobs when they are due'({ queue, work, log, wait }) {
    work(({ name }) => log(name));
    await queue.add('late', {}, { delay: 6 * TICK });
    await queue.add('soon', {}, { delay: 2 * TICK });
    await wait(4 * TICK);
    log('halfway');
    return ['soon', 'halfway', 'late'];
  },
  async 'runs jobs that are due within a few milliseconds'({ queue, work, log }) {
    work(({ name }) => log(name), { concurrency: 30 });
    for (const delay of [1, 20, 45, 60]) await queue.add(`${delay} ms`, {}, { delay });
    return ['1 ms', '20 ms', '45 ms', '60 ms'];
  },
  async 'keeps to a rate limit'({ queue, work, log, wait, until }) {
    for (const name of ['first', 'second']) await queue.add(name, {});
    work(({ name }) => log(name), { limiter: { max: 1, duration: 6 * TICK } });
    await until(1);
    await wait(TICK);
    log('limited');
    return ['first', 'limited', 'second'];
  },
  async 'retries with a backoff'({ queue, work, log, wait }) {
    let attempts = 0;
    const worker = work(() => {
      log(`attempt ${++attempts}`);
      if (attempts < 3) throw new Error('down');
    });
    worker.on('completed', () => log('completed'));
    await queue.add('send', {}, { attempts: 3, backoff: { type: 'exponential', delay: 2 * TICK } });
    await wait(4 * TICK);
    log('waiting');
    return ['attempt 1', 'attempt 2', 'waiting', 'attempt 3', 'completed'];
  },
  async 'recovers a job from a worker that died'({ queue, work, log, until }) {
    const timing = { lockDuration: 2 * TICK, stalledInterval: 2 * TICK };
    const doomed = work(() => (log('started'), never()), timing);
    await queue.add('charge', {});
    await until(1);
    await doomed.close(true);
    work(() => log('started again'), timing);
    return ['started', 'started again'];
  },
  async 'finishes a flow and reports its result'({ bullmq, connection, open, work, log }) {
    const events = open(new bullmq.QueueEvents('mail', { connection }));
    await events.waitUntilReady();
    work(async (job) => (log(job.name), job.name === 'child' ? 21 : 2 * Object.values(await job.getChildrenValues())));
    const children = [{ name: 'child', queueName: 'mail', opts: { delay: TICK } }];
    const { job } = await open(new bullmq.FlowProducer({ connection })).add({
      name: 'parent',
      queueName: 'mail',
      children,
    });
    void job.waitUntilFinished(events).then(log);
    return ['child', 'parent', 42];
  },
  async 'repeats a job'({ queue, work, log }) {
    const repeat = { every: 2 * TICK, limit: 3 };
    work(({ name }) => log(name));
    await (queue.upsertJobScheduler ? queue.upsertJobScheduler('digest', repeat) : queue.add('digest', {}, { repeat }));
    return ['digest', 'digest', 'digest'];
  },
  async 'expires keys and ends blocking commands'({ Redis, connection, open, log, wait }) {
    const client = new Redis({ ...connection, db: 1 });
    open({ close: () => client.disconnect() });
    await client.set('lock', 'held', 'PX', 2 * TICK);
    log(await client.get('lock'));
    void client.blpop('empty', (4 * TICK) / 1000).then(() => client.get('lock').then(log));
    await wait(2 * TICK);
    log('still blocked');
    return ['held', 'still blocked', null];
  },
};

/** @param environment `bullmq`, `Redis`, `connection`, and `wait(ms)`, which lets that much time pass */
async function runScenario(name, environment) {
  const { bullmq, connection, wait } = environment;
  const events = [];
  const opened = [];
  const open = (resource) => (opened.push(resource), resource);
  const until = async (count) => {
    for (let waits = 0; events.length < count && waits < 100; waits++) await wait(TICK);
  };
  const expected = await SCENARIOS[name]({
    ...environment,
    open,
    until,
    log: (event) => void events.push(event),
    queue: open(new bullmq.Queue('mail', { connection })),
    work: (handler, options) =>
      open(new bullmq.Worker('mail', async (job) => handler(job), { connection, ...options })),
  });
  await until(expected.length);
  const closing = Promise.all(opened.map((resource) => resource.close()));
  await wait(TICK);
  await closing;
  assert.deepEqual(events, expected);
}

module.exports = { NAMES: Object.keys(SCENARIOS), runScenario };
