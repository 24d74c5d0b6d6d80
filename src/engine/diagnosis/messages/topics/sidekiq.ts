import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const SIDEKIQ = {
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
    lesson: '/field-notes/#sidekiq',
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
} satisfies Record<string, KnownMessage>;
