import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const CLI = {
  'select-failed': {
    patterns: ['SELECT # failed: NOPERM', 'SELECT # failed: ERR'],
    severity: 'problem',
    title: 'The snapshot or reply came from database 0, not the one that you chose.',
    cause: '`redis-cli` carries on after Redis refuses `SELECT`, so any other finding may be about the wrong queue.',
    fix: 'If the user lacks permission, grant it `+select` and run the command again. Otherwise, check the database number, because Redis Cluster and many hosted services only have database 0.',
    lesson: LESSONS.connectionErrors,
  },
  'cli-not-found': {
    patterns: [
      'redis-cli: command not found',
      'command not found: redis-cli',
      'redis-cli: not found',
      "redis-cli' not found",
      "redis-cli' is not recognized",
      "redis-cli': executable file not found",
      'Unknown command: redis-cli',
      'redis-cli: No such file',
      'valkey-cli: command not found',
      'command not found: valkey-cli',
    ],
    severity: 'problem',
    title: 'Your shell can’t find `redis-cli`.',
    cause: 'The command never reached Redis, so this says nothing about the queue.',
    fix: 'Install the client with `apt install redis-tools` or `brew install redis`, or run the command inside your Redis container. Valkey calls it `valkey-cli`.',
    lesson: LESSONS.inspector,
  },
  'script-file-not-found': {
    patterns: ["Can't open file '….lua'"],
    severity: 'problem',
    title: '`redis-cli` can’t open the script file.',
    cause: 'The path after `--eval` is relative to the folder in which `redis-cli` runs.',
    fix: 'Download the script and run the command from the same folder. If `redis-cli` runs in a container, enter your `docker exec` or `kubectl exec` command under “Connection options”.',
    lesson: LESSONS.inspector,
  },
  'cli-without-tls': {
    patterns: ["Unrecognized option or bad number of args for: '--tls'", 'rediss:// is only supported when'],
    severity: 'problem',
    title: 'This `redis-cli` doesn’t support TLS.',
    cause: 'It is older than version 6 or was built without TLS.',
    fix: 'Install a current `redis-cli` from your package manager, or use the one in the `redis` Docker image.',
    lesson: LESSONS.inspector,
  },
  'eval-ro-unknown': {
    patterns: [
      "ERR unknown command 'EVAL_RO'",
      "unknown command 'EVAL_RO'",
      "Command is not available: 'EVAL_RO'",
      "Unrecognized option or bad number of args for: '-X'",
    ],
    severity: 'problem',
    title: 'This server doesn’t have the `EVAL_RO` command.',
    cause:
      '`EVAL_RO` and redis-cli’s `-X` option were added in Redis 7.0, and some hosted services leave `EVAL_RO` out.',
    fix: 'Choose “Redis 6.2” in the form and run the new command, which sends the same read-only script with `EVAL`.',
    lesson: LESSONS.inspector,
  },
} satisfies Record<string, KnownMessage>;
