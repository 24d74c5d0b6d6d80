/** Writes a card's BullMQ label from the call that it runs, so that the two cannot disagree. */
import { inspect } from 'node:util';
import type { QueueSetup } from '#course/figures/script/walkthrough.ts';
import type { CardDefinition } from './definition.ts';

const format = (value: unknown): string => inspect(value, { breakLength: Infinity });

/** What a reader writes to make BullMQ do what each of the simulated queue's methods does. */
const CALLS: Readonly<Record<string, (...args: unknown[]) => string>> = {
  add: (_name, _data, options) => `queue.add(name, data, ${format(options)})`,
  upsertJobScheduler: (id, schedule) => `queue.upsertJobScheduler(${format(id)}, ${format(schedule)})`,
  moveToActive: () => 'worker.getNextJob(token)',
  updateJobScheduler: () => 'worker.getNextJob(token)',
  promote: () => 'job.promote()',
  complete: () => 'job.moveToCompleted(result, token)',
};

/** @throws {Error} unless the card's `run` makes exactly one call, to a method that is listed here */
export function describeCall(card: CardDefinition): string {
  const labels: (string | undefined)[] = [];
  const queue = new Proxy(
    {},
    {
      get:
        (_, method: string) =>
        (...args: unknown[]) =>
          labels.push(CALLS[method]?.(...args)),
    },
  );
  card.run({ queue } as QueueSetup, {});
  if (labels.length === 1 && labels[0]) return labels[0];
  throw new Error(`A script card must run exactly one of: ${Object.keys(CALLS).join(', ')}.`);
}
