import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

/** These libraries aren’t installed, so their advice is untested and must not change data. */
export const OTHER_QUEUES = {
  'sidekiq-database-pool': {
    patterns: ['ActiveRecord::ConnectionTimeoutError', 'could not obtain a connection from the pool within'],
    severity: 'problem',
    title: 'Rails ran out of database connections.',
    cause: 'Every connection in Active Record’s pool was in use. The error doesn’t come from Redis.',
    fix: 'Set `pool` in `database.yml` to at least the number of threads in the process. In Sidekiq, that is its `concurrency`.',
    lesson: LESSONS.otherSystems,
  },
  'sidekiq-shutdown': {
    patterns: ['Terminating # busy threads', 'Terminating # busy worker threads', 'Pushed # jobs back to Redis'],
    severity: 'warning',
    title: 'Sidekiq shut down before its jobs had finished.',
    cause: 'When the shutdown timeout expires, Sidekiq requeues unfinished jobs, which then run again from the start.',
    fix: 'Make the jobs safe to repeat. Split up long jobs, or raise both Sidekiq’s `-t` timeout and your platform’s grace period.',
    lesson: '/field-notes/sidekiq/',
  },
  'sidekiq-quiet': {
    patterns: ['sidekiq … of # busy] stopping', 'Received TSTP, no longer accepting new work'],
    severity: 'warning',
    title: 'A Sidekiq process has stopped taking jobs.',
    cause: 'It is in quiet mode or is shutting down. A deploy that fails halfway can leave it in this state.',
    fix: 'Restart the process once its running jobs have finished.',
    lesson: LESSONS.otherSystems,
  },
  'sidekiq-no-process': {
    patterns: ['processes_size=>0', 'processes_size: 0'],
    severity: 'problem',
    title: 'No Sidekiq process is registered in this Redis database.',
    cause: 'The `processes_size` count is 0, so nothing is taking enqueued jobs.',
    fix: 'Start `bundle exec sidekiq`. If it is already running, check that it uses the same `REDIS_URL` as your app.',
    lesson: LESSONS.otherSystems,
  },
  'rq-fork-crash': {
    patterns: ['in progress in another thread when fork() was called'],
    severity: 'problem',
    title: 'A forked process crashed on macOS.',
    cause: 'Some macOS libraries are unsafe to use after `fork()`, and RQ forks a process for every job.',
    fix: 'For local development, start the worker with `OBJC_DISABLE_INITIALIZE_FORK_SAFETY=YES`.',
    lesson: LESSONS.otherSystems,
  },
  'rq-timeout': {
    patterns: ['Task exceeded maximum timeout value', 'Job exceeded maximum timeout value'],
    severity: 'problem',
    title: 'An RQ job exceeded its timeout.',
    cause: 'By default, RQ stops a job after 180 seconds.',
    fix: 'Pass a larger `job_timeout` to `enqueue()`, or look for a call that hangs.',
    lesson: LESSONS.otherSystems,
  },
  'rq-horse-killed': {
    patterns: ['Killed horse pid #'],
    severity: 'problem',
    title: 'An RQ worker killed the process that was running a job.',
    cause:
      'It does this when a job keeps running past its timeout, when someone stops the job, or during a forced shutdown.',
    fix: 'Compare the job’s duration with its `job_timeout`, and look for a call that hangs.',
    lesson: LESSONS.otherSystems,
  },
  'rq-horse-died': {
    patterns: ['Work-horse…terminated unexpectedly'],
    severity: 'problem',
    title: 'The process running an RQ job ended unexpectedly.',
    cause: 'Signal 9 often means that it ran out of memory, while signals 6 and 11 point to a crash in native code.',
    fix: 'Check the preceding lines of the worker’s log, its memory limit and the job’s timeout.',
    lesson: LESSONS.otherSystems,
  },
  'rq-abandoned': {
    patterns: ['due to AbandonedJobError'],
    severity: 'problem',
    title: 'RQ marked a job as abandoned.',
    cause:
      'The job’s heartbeat expired, usually because its worker was killed. If the log also shows `Job OK` for this job, it did finish, and only its registry entry was left behind.',
    fix: 'Check whether the job finished, and whether a deploy gives workers enough time to stop.',
    lesson: LESSONS.otherSystems,
  },
  'celery-broker-lost': {
    patterns: ['Connection to broker lost. Trying to re-establish'],
    severity: 'problem',
    title: 'A Celery worker lost its connection to the broker.',
    cause:
      'It reconnects automatically, but a bug in Kombu before version 5.4 can then stop it from taking tasks from Redis.',
    fix: 'If the worker stays idle, restart it and upgrade Celery and Kombu. Also check for a broker restart or an idle timeout.',
    lesson: LESSONS.otherSystems,
  },
  'celery-unregistered': {
    patterns: ['Received unregistered task of type', 'celery.exceptions.NotRegistered'],
    severity: 'problem',
    title: 'A Celery worker didn’t recognise a task’s name.',
    cause:
      'It hasn’t imported the task, is running old code or shares its queue with another app. It discards such tasks.',
    fix: 'Check that the task’s module is in `include`, and that every worker on this queue runs the current code.',
    lesson: LESSONS.otherSystems,
  },
  'celery-worker-lost': {
    patterns: ['Worker exited prematurely: …'],
    severity: 'problem',
    title: 'The process running a Celery task ended unexpectedly.',
    cause:
      '`SIGTERM` usually comes from a deploy, `SIGKILL` from a memory limit, and `SIGSEGV` from a crash in native code.',
    fix: 'Send shutdown signals only to the main process, and check the memory limit. Also check `task_acks_late` and `task_reject_on_worker_lost`, which decide what happens to an interrupted task.',
    lesson: LESSONS.otherSystems,
  },
  'celery-time-limit': {
    patterns: ['Hard time limit (…) exceeded', 'Soft time limit (…) exceeded'],
    severity: 'problem',
    title: 'A Celery task exceeded its time limit.',
    cause: 'A soft limit raises an exception in the task, and a hard limit kills its process.',
    fix: 'Look for a call that hangs, or raise `soft_time_limit` and `time_limit`.',
    lesson: LESSONS.otherSystems,
  },
  'celery-received': {
    patterns: ['MainProcess] Task …] received', 'MainProcess] Received task:'],
    severity: 'note',
    title: 'A Celery worker received a task.',
    cause:
      'A received task may still have to wait for its ETA or a free process. If the same id is received again, the task was retried or redelivered.',
    fix: 'If an id repeats about once an hour, raise `visibility_timeout` in `broker_transport_options` above your longest delay and running time.',
    lesson: '/field-notes/celery/',
  },
  'asynq-task-missing': {
    patterns: ['recoverer: could not …NOT FOUND'],
    severity: 'warning',
    title: 'An asynq server couldn’t recover a task whose lease had expired.',
    cause:
      'The task was no longer listed as active. Another server may have recovered it first, or keys may have been deleted or evicted.',
    fix: 'If the warning repeats, compare the queue’s `lease` and `active` keys, and check that the eviction policy is `noeviction`.',
    lesson: LESSONS.otherSystems,
  },
  'asynq-lease-expired': {
    patterns: ['asynq: task lease expired'],
    severity: 'problem',
    title: 'The lease on an asynq task expired.',
    cause: 'Its worker stopped renewing the lease, usually because it crashed or lost its connection to Redis.',
    fix: 'Look for restarts and Redis errors in the worker’s log, and make the task safe to repeat.',
    lesson: LESSONS.otherSystems,
  },
  'laravel-max-attempts': {
    patterns: [
      'MaxAttemptsExceededException',
      'App\\… has been attempted too many times',
      'has been attempted too many times or run too long',
    ],
    severity: 'problem',
    title: 'A Laravel worker took a job that had no attempts left.',
    cause:
      'Often the job ran for longer than `retry_after`, which is 90 seconds by default, so Laravel gave it to a second worker. The first run may still have finished. A killed worker or a call to `release()` also uses up an attempt.',
    fix: 'Compare the job’s run time with `retry_after` in `config/queue.php`. The job’s timeout should be longer than its run time, and `retry_after` several seconds longer still.',
    lesson: '/field-notes/laravel/',
  },
} satisfies Record<string, KnownMessage>;
