import { MAIL } from '#engine/queue/index.ts';
import { decodeWrite, DEFAULT_SETTINGS, type Fault, type Write } from '#engine/runtime/index.ts';
import type { LabSimulation } from '../shared/scenarios/lab-simulation.ts';

/** Each link joins the primary to one of these. */
export const LINKS = ['producer', 'worker', 'replica'] as const;
export type Link = (typeof LINKS)[number];
export type Ending = 'failover' | 'reconnect';

export interface Settings {
  readonly cut: readonly Link[];
  /** Set until the clock starts: `healthy` at first, and `cutting` once the reader has touched a link. */
  readonly setup?: 'healthy' | 'cutting';
  /** Missing until the outage is over. */
  readonly ending?: Ending;
}

export interface Attempt {
  readonly id: string;
  readonly at: number;
  readonly secondsLate: number;
}

/** Times are in ms since the start of the run. */
export interface Summary {
  /** What the producer and the worker wrote to `KEYS`. */
  readonly writes: readonly Pick<Write, 'at' | 'words'>[];
  /** The jobs whose `add()` has resolved. */
  readonly added: readonly { readonly id: string; readonly at: number }[];
  readonly attempts: readonly Attempt[];
}

export const JOBS = ['charge', 'email'] as const;
export const KEYS = { delayed: MAIL.delayed, completed: MAIL.completed } as const;
/** In ms. During the outage, `charge` becomes due and the producer adds `email`. */
export const OUTAGE = { from: 1000, to: 6500 } as const;
export const CHARGE_DUE = 2000;
export const EMAIL_ADDED = 3000;
export const DURATION = 15_000;
export const HEALTHY: Settings = { cut: [], setup: 'healthy' };

const PRODUCER = `
import { Queue } from 'bullmq';
import { setTimeout as sleep } from 'node:timers/promises';
const queue = new Queue('mail', { prefix: 'emq', connection: {} }).on('error', () => {});
for (const [jobId, delay] of [['charge', ${CHARGE_DUE}], ['email', 8000]]) {
  await queue.add(jobId, { due: Date.now() + delay }, { jobId, delay });
  console.log(jobId);
  await sleep(${EMAIL_ADDED});
}`;

const WORKER = `
import { Worker } from 'bullmq';
const handler = async (job) => console.log(job.id, Date.now() - job.data.due);
new Worker('mail', handler, { prefix: 'emq', connection: {} }).on('error', () => {});`;

/** The lab has one server, so this models a failover to a stale replica by undoing the writes made since the cut. */
const STALE_REPLICA = `
import Redis from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';
const redis = new Redis();
const rollback = redis.multi().flushall();
for (const id of await redis.zrange('${KEYS.delayed}', 0, -1)) {
  rollback.hset('emq:mail:' + id, await redis.hgetall('emq:mail:' + id));
  rollback.zadd('${KEYS.delayed}', await redis.zscore('${KEYS.delayed}', id), id);
}
await sleep(${OUTAGE.to - OUTAGE.from});
await rollback.exec();`;

export const losesWrites = ({ cut, ending }: Settings): boolean => ending === 'failover' && cut.includes('replica');

const CLIENT_CUTS: readonly (readonly Link[])[] = [['producer'], ['worker'], ['producer', 'worker']];

export const simulation: LabSimulation<Settings, Summary> = {
  // Every distinct run, so that the figure never needs the lab's runtime.
  prebuilt: [
    HEALTHY,
    ...CLIENT_CUTS.map((cut) => ({ cut })),
    ...[[], ...CLIENT_CUTS].map((cut): Settings => ({ cut: [...cut, 'replica'], ending: 'failover' })),
  ],
  spec: (settings) => ({
    ...DEFAULT_SETTINGS,
    duration: DURATION,
    files: [
      { name: 'producer.js', source: PRODUCER },
      { name: 'worker.js', source: WORKER },
      ...(losesWrites(settings) ? [{ name: 'replica.js', source: STALE_REPLICA, startAt: OUTAGE.from }] : []),
    ],
    faults: settings.cut
      .filter((link) => link !== 'replica')
      .map((link): Fault => ({
        kind: 'disconnect',
        process: `${link}.js`,
        at: OUTAGE.from,
        ms: OUTAGE.to - OUTAGE.from,
      })),
  }),
  summarise({ record, lines }) {
    const printedBy = (name: string): typeof lines => lines.filter(({ process }) => process === name);
    return {
      writes: record.writes
        .map(decodeWrite)
        .filter(({ process, words }) => process !== 'replica.js' && Object.values<string>(KEYS).includes(words[1]!))
        .map(({ at, words }) => ({ at, words })),
      added: printedBy('producer.js').map(({ text, at }) => ({ id: text, at })),
      attempts: printedBy('worker.js').map(({ text, at }) => {
        const [id = '', ms] = text.split(' ');
        return { id, at, secondsLate: Math.round(Number(ms) / 1000) };
      }),
    };
  },
};
