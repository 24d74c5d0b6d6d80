/** How other queue systems use their keys, according to their source code. */

export interface SetLayout {
  readonly key: RegExp;
  /** Completes “Each score is …”. */
  readonly score: string;
  /** Present if the scores are due times, so that jobs should leave the set promptly. */
  readonly overdueFix?: string;
}

export interface ListLayout {
  readonly key: RegExp;
  /** The end that runs next, if the list is in run order. */
  readonly end?: 'left' | 'right';
  /** Otherwise, completes “The list holds …”. */
  readonly holds?: string;
}

interface Layouts {
  readonly sets?: readonly SetLayout[];
  readonly lists?: readonly ListLayout[];
}

/** Celery’s `unacked` key is a hash. */
const ANY_NAME = /^(?!unacked$)./;
const TAKEN = 'jobs that workers have already taken';
const dueTimes = (key: RegExp, overdueFix: string): SetLayout => ({ key, score: 'the job’s due time', overdueFix });

const LAYOUTS = {
  Sidekiq: {
    sets: [
      dueTimes(
        /(?:^|:)(?:schedule|retry)$/,
        'Check that a Sidekiq process is connected to this Redis database and isn’t in quiet mode.',
      ),
      { key: /(?:^|:)dead$/, score: 'the time when Sidekiq stopped retrying the job' },
    ],
    lists: [{ key: /(?:^|:)queue:[^:|]+$/, end: 'right' }],
  },
  Faktory: {
    sets: [
      dueTimes(/^(?:scheduled|retries)$/, 'Check that the Faktory server is running.'),
      { key: /^working$/, score: 'the time when the worker’s reservation expires' },
      { key: /^dead$/, score: 'the time when the dead job expires' },
    ],
  },
  Resque: { lists: [{ key: /:queue:/, end: 'left' }] },
  'resque-scheduler': {
    sets: [dueTimes(/delayed_queue_schedule$/, 'Check that the resque-scheduler process is running.')],
  },
  RQ: {
    sets: [
      dueTimes(/^rq:scheduled:/, 'Start a worker for this queue with `rq worker --with-scheduler`.'),
      { key: /^rq:wip:/, score: 'the time when the running job’s heartbeat expires' },
      { key: /^rq:(?:finished|failed):/, score: 'the time when the job’s record expires' },
      {
        key: /^rq:deferred:/,
        score:
          'the time when the job started waiting for its dependencies (a few RQ versions store an expiry time instead)',
      },
      { key: /^rq:canceled:/, score: 'the time when the job was cancelled' },
    ],
    lists: [
      { key: /^rq:queue:.+:intermediate$/, holds: TAKEN },
      { key: /^rq:queue:(?!.*:intermediate:)/, end: 'left' },
    ],
  },
  'rq-scheduler': {
    sets: [dueTimes(/^rq:scheduler:scheduled_jobs$/, 'Check that the `rqscheduler` process is running.')],
  },
  arq: {
    sets: [
      {
        key: /^arq:queue(?!.*:health-check$)/,
        score: 'the job’s earliest start time, and the job stays in the set until it finishes',
      },
    ],
  },
  asynq: {
    sets: [
      dueTimes(
        /^asynq:.*:(?:scheduled|retry)$/,
        'Check that an asynq server is running with this queue in its `Queues` option.',
      ),
      { key: /^asynq:.*:lease$/, score: 'the time when the worker’s lease expires' },
      { key: /^asynq:.*:archived$/, score: 'the time when the task was archived' },
      { key: /^asynq:.*:completed$/, score: 'the time when the task’s record expires' },
    ],
    lists: [
      { key: /^asynq:.*:pending$/, end: 'right' },
      { key: /^asynq:.*:active$/, holds: TAKEN },
    ],
  },
  'bee-queue': {
    sets: [dueTimes(/^bq:.+:delayed$/, 'Check that a running queue instance has `activateDelayedJobs` enabled.')],
    lists: [
      { key: /^bq:.+:waiting$/, end: 'right' },
      { key: /^bq:.+:active$/, holds: TAKEN },
    ],
  },
  Laravel: {
    sets: [
      dueTimes(/queues:[^:]+:delayed$/, 'Check that `queue:work` or Horizon is processing this queue.'),
      { key: /queues:[^:]+:reserved$/, score: 'the time when the reserved job is released to another worker' },
    ],
    lists: [{ key: /queues:[^:]+$/, end: 'left' }],
  },
  Celery: {
    sets: [{ key: /unacked_index$/, score: 'the time when a worker took the message, which is unrelated to its ETA' }],
    // Celery names each list after its queue.
    lists: [{ key: ANY_NAME, end: 'right' }],
  },
  dramatiq: {
    sets: [
      { key: /__heartbeats__$/, score: 'the time of a worker’s last heartbeat' },
      { key: /\.XQ$/, score: 'the time when the message was dead-lettered' },
    ],
    lists: [
      { key: /^dramatiq:[\w-]+\.DQ$/, holds: 'delayed messages, which run in order of their `eta`' },
      { key: /^dramatiq:[\w-]+$/, end: 'left' },
    ],
  },
  Hangfire: {
    sets: [
      dueTimes(/hangfire\}?:schedule$/i, 'Check that a Hangfire server is running.'),
      { key: /hangfire\}?:failed$/i, score: 'the time when the job failed' },
    ],
    lists: [
      { key: /:queue:[^:]+:dequeued$/, holds: TAKEN },
      { key: /:queue:[^:]+$/, end: 'right' },
    ],
  },
} satisfies Record<string, Layouts>;

export type SystemName = keyof typeof LAYOUTS;

/** How a system uses the key with this name, if that is known. */
export function findLayout(
  system: SystemName,
  name: string,
): { readonly set?: SetLayout; readonly list?: ListLayout } | undefined {
  const { sets, lists }: Layouts = LAYOUTS[system];
  const set = sets?.find(({ key }) => key.test(name));
  const list = lists?.find(({ key }) => key.test(name));
  return set ? { set } : list && { list };
}
