import { Queue } from 'bullmq';

// #region helpers
export const QUEUE_NAME = 'starter-mail';

export function createQueue(connection) {
  const backoff = { type: 'exponential', delay: 30_000, jitter: 0.5 };
  const defaultJobOptions = { attempts: 5, backoff };
  const queue = new Queue(QUEUE_NAME, { connection, defaultJobOptions });
  return queue.on('error', (error) => console.error('queue:', error.message));
}

/** A repeated `id` is ignored while its job is still stored. `delay` is in ms. */
export function addReminder(queue, { id, to, delay }) {
  return queue.add('reminder', { to }, { jobId: `reminder-${id}`, delay });
}
// #endregion

// #region digest
const queuesWithDigest = new WeakSet();

/**
 * Leaves an existing scheduler alone, because an upsert can drop an overdue run.
 * So it doesn't change the schedule, or revive one whose next job was deleted.
 */
export async function scheduleDigest(queue, to) {
  queuesWithDigest.add(queue);
  if (await queue.getJobScheduler('digest')) return;
  const daily = { pattern: '0 9 * * *', tz: 'Europe/London' };
  await queue.upsertJobScheduler('digest', daily, { data: { to } });
}
// #endregion

/** The schedule is stored in Redis, so it is lost if Redis comes back empty. */
export async function hasLostDigest(queue) {
  if (!queuesWithDigest.has(queue)) return false;
  return !(await queue.getJobScheduler('digest'));
}
