import type { Pitfall } from './pitfall.ts';

/** The only reason for which `EXEC` replies with nil. */
export const ABORTED_EXEC: Pitfall = {
  id: 'aborted-exec',
  title: '`EXEC` was aborted, because a watched key changed after `WATCH`.',
  why: 'None of the queued commands ran. Any change to the key counts, even adding an unrelated member, and it can come from any client.',
  fix: 'After an abort, retry from `WATCH`. To claim a job without retries, use a Lua script, or run the job only if your `ZREM` returns 1.',
  lesson: '/field-notes/watch-aborts/',
};

export const UNCONFIRMED_EXEC: Pitfall = {
  ...ABORTED_EXEC,
  id: 'unconfirmed-exec',
  title: '`EXEC` is aborted if a watched key changes after `WATCH`.',
  why: 'The paste doesn’t show its reply. If that was `(nil)`, none of the queued commands ran. Any change to the key counts, even one that the same client makes before `MULTI`.',
};
