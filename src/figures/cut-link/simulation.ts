import { MAIL } from '#emq/keys.ts';
import { decodeWrite, type Write } from '#lab/record/write.ts';
import { DEFAULT_SETTINGS, type Fault } from '#lab/runtime/run-spec.ts';
import type { LabSimulation } from '../shared/scenarios/lab-simulation.ts';

/** Each link joins the primary to one of these. */
export const LINKS = ['producer', 'worker', 'replica'] as const;
export type Link = (typeof LINKS)[number];
export type Ending = 'failover' | 'reconnect';

export interface Settings {
  readonly cut: readonly Link[];
  /** Missing while the outage is still going on. */
  readonly ending?: Ending;
}

export interface Summary {
  /** What the producer and the worker wrote to `KEYS`. */
  readonly writes: readonly Pick<Write, 'at' | 'words'>[];
  /** The jobs whose `add()` has resolved. */
  readonly added: readonly string[];
  readonly attempts: readonly { readonly id: string; readonly secondsLate: number }[];
}

export const JOBS = ['charge', 'email'] as const;
export const KEYS = { delayed: MAIL.delayed, completed: MAIL.completed } as const;
/** In ms. During the outage, `charge` becomes due and the producer adds `email`. */
export const OUTAGE = { from: 1000, to: 6500 } as const;
const DURATION = 15_000;

const PRODUCER = `
import { Queue } from 'bullmq';
import { setTimeout as sleep } from 'node:timers/promises';
const queue = new Queue('mail', { prefix: 'emq', connection: {} }).on('error', () => {});
for (const [jobId, delay] of [['charge', 2000], ['email', 8000]]) {
  await queue.add(jobId, { due: Date.now() + delay }, { jobId, delay });
  console.log(jobId);
  await sleep(3000);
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

export const simulation: LabSimulation<Settings, Summary> = {
  prebuilt: [
    { cut: ['replica'] },
    { cut: ['replica'], ending: 'failover' },
    { cut: ['replica'], ending: 'reconnect' },
    { cut: ['worker'] },
    { cut: ['worker'], ending: 'reconnect' },
    { cut: ['producer'] },
  ],
  spec: (settings) => ({
    ...DEFAULT_SETTINGS,
    duration: settings.ending ? DURATION : OUTAGE.to,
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
    const printedBy = (name: string): string[] =>
      lines.filter(({ process }) => process === name).map(({ text }) => text);
    return {
      writes: record.writes
        .map(decodeWrite)
        .filter(({ process, words }) => process !== 'replica.js' && Object.values<string>(KEYS).includes(words[1]!))
        .map(({ at, words }) => ({ at, words })),
      added: printedBy('producer.js'),
      attempts: printedBy('worker.js').map((text) => {
        const [id = '', ms] = text.split(' ');
        return { id, secondsLate: Math.round(Number(ms) / 1000) };
      }),
    };
  },
};
