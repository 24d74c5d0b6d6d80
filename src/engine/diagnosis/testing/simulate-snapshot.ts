import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { run } from '#engine/runtime/run.ts';
import { SNAPSHOT_SCRIPT } from '../snapshot/command.ts';

/**
 * Runs a program with real BullMQ on the lab’s virtual clock, and returns the text of a snapshot of its queue.
 * @param program can use `Worker`, `FlowProducer`, `connection`, `redis`, `sleep` and `queue`, which is called `mail`
 * @param at when to take the snapshot, in ms since the program started
 */
export async function simulateSnapshot(program: string, at: number): Promise<string> {
  const source = `
    import { FlowProducer, Queue, Worker } from 'bullmq';
    import Redis from 'ioredis';
    import { setTimeout as sleep } from 'node:timers/promises';
    const connection = {};
    const redis = new Redis();
    const queue = new Queue('mail', { connection });
    sleep(${at}).then(async () => console.log(await redis.eval(${JSON.stringify(SNAPSHOT_SCRIPT)}, 1, 'bull:mail:meta')));
    ${program}`;
  const { lines, errors } = await run({ ...DEFAULT_SETTINGS, duration: at + 100, files: [{ name: 'app', source }] });
  const snapshot = lines.find(({ text }) => text.includes('queueSnapshot'));
  if (errors[0] || !snapshot) throw new Error(errors[0]?.message ?? 'The program ended without a snapshot.');
  return snapshot.text;
}
