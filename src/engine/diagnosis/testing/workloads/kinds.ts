import * as effects from './effects.ts';

/** How a workload differs from plain traffic. The strings are code, which can use the names defined in `index.ts`. */
export interface Scenario {
  /** The range of the mean time between adds, in ms. */
  readonly minInterval?: number;
  readonly maxInterval?: number;
  readonly traffic?: Partial<Traffic>;
  /** Run once by the producer, and for each arrival `n`. */
  readonly setup?: string;
  readonly add?: string;
  /** Run once by each worker process, and for each `job`. */
  readonly start?: string;
  readonly handle?: string;
  /** Happens to every worker process at the onset. */
  readonly fault?: { readonly kind: 'kill' } | { readonly kind: 'freeze' | 'skew'; readonly ms: number };
  /** When a faulty workload must not be called healthy, or an unsteady one must not get a problem. */
  readonly when?: effects.Effect;
}

export interface Traffic {
  /** The share of the slots that the arrivals need. Above 1, they are slower until the onset. */
  readonly load: number;
  readonly workers: number;
  readonly concurrency: number;
  readonly isPoisson: boolean;
  readonly isVariable: boolean;
  readonly removeOnComplete: boolean | number;
  /** Roughly how many arrivals come before the onset, which is when a fault begins and the snapshots are timed from. */
  readonly lead: number;
}

export type Picker = <const T extends readonly unknown[]>(...choices: T) => T[number];
type Kinds = Readonly<Record<string, (pick: Picker) => Scenario>>;

const SCHEDULER = `await queue.upsertJobScheduler('tick', { every: 3 * interval }, { name: 'tick' });`;
const DELAYED = `await add({ delay: Math.max(120_000, 3 * interval) });`;

const flows = (pick: Picker, fails: string): Scenario => ({
  add: `if (n % 3 === 0) await addFlow('${pick('mail', 'parts')}', ${fails});`,
  start: `start(); start({}, 'parts');`,
});

const limiter = (max: number, headroom: number): string =>
  `{ max: ${max}, duration: Math.ceil((${max} * interval) / ${headroom}) }`;

export const STEADY: Kinds = {
  plain: () => ({}),
  fast: () => ({ maxInterval: 100, traffic: { lead: 80 } }),
  slow: (pick) => ({ minInterval: pick(300_000, 3_600_000) }),
  priorities: () => ({ add: `await add({ priority: [0, 1, 5, 100][Math.floor(Math.random() * 4)] });` }),
  'delayed jobs': (pick) => ({
    add: `await add({ delay: chance(${pick(0.2, 1)}) ? Math.ceil(Math.random() * 10 * interval) : 0 });
      if (n % 20 === 0) await add({ delay: ${pick(1, 30, 90)} * 86_400_000 });`,
  }),
  scheduler: (pick) => ({ setup: SCHEDULER, add: pick('', 'if (n % 2) await add();') }),
  'occasional failures': (pick) => ({ add: `await add({}, { fails: chance(${pick(0.01, 0.02)}) });` }),
  'occasional retries': (pick) => ({
    add: `await add({ attempts: 3, backoff: ${pick('0', '1000', '2 * interval')} });`,
    handle: `await work(); if (job.attemptsMade === 0 && chance(0.05)) throw new Error('Timed out');`,
  }),
  flows: (pick) => flows(pick, 'false'),
  'sufficient rate limit': (pick) => ({ start: `start({ limiter: ${limiter(pick(1, 3, 10), pick(1.5, 2, 20))} });` }),
  'sufficient global concurrency': (pick) => ({
    traffic: { load: pick(0.1, 0.2), concurrency: pick(3, 6) },
    setup: `await queue.setGlobalConcurrency(slots / ${pick(1, 3)});`,
  }),
  'deliberate duplicates': (pick) => ({
    add: `const options = ${pick(`{ jobId: 'order-' + n }`, `{ deduplication: { id: 'order-' + n } }`)};
      await add(options); if (chance(0.08)) await add(options);`,
  }),
  'long jobs with progress': (pick) => ({
    minInterval: 15_000,
    maxInterval: 60_000,
    traffic: { load: 0.1, concurrency: 5 },
    handle: `if (job.data.n % ${pick(10, 25)} !== 5) return work();
      for (let step = 1; step <= 25; step++) { await sleep(interval); await job.updateProgress(4 * step); }`,
  }),
  'postponed jobs': (pick) => ({
    handle: `if (job.attemptsStarted > 1 || !chance(${pick(0.1, 0.5)})) return work();
      await job.moveToDelayed(Date.now() + 3 * interval, token); throw new DelayedError();`,
  }),
};

export const UNSTEADY: Kinds = {
  'draining batch': (pick) => ({
    traffic: { load: 0.7, concurrency: pick(1, 3) },
    add: `if (n === 0) for (let i = 0; i < 60; i++) await add();`,
    start: pick('start();', `start({ limiter: ${limiter(pick(1, 10), 1)} });`),
    setup: pick('', '', 'await queue.setGlobalConcurrency(2);'),
  }),
  'serial queue': () => ({
    traffic: { load: 0.1, concurrency: 3 },
    setup: `await queue.setGlobalConcurrency(1);`,
    add: `if (n % 10 === 0) for (let i = 0; i < 10; i++) await add();`,
  }),
  idle: (pick) => ({ add: `if (n < ${pick(0, 1, 15)}) await add();` }),
  'first long job': (pick) => ({
    minInterval: 5000,
    maxInterval: 60_000,
    add: `if (n < ${pick(1, 1, 3)}) await add();`,
    handle: `await sleep(duration);`,
  }),
  'recovered from an outage': (pick) => ({
    traffic: { load: pick(0.1, 0.3), concurrency: pick(1, 2), lead: 10 },
    ...pick(
      { start: `const worker = start(); await onset(); await worker.close(); await onset(8); start();` },
      { add: `await add({}, { fails: n >= 4 && n < 12 });` },
    ),
    when: (moment) => moment.now > 25 * moment.interval && effects.isCalm(moment),
  }),
};

/** Fast traffic would need thousands of jobs to run for long enough to have an effect. */
const waits = (scenario: Scenario): Scenario => ({ minInterval: 500, when: effects.hasLongWait, ...scenario });

const failures = (pick: Picker, options: string): Scenario => ({
  add: `await add({ removeOnFail: ${pick(false, false, true, 3)}, ${options} },
    { fails: isFaulty() && chance(${pick(0.25, 0.4, 0.8, 1)}) });`,
  when: effects.hasFailures,
});

const absurdDelays = (pick: Picker, delay: string): Scenario => ({
  add: `await add({ delay: isFaulty() && chance(${pick(0.2, 1)}) ? ${delay} : ${pick('0', 'interval')} });`,
  when: effects.hasAbsurdDelays,
});

/** The urgent jobs alone fill every slot, so they start promptly while the others never do. */
const starvation = (pick: Picker, urgent: string, other: string): Scenario =>
  waits({
    minInterval: 1000,
    traffic: { load: 1, concurrency: pick(1, 2), isPoisson: false, isVariable: false },
    setup: `onset().then(async () => { for (let i = 0; i <= slots; i++) await add(${urgent}); });`,
    add: `await add(${urgent}); if (n % 10 === 0) await add(${other});`,
  });

export const FAULTY: Kinds = {
  'killed worker': () => waits({ fault: { kind: 'kill' } }),
  'frozen worker': () => waits({ fault: { kind: 'freeze', ms: 30 * 86_400_000 } }),
  'closed or paused worker': (pick) =>
    waits({ start: `const worker = start(); await onset(); await worker.${pick('close', 'pause')}();` }),
  'one of two workers killed': () => ({
    minInterval: 1000,
    maxInterval: 15_000,
    traffic: { load: 0.35, workers: 2, concurrency: 2, lead: 12 },
    setup: `onset().then(async () => { for (let i = 0; i <= concurrency; i++) await add(); });`,
    handle: `if (index === 0 && isFaulty()) process.kill(process.pid, 'SIGKILL'); await work();`,
    when: effects.hasAbandonedJob,
  }),
  'worker on the wrong queue': (pick) =>
    waits({
      start: `if (!isFaulty()) { const worker = start(); await onset(); await worker.close(); }
        start(${pick(`{}, 'mails'`, `{ prefix: 'app' }`)});`,
    }),
  'producer on the wrong queue': (pick) =>
    waits({
      traffic: { lead: 0 },
      setup: `queue = new Queue(${pick(`'mails', { connection }`, `'mail', { connection, prefix: 'app' }`)});`,
    }),
  'paused queue': () => waits({ setup: `onset().then(() => queue.pause());` }),
  'all slots hung': () =>
    waits({ maxInterval: 300_000, handle: `await (isFaulty() ? new Promise(() => {}) : work());` }),
  'some slots hung': (pick) => ({
    minInterval: 15_000,
    traffic: { load: 0.15, concurrency: pick(4, 8) },
    handle: `await (isFaulty() && count++ < ${pick(1, 2)} ? new Promise(() => {}) : work());`,
    when: effects.hasHungJob,
  }),
  failures: (pick) => failures(pick, ''),
  'failures with retries': (pick) => ({
    ...failures(pick, `attempts: ${pick(2, 3, 5)}, backoff: { type: 'exponential', delay: ${pick(0, 1000, 60_000)} }`),
    traffic: { load: pick(0.02, 0.1) },
  }),
  overload: (pick) => {
    const load = pick(1.3, 1.5, 2, 4, 10);
    return waits({ minInterval: load < 4 ? 5000 : 500, traffic: { load, workers: 1, concurrency: pick(1, 2) } });
  },
  'low rate limit': (pick) => {
    const limit = limiter(pick(1, 3, 10), pick(0.1, 0.3, 0.6));
    const traffic = { load: pick(0.02, 0.3), concurrency: pick(1, 2) };
    const globalLimit = { setup: `onset().then(() => queue.setGlobalRateLimit(...Object.values(${limit})));`, traffic };
    const workerLimit = { start: `start({ limiter: ${limit} });`, traffic: { ...traffic, lead: 0 } };
    return waits({ minInterval: 5000, ...pick(globalLimit, workerLimit) });
  },
  'low global concurrency': (pick) =>
    waits({
      minInterval: 2000,
      traffic: { load: pick(0.5, 0.7), concurrency: 4 },
      setup: `onset().then(() => queue.setGlobalConcurrency(workers));`,
    }),
  'timestamp as a delay': (pick) => absurdDelays(pick, 'Date.now() + 60_000'),
  'concatenated delay': (pick) => absurdDelays(pick, `Date.now() + '${pick(60, 5000)}' - Date.now()`),
  'reused job id': (pick) => ({
    traffic: { removeOnComplete: false },
    add: `const jobId = 'report-' + (isFaulty() ? n % ${pick(1, 3)} : n);
      if (await redis.exists('bull:mail:' + jobId)) console.log('lost');
      await add({ jobId });`,
    when: effects.hasLostJobs,
  }),
  'starved by priority': (pick) => starvation(pick, `{ priority: ${pick(0, 1)} }`, '{ priority: 10 }'),
  'starved by lifo': (pick) => starvation(pick, '{ lifo: true }', '{}'),
  'scheduler without its job': (pick) => ({
    minInterval: 1000,
    setup: `${SCHEDULER} onset(4).then(() => redis.del('bull:mail:delayed'));`,
    add: pick('', 'if (n % 2) await add();'),
    when: effects.hasMissedRuns,
  }),
  'blocked event loop': (pick) => ({
    minInterval: 60_000,
    maxInterval: 300_000,
    traffic: { load: 0.02 },
    handle: `if (!isFaulty() || !chance(${pick(0.3, 0.6)})) return work();
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${pick(35_000, 70_000)});`,
    when: effects.hasStalls,
  }),
  'worker clock behind': (pick) =>
    waits({ minInterval: 15_000, maxInterval: 60_000, add: DELAYED, fault: { kind: 'skew', ms: -pick(6e5, 3.6e6) } }),
  'worker clock ahead': (pick) => ({
    minInterval: 15_000,
    maxInterval: 60_000,
    add: DELAYED,
    fault: { kind: 'skew', ms: pick(6e5, 3.6e6) },
    when: effects.hasEarlyJobs,
  }),
  'parent with a failed child': (pick) => ({
    ...flows(pick, `isFaulty() && chance(${pick(0.15, 0.5)})`),
    minInterval: 1000,
    when: effects.hasStuckParent,
  }),
  'slow deploy': (pick) => ({
    minInterval: 5000,
    maxInterval: 15_000,
    traffic: { load: pick(0.02, 0.1) },
    add: `await add({ delay: ${pick(3000, 60_000)} });`,
    start: `const worker = start(); await onset(); await worker.close(); await onset(20); start();`,
    when: effects.hasLateStart,
  }),
  'deleted job hashes': (pick) => ({
    add: `const { id } = await add({ delay: 10 * interval });
      if (isFaulty() && chance(${pick(0.4, 1)}) && (await redis.del('bull:mail:' + id))) console.log('lost');`,
    handle: `if (job.data.n === undefined) throw new Error('The job has no data'); await work();`,
    when: effects.hasLostJobs,
  }),
};
