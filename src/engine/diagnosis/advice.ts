/** Fixes that several diagnoses share. Their order and conditions matter on a queue that already holds data. */

export const CLEAN_THEN_LIMIT =
  "In BullMQ, call `queue.clean(grace, 1000, 'completed')` until it returns no ids, and only then set `removeOnComplete`. Cleaning frees job ids and deduplication keys, so make `grace` (in ms) longer than the time in which a duplicate can arrive. Read failed jobs before you clean those too, and leave them if the queue has flows, because removing a failed child runs or deletes its parent.";

export const SWITCH_TO_NOEVICTION =
  'Make room first, because a full server with `noeviction` refuses every write: raise `maxmemory`, or move any cache and its keys to another server. Then run `CONFIG SET maxmemory-policy noeviction`, and save the setting in `redis.conf` or your provider’s console.';

export const TURN_ON_AOF =
  'Run `CONFIG SET appendonly yes` on the live server, and wait until `INFO persistence` shows that the rewrite has succeeded. Only then add the setting to `redis.conf` or your container’s command, because turning it on with a restart empties the database. Keep the file on a persistent disk.';

export const ADD_HASH_TAG =
  'In BullMQ, put a hash tag in the queue’s name, such as `{mail}`. If a flow spans several queues, give them one `prefix` such as `{app}` instead. Existing jobs and schedulers don’t move to a new name or prefix.';
