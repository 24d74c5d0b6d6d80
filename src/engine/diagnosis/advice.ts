/**
 * Advice that several diagnoses share. A diagnosis never lists the steps that change stored jobs, because they differ
 * for flows and schedulers. It links to the one note that has them.
 */

export const RETRY_JOBS = 'The linked note shows how to rerun failed jobs, and what to check first in a flow.';

export const RESCHEDULE_JOBS =
  'The linked note shows how to correct the stored jobs. A scheduler’s run needs different steps.';

export const RESTORE_JOBS =
  'The linked note shows how to restore lost jobs. The steps differ for ordinary jobs, flows and schedulers.';

export const RECREATE_SCHEDULER = 'The linked note shows how to recreate a scheduler without an extra run.';

export const END_SCHEDULE = 'The linked note shows how to end a schedule that you don’t want.';

export const SWITCH_TO_NOEVICTION =
  'Make room first, because a full server with `noeviction` refuses every write: raise `maxmemory`, or move any cache and its keys to another server. Then run `CONFIG SET maxmemory-policy noeviction`, and save the setting in `redis.conf` or your provider’s console.';

export const TURN_ON_AOF =
  'Run `CONFIG SET appendonly yes` on the live server, and wait until `INFO persistence` shows that the rewrite has succeeded. Only then add the setting to `redis.conf` or your container’s command, because turning it on with a restart empties the database. Keep the file on a persistent disk.';

export const ADD_HASH_TAG =
  'In BullMQ, put a hash tag in the queue’s name, such as `{mail}`. If a flow spans several queues, give them one `prefix` such as `{app}` instead. Existing jobs and schedulers don’t move to a new name or prefix.';
