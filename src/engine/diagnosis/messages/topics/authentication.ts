import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

const CARRIES_ON =
  'If this came from `redis-cli`, then `AUTH failed` means that it ignored `-n`, so any output came from database 0.';

export const AUTHENTICATION = {
  'wrong-password': {
    patterns: [
      'WRONGPASS invalid username-password pair',
      'WRONGPASS',
      'ERR invalid password',
      'invalid username-password pair',
    ],
    severity: 'problem',
    title: 'Redis rejected the username or password.',
    cause: `The credentials are wrong or have expired, or the user is disabled. ${CARRIES_ON}`,
    fix: 'Check both values, and percent-encode special characters if they are in a URL. For `redis-cli`, use `--user` and `--askpass`.',
    lesson: LESSONS.connectionErrors,
  },
  'no-password': {
    patterns: ['NOAUTH Authentication required', 'NOAUTH'],
    severity: 'problem',
    title: 'Redis requires a password.',
    cause: 'The client sent a command without logging in successfully.',
    fix: 'For `redis-cli`, add `--askpass` or set `REDISCLI_AUTH`. In BullMQ, pass `password` in the `connection` of every `Queue` and `Worker`.',
    lesson: LESSONS.connectionErrors,
  },
  'unneeded-password': {
    patterns: [
      'does not require a password, but a password was supplied',
      'Client sent AUTH, but no password is set',
      'called without any password configured',
    ],
    severity: 'warning',
    title: 'The client sent a password that Redis doesn’t need.',
    cause: `This server’s default user has no password, so it may not be the server that you meant to use. ${CARRIES_ON}`,
    fix: 'Check the host, port and username. If they are right, set a password on the server or remove it from the client.',
    lesson: LESSONS.connectionErrors,
  },
  'info-denied': {
    patterns: [
      "no permissions to run the 'info' command",
      "unknown command 'info'",
      'Skipping the ready check because INFO',
    ],
    severity: 'warning',
    title: 'This client isn’t allowed to run `INFO`.',
    cause: 'Both ioredis and BullMQ use `INFO` to check the server when they connect.',
    fix: 'Grant the user `+info`, or set `enableReadyCheck: false` on the connection and `skipVersionCheck: true` in BullMQ.',
    lesson: LESSONS.connectionErrors,
  },
  'no-permission': {
    patterns: [
      'NOPERM',
      'ACL failure in script',
      "The user executing the script can't",
      'has no permissions to run the',
    ],
    severity: 'problem',
    title: 'The Redis user lacks a permission.',
    cause: 'Its access control list (ACL) doesn’t allow a command, key or channel that the client used.',
    fix: 'Run `ACL LOG` as an administrator to see what was denied. The snapshot needs to run scripts, call `TIME` and read the queue’s keys. With `--eval` or `EVAL`, it also needs read and write permission (`%RW`) for the queue’s `meta` key. BullMQ also needs to write to them.',
    lesson: LESSONS.connectionErrors,
  },
  'protected-mode': {
    patterns: ['DENIED … running in protected mode'],
    severity: 'problem',
    title: 'Redis only accepts local connections.',
    cause: 'It is in protected mode and has no password, so it rejects other machines and containers.',
    fix: 'Set a password on the server and pass it to your clients.',
    lesson: LESSONS.connectionErrors,
  },
} satisfies Record<string, KnownMessage>;
