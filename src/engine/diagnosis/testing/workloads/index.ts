/** Generates healthy and faulty workloads, and runs them with real BullMQ on the lab’s virtual clock. */
import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { run } from '#engine/runtime/run.ts';
import { seededRandom } from '#engine/redis/numbers/random.ts';
import { SNAPSHOT_SCRIPT } from '../../snapshot/command.ts';
import { isCalm, isWarmedUp, type Moment } from './effects.ts';
import { FAULTY, STEADY, UNSTEADY, type Picker, type Scenario, type Traffic } from './kinds.ts';

/** A `steady` queue must be called healthy and a `faulty` one must not. An `unsteady` one must only avoid a problem. */
export type Truth = 'steady' | 'unsteady' | 'faulty';

export interface Workload {
  readonly name: string;
  readonly group: Truth;
  readonly seed: number;
  readonly scenario: Scenario;
  /** Times are in ms. `leadInterval` replaces `interval` until `onsetAt`. */
  readonly parameters: Traffic & Record<'interval' | 'leadInterval' | 'runTime' | 'onsetAt' | 'duration', number>;
  /** When the snapshots are taken. */
  readonly ages: readonly number[];
}

export interface Observation {
  readonly age: number;
  readonly snapshot: string;
  /** Undefined if any answer is acceptable, as it is before a fault has had an effect. */
  readonly truth: Truth | undefined;
}

export const KINDS = (
  [
    ['steady', STEADY],
    ['unsteady', UNSTEADY],
    ['faulty', FAULTY],
  ] as const
).flatMap(([group, kinds]) => Object.entries(kinds).map(([name, create]) => ({ name, group, create })));

const INTERVALS = [20, 100, 500, 1000, 2000, 5000, 15_000, 60_000, 300_000, 3_600_000];

/** Takes the kinds in turn. The same seed always gives the same workloads. */
export function generateWorkloads(seed: number, count: number): Workload[] {
  const random = seededRandom(seed);
  const pick: Picker = (...choices) => choices[Math.floor(random() * choices.length)]!;
  return Array.from({ length: count }, (_, index) => {
    const { name, group, create } = KINDS[index % KINDS.length]!;
    const scenario = create(pick);
    // Simulating a day takes seconds, and longer while locks are renewed, so hourly traffic is rare and light.
    const isSlowest = (seed + index) % 23 === 0;
    const slowest = scenario.traffic?.load ? 60_000 : isSlowest ? Infinity : 300_000;
    const { minInterval = 0, maxInterval = Math.max(minInterval, slowest) } = scenario;
    const intervals = INTERVALS.filter((ms) => minInterval <= ms && ms <= maxInterval);
    const interval = isSlowest ? intervals.at(-1)! : pick(...intervals);
    const traffic: Traffic = {
      load: interval > 300_000 ? pick(0.001, 0.05) : pick(0.02, 0.1, 0.3, 0.5, 0.7),
      workers: interval > 60_000 ? 1 : pick(1, 1, 2),
      concurrency: interval > 60_000 ? pick(1, 2) : pick(1, 1, 2, 5, 10),
      isPoisson: pick(false, true),
      isVariable: pick(false, true),
      removeOnComplete: pick(false, false, true, 10),
      lead: group === 'faulty' ? pick(0, 12, 25) : 0,
      ...scenario.traffic,
    };
    const busySlots = traffic.load * traffic.workers * traffic.concurrency;
    const leadInterval = interval * Math.max(1, traffic.load / 0.7);
    const onsetAt = Math.round(traffic.lead * leadInterval * (1 + random() / 10));
    // Long jobs and a mild overload both need more arrivals before anything can be seen.
    const arrivals = pick(28, 32, 45) + (6 * busySlots) / (traffic.load > 1 ? 1 - 1 / traffic.load : 1);
    const span = Math.round(Math.max(arrivals * interval, minInterval > 0 ? 55_000 : 0));
    const offsets = [0.15, 0.55, 0.9].map((share) => (share + random() / 10) * span);
    // Just after a lock would expire, which is the earliest that most faults can have an effect.
    if (group === 'faulty' && span > 35_000) offsets.push(30_200 + random() * 2000);
    return {
      name,
      group,
      seed: Math.floor(random() * 2 ** 32),
      scenario,
      parameters: {
        ...traffic,
        interval,
        leadInterval,
        runTime: busySlots * interval,
        onsetAt,
        duration: onsetAt + span,
      },
      ages: offsets.map((offset) => onsetAt + Math.round(offset)).toSorted((a, b) => a - b),
    };
  });
}

export async function runWorkload(workload: Workload): Promise<Observation[]> {
  const { name, seed, scenario, parameters, ages } = workload;
  const workers = Array.from({ length: parameters.workers }, (_, index) => ({
    name: `worker-${index}`,
    source: workerSource(workload, index),
  }));
  const { fault } = scenario;
  const result = await run({
    ...DEFAULT_SETTINGS,
    seed,
    duration: ages.at(-1)! + 100,
    files: [...workers, { name: 'producer', source: producerSource(workload) }],
    faults: fault ? workers.map((worker) => ({ ...fault, process: worker.name, at: parameters.onsetAt })) : [],
  });
  const snapshots = result.lines.filter(({ process, text }) => process === 'producer' && text !== 'lost');
  if (result.errors[0] || snapshots.length !== ages.length) {
    throw new Error(`${name} (seed ${seed}) did not run: ${result.errors[0]?.message ?? snapshots[0]?.text}`);
  }
  return snapshots.map(({ at, text }) => ({
    age: at,
    snapshot: text,
    truth: findTruth(workload, { ...parameters, result, now: at }),
  }));
}

function findTruth({ group, scenario }: Workload, moment: Moment): Truth | undefined {
  if (group === 'steady') return isWarmedUp(moment) && isCalm(moment) ? 'steady' : 'unsteady';
  return scenario.when?.(moment) === false ? undefined : group;
}

const sharedSource = ({ parameters }: Workload): string => `
  import { DelayedError, FlowProducer, Queue, Worker } from 'bullmq';
  import Redis from 'ioredis';
  import { setTimeout as sleep } from 'node:timers/promises';
  const { ${Object.keys(parameters).join(', ')} } = ${JSON.stringify(parameters)};
  const connection = {};
  const slots = workers * concurrency;
  const until = (time) => sleep(Math.max(0, time - performance.now()));
  const onset = (intervalsLater = 0) => until(onsetAt + intervalsLater * interval);
  const isFaulty = () => performance.now() >= onsetAt;
  const chance = (probability) => Math.random() < probability;
  const exponential = () => -Math.log(1 - Math.random());`;

const producerSource = (workload: Workload): string => `${sharedSource(workload)}
  const redis = new Redis();
  for (const age of ${JSON.stringify(workload.ages)}) {
    until(age).then(async () => console.log(await redis.eval(${JSON.stringify(SNAPSHOT_SCRIPT)}, 1, 'bull:mail:meta')));
  }
  let queue = new Queue('mail', { connection });
  let flow;
  let n = 0;
  const add = (options, data) => queue.add('send', { n, ...data }, { removeOnComplete, ...options });
  const part = (queueName, fails) => ({ name: 'part', queueName, data: { fails }, opts: { removeOnComplete } });
  const addFlow = (queueName, fails) =>
    (flow ??= new FlowProducer({ connection })).add({ ...part('mail'), children: [part(queueName), part(queueName, fails)] });
  ${workload.scenario.setup ?? ''}
  for (let time = 0; ; n++) {
    await until(time);
    ${workload.scenario.add ?? 'await add();'}
    time += (isFaulty() ? interval : leadInterval) * (isPoisson ? exponential() : 1);
  }`;

/** With slow traffic an idle worker blocks for longer than usual, because its polling would take most of the time. */
const workerSource = (workload: Workload, index: number): string => `${sharedSource(workload)}
  const index = ${index};
  let count = 0;
  const work = () => sleep(runTime * (isVariable ? Math.min(4, exponential()) : 1));
  async function handle(job, token) {
    ${workload.scenario.handle ?? `await work(); if (job.data.fails) throw new Error('The mail server refused it');`}
  }
  const drainDelay = interval > 5000 ? 3600 : 5;
  if (interval > 5000) Object.defineProperty(Worker.prototype, 'maximumBlockTimeout', { value: drainDelay });
  const start = (options, name = 'mail') =>
    new Worker(name, handle, { connection, concurrency, drainDelay, ...options }).on('error', () => {});
  ${workload.scenario.start ?? 'start();'}`;
