/** Sections that several messages link to. */
export const INSPECTOR = '/inspect/';
export const LIFECYCLE = '/basics/#the-job-lifecycle-six-states';
export const VERSIONS = '/field-notes/#older-versions';
export const CONNECTION_ERRORS = '/field-notes/#connection-errors';
export const PERSISTENCE = '/production/connections/#jobs-disappear-after-a-redis-restart';
export const FAILOVER = '/production/connections/#why-a-failover-loses-or-repeats-jobs';
export const HASH_TAGS = '/field-notes/#crossslot';
export const RETRIES_OPTION = '/field-notes/#max-retries';
export const REFUSED = '/field-notes/#econnrefused';
export const RESET = '/field-notes/#econnreset';
export const OUTAGE = '/production/connections/#queueadd-hangs-while-redis-is-down';
export const LOCKS = '/production/stalled-jobs/#could-not-renew-lock-and-missing-lock-for-job';
export const STALL_LIMIT = '/production/stalled-jobs/#job-stalled-more-than-allowable-limit';
export const PAUSED = '/field-notes/#queue-is-paused';
export const EVICTED = '/field-notes/#jobs-vanish';
export const OTHER_QUEUES = '/field-notes/#other-queues';
