import { Worker } from 'bullmq';
import { QUEUE_NAME } from './producer.js';

// #region helpers
const DAY_IN_SECONDS = 86_400;

/** `sendEmail` must ignore a request whose `idempotencyKey` it has seen. */
export function createWorker(connection, sendEmail) {
  // Every job here has a custom id. Automatic ids can repeat, so they make bad keys.
  // A new message needs a new key. If you reuse an id, as for a moved booking,
  // put the booking's revision number in the job's data and add it to the key.
  const handler = ({ id, name, data }) =>
    sendEmail({ to: data.to, template: name, idempotencyKey: id });
  const worker = new Worker(QUEUE_NAME, handler, {
    connection,
    concurrency: 5,
    removeOnComplete: { age: DAY_IN_SECONDS, count: 10_000 },
    removeOnFail: { age: 7 * DAY_IN_SECONDS, count: 10_000 },
  });
  return worker.on('error', (error) => console.error('worker:', error.message));
}
// #endregion
