import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const DISCONNECTION = {
  'retries-exhausted': {
    patterns: ['Reached the max retries per request limit', 'MaxRetriesPerRequestError'],
    severity: 'problem',
    title: 'A command failed because the client couldn’t connect to Redis.',
    cause:
      'The client gave up after `maxRetriesPerRequest` attempts to reconnect. This message doesn’t say why they failed.',
    fix: 'Log the connection’s `error` events, and check the host, port and TLS setting. Raising the limit only makes the command wait longer.',
    lesson: LESSONS.outage,
  },
  offline: {
    patterns: [
      "Stream isn't writeable and enableOfflineQueue options is false",
      'enableOfflineQueue options is false',
      'Error: The client is offline',
      'ClientOfflineError',
    ],
    severity: 'problem',
    title: 'A command was sent while the client was disconnected.',
    cause: 'The offline queue is turned off, so the command failed instead of waiting for Redis.',
    fix: 'Wait for the client to connect before you use it. In BullMQ, await `queue.waitUntilReady()` at start-up, and leave the offline queue on for workers.',
    lesson: LESSONS.outage,
  },
  'reply-timeout': {
    patterns: ['Error: Command timed out', '^Command timed out', "Expecting data, but didn't receive any in"],
    severity: 'warning',
    isGeneric: true,
    title: 'The client stopped waiting for a reply.',
    cause:
      'The server was slow or unreachable, or the timeout expired while an idle worker was waiting for a job. Before ioredis 6, `socketTimeout` can also fire repeatedly on a healthy server after one dropped connection.',
    fix: 'Check the network and `SLOWLOG GET`. In BullMQ, keep a worker’s `commandTimeout` and `socketTimeout` above both 10 seconds and its `drainDelay`. Only use `socketTimeout` with ioredis 6 or later.',
    lesson: '/field-notes/command-timed-out/',
  },
  closed: {
    patterns: [
      'Error: Connection is closed',
      'Connection is closed.',
      '^Connection is closed',
      'The client is closed',
      'Connection ended before ready event',
    ],
    severity: 'warning',
    isGeneric: true,
    title: 'A command used a closed connection.',
    cause: 'The client had been closed, had never connected or had stopped trying to reconnect.',
    fix: 'In BullMQ, await `worker.close()` and `queue.close()` before closing a shared client. With ioredis, check that `retryStrategy` always returns a number. With node-redis, await `connect()` first.',
    lesson: LESSONS.connectionErrors,
  },
} satisfies Record<string, KnownMessage>;
