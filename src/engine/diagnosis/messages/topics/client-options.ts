import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const CLIENT_OPTIONS = {
  'retries-option-overridden': {
    patterns: ['WARNING! Your redis options maxRetriesPerRequest must be null'],
    severity: 'note',
    title: 'BullMQ warned about your `maxRetriesPerRequest` option.',
    cause: 'A worker has to keep retrying until Redis is back. This warning doesn’t stop the worker from starting.',
    fix: 'Set `maxRetriesPerRequest: null` on the worker’s connection.',
    lesson: LESSONS.retriesOption,
  },
  'retries-option': {
    patterns: ['Your redis options maxRetriesPerRequest must be null', 'maxRetriesPerRequest must be null'],
    severity: 'problem',
    title: 'A worker’s connection needs `maxRetriesPerRequest: null`.',
    cause:
      'A worker has to keep retrying until Redis is back, but this client abandons commands after a limited number of retries.',
    fix: 'Create the client with `maxRetriesPerRequest: null`. If you give a worker plain connection options, set it there too.',
    lesson: LESSONS.retriesOption,
  },
  'bull-client-options': {
    patterns: ['Using a redis instance with enableReadyCheck or maxRetriesPerRequest'],
    severity: 'problem',
    title: 'Bull rejected a client from `createClient`.',
    cause: 'Its blocking and subscriber connections need particular options to recover from an outage.',
    fix: 'Create those clients with `maxRetriesPerRequest: null` and `enableReadyCheck: false`.',
    lesson: LESSONS.retriesOption,
  },
  'key-prefix': {
    patterns: ['ioredis does not support ioredis prefixes'],
    severity: 'problem',
    title: 'BullMQ can’t use a client that has a `keyPrefix`.',
    cause: 'BullMQ’s scripts build key names inside Redis, where ioredis can’t add its prefix.',
    fix: 'Remove `keyPrefix`, and give every `Queue` and `Worker` the same `prefix` option instead. That starts an empty queue, so read the linked note first if you have outstanding jobs or schedulers.',
    lesson: '/field-notes/key-prefix/',
  },
  'connection-required': {
    patterns: ['Worker requires a connection', 'without providing explicitly a connection'],
    severity: 'problem',
    title: 'BullMQ wasn’t given a connection.',
    cause: 'The `connection` option is missing or undefined. Workers require it from BullMQ 5 onwards.',
    fix: 'Pass `connection: { host, port }` to every `Queue` and `Worker`. It belongs in the worker’s third argument. In NestJS, pass it to `BullModule.forRoot()`.',
    lesson: LESSONS.refused,
  },
  'ioredis-missing': {
    patterns: ["BullMQ could not load the optional 'ioredis' package"],
    severity: 'problem',
    title: 'BullMQ couldn’t load ioredis.',
    cause: 'The package is optional in BullMQ 6, so it may not be installed or included in your bundle.',
    fix: 'Run `npm install ioredis`, or pass BullMQ a client that you created yourself.',
    lesson: LESSONS.connectionErrors,
  },
  'subscriber-mode': {
    patterns: [
      'Connection in subscriber mode',
      'only (P|S)SUBSCRIBE',
      'only (P)SUBSCRIBE',
      'Cannot send commands in PubSub mode',
    ],
    severity: 'problem',
    title: 'A subscribed connection was used for other commands.',
    cause: 'After `SUBSCRIBE`, this connection only accepts Pub/Sub commands.',
    fix: 'Give the subscriber its own connection with `client.duplicate()`.',
    lesson: LESSONS.connectionErrors,
  },
  'already-connected': {
    patterns: ['Redis is already connecting/connected'],
    severity: 'warning',
    title: '`connect()` was called on a client that had already started connecting.',
    cause: 'An ioredis client connects automatically unless you set `lazyConnect`.',
    fix: 'Remove the extra call to `connect()`.',
    lesson: LESSONS.connectionErrors,
  },
} satisfies Record<string, KnownMessage>;
