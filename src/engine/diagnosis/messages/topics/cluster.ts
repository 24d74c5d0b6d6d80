import { ADD_HASH_TAG } from '../../advice.ts';
import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const CLUSTER = {
  'cross-slot': {
    patterns: [
      "CROSSSLOT Keys in request don't hash to the same slot",
      'CROSSSLOT',
      "Keys in request don't hash",
      'keys that do not hash to the same slot',
      'pipeline…should belong to the same slot',
    ],
    severity: 'problem',
    title: 'A command used keys from different cluster slots.',
    cause: 'On Redis Cluster, all the keys in a command must share one slot. Not every queue library supports this.',
    fix: `Give the keys the same hash tag, or use a server without cluster mode. ${ADD_HASH_TAG} If the error came from the snapshot command, include the braces in the form.`,
    lesson: LESSONS.hashTags,
  },
  'non-local-key': {
    patterns: ['attempted to access a non local key', 'attempted to access a non-local key'],
    severity: 'problem',
    title: 'A script used a key that is on another cluster node.',
    cause: 'Either the queue’s keys have no hash tag, or the script ran on the wrong node.',
    fix: `Give the keys the same hash tag. ${ADD_HASH_TAG} If the error came from the snapshot command, include the braces in the form and add \`-c\` to \`redis-cli\`.`,
    lesson: LESSONS.hashTags,
  },
  'undeclared-key': {
    patterns: ['script tried accessing undeclared key'],
    severity: 'problem',
    title: 'Dragonfly refused a key that the script didn’t declare.',
    cause: 'Queue scripts build the names of job keys as they run, which Dragonfly forbids by default.',
    fix: `Start Dragonfly with \`--cluster_mode=emulated --lock_on_hashtags\`. ${ADD_HASH_TAG}`,
    lesson: '/field-notes/undeclared-key/',
  },
  'cluster-down': {
    patterns: ['CLUSTERDOWN'],
    severity: 'problem',
    title: 'The cluster couldn’t serve the request.',
    cause: 'A slot had no working primary, or this node couldn’t reach most of the other primaries.',
    fix: 'Run `CLUSTER INFO` and `CLUSTER NODES` to find the failed node or unassigned slots.',
    lesson: LESSONS.failover,
  },
  'cluster-disabled': {
    patterns: ['This instance has cluster support disabled'],
    severity: 'problem',
    title: 'This server isn’t part of a cluster.',
    cause: 'The client sent a cluster command to a standalone server.',
    fix: 'Connect with a plain host and port instead of a `Cluster` client.',
    lesson: LESSONS.connectionErrors,
  },
  'unknown-database': {
    patterns: ['DB index is out of range', 'SELECT is not allowed in cluster mode', 'Only 0th database is supported'],
    severity: 'problem',
    title: 'The server doesn’t have that database number.',
    cause: 'Redis Cluster and many hosted services only have database 0.',
    fix: 'Remove the `db` option, or `-n` from `redis-cli`. Use BullMQ’s `prefix` to keep environments apart.',
    lesson: LESSONS.connectionErrors,
  },
  'cluster-redirections': {
    patterns: ['Too many Cluster redirections'],
    severity: 'problem',
    title: 'The cluster client gave up on a command.',
    cause: 'It tried repeatedly without reaching a node that would serve the key.',
    fix: 'Check the cluster’s health, and make sure that the client can reach every address in `CLUSTER NODES`.',
    lesson: LESSONS.connectionErrors,
  },
  moved: {
    patterns: ['MOVED # …:#', 'ASK # …:#'],
    severity: 'problem',
    title: 'The key is on another cluster node.',
    cause: 'The server is part of a Redis Cluster, and the client didn’t follow its redirection.',
    fix: `Add \`-c\` to \`redis-cli\`, or pass an ioredis \`Cluster\` as the \`connection\`. ${ADD_HASH_TAG}`,
    lesson: LESSONS.hashTags,
  },
} satisfies Record<string, KnownMessage>;
