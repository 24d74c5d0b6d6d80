import type { QueueSetup } from '../walkthrough.ts';
import { NOW } from '../run-script.ts';

/** Creates the scheduler `sync` and starts its first run, which schedules the second. @param every in ms */
export function firstRunOf({ queue }: QueueSetup, every: number): void {
  queue.upsertJobScheduler('sync', { every });
  queue.moveToActive('token');
  queue.updateJobScheduler(`repeat:sync:${NOW}`);
}
