import { bullmqVersion } from '../code/bullmq-lua.ts';

/** Something a lesson rests on: a manual page, source code, a standard, a paper. */
export interface Source {
  readonly title: string;
  /** Who publishes it, and where in it to look when the address does not say so. */
  readonly from: string;
  readonly url?: string;
}

/** Every source the course cites, by the id a page's frontmatter uses. Code is cited as it was when it was measured or read. */
export const SOURCES = {
  'redis-sorted-sets': {
    title: 'Redis sorted sets',
    from: 'Redis documentation, data types',
    url: 'https://redis.io/docs/latest/develop/data-types/sorted-sets/',
  },
  'redis-zadd': {
    title: 'ZADD',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zadd/',
  },
  'redis-zrange': {
    title: 'ZRANGE',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zrange/',
  },
  'redis-zrangebyscore': {
    title: 'ZRANGEBYSCORE',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zrangebyscore/',
  },
  'redis-zrangebylex': {
    title: 'ZRANGEBYLEX',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zrangebylex/',
  },
  'redis-zrem': {
    title: 'ZREM',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zrem/',
  },
  'redis-zcount': {
    title: 'ZCOUNT',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zcount/',
  },
  'redis-zincrby': {
    title: 'ZINCRBY',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zincrby/',
  },
  'redis-zrevrank': {
    title: 'ZREVRANK',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zrevrank/',
  },
  'redis-zremrangebyscore': {
    title: 'ZREMRANGEBYSCORE',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zremrangebyscore/',
  },
  'redis-zremrangebyrank': {
    title: 'ZREMRANGEBYRANK',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zremrangebyrank/',
  },
  'redis-zunionstore': {
    title: 'ZUNIONSTORE',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zunionstore/',
  },
  'redis-zinter': {
    title: 'ZINTER',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zinter/',
  },
  'redis-expire': {
    title: 'EXPIRE',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/expire/',
  },
  'redis-memory': {
    title: 'Memory optimization',
    from: 'Redis documentation, management',
    url: 'https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/memory-optimization/',
  },
  'redis-zpopmin': {
    title: 'ZPOPMIN',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/zpopmin/',
  },
  'redis-bzpopmin': {
    title: 'BZPOPMIN',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/bzpopmin/',
  },
  'redis-incr': {
    title: 'INCR',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/incr/',
  },
  'redis-lpush': {
    title: 'LPUSH',
    from: 'Redis documentation, commands',
    url: 'https://redis.io/docs/latest/commands/lpush/',
  },
  'redis-scripting': {
    title: 'Scripting with Lua',
    from: 'Redis documentation, programmability',
    url: 'https://redis.io/docs/latest/develop/programmability/eval-intro/',
  },
  'bullmq-prioritized': {
    title: 'Prioritized jobs',
    from: 'BullMQ documentation, guide',
    url: 'https://docs.bullmq.io/guide/jobs/prioritized',
  },
  'bullmq-delayed': {
    title: 'Delayed jobs',
    from: 'BullMQ documentation, guide',
    url: 'https://docs.bullmq.io/guide/jobs/delayed',
  },
  'bullmq-job-schedulers': {
    title: 'Job Schedulers',
    from: 'BullMQ documentation, guide',
    url: 'https://docs.bullmq.io/guide/job-schedulers',
  },
  'bullmq-retrying': {
    title: 'Retrying failing jobs',
    from: 'BullMQ documentation, guide',
    url: 'https://docs.bullmq.io/guide/retrying-failing-jobs',
  },
  'bullmq-backoffs': {
    title: 'BullMQ’s backoff strategies',
    from: 'BullMQ repository, src/classes/backoffs.ts',
    url: `https://github.com/taskforcesh/bullmq/blob/v${bullmqVersion()}/src/classes/backoffs.ts`,
  },
  'bullmq-architecture': {
    title: 'Architecture',
    from: 'BullMQ documentation, guide',
    url: 'https://docs.bullmq.io/guide/architecture',
  },
  'dragonfly-bullmq': {
    title: 'BullMQ',
    from: 'Dragonfly documentation, integrations',
    url: 'https://dragonflydb.io/docs/integrations/bullmq',
  },
  'upstash-bullmq': {
    title: 'BullMQ with Upstash Redis',
    from: 'Upstash documentation',
    url: 'https://upstash.com/docs/redis/integrations/bullmq',
  },
  'bullmq-cluster': {
    title: 'Redis Cluster',
    from: 'BullMQ documentation, patterns',
    url: 'https://docs.bullmq.io/patterns/redis-cluster',
  },
  'bullmq-scripts': {
    title: 'BullMQ’s Lua scripts',
    from: 'BullMQ repository, src/commands',
    url: `https://github.com/taskforcesh/bullmq/tree/v${bullmqVersion()}/src/commands`,
  },
  'bullmq-repeat-strategies': {
    title: 'Repeat strategies',
    from: 'BullMQ documentation, guide, job schedulers',
    url: 'https://docs.bullmq.io/guide/job-schedulers/repeat-strategies',
  },
  'bullmq-repeat-options': {
    title: 'Repeat options',
    from: 'BullMQ documentation, guide, job schedulers',
    url: 'https://docs.bullmq.io/guide/job-schedulers/repeat-options',
  },
  'bullmq-job-scheduler': {
    title: 'BullMQ’s JobScheduler',
    from: 'BullMQ repository, src/classes/job-scheduler.ts',
    url: `https://github.com/taskforcesh/bullmq/blob/v${bullmqVersion()}/src/classes/job-scheduler.ts`,
  },
  'bullmq-global-concurrency': {
    title: 'Global concurrency',
    from: 'BullMQ documentation, guide, queues',
    url: 'https://docs.bullmq.io/guide/queues/global-concurrency',
  },
  'bullmq-pro-groups': {
    title: 'Group concurrency',
    from: 'BullMQ Pro documentation',
    url: 'https://docs.bullmq.io/bullmq-pro/groups/concurrency',
  },
  'bullmq-continue-parent': {
    title: 'Continue parent',
    from: 'BullMQ documentation, flows',
    url: 'https://docs.bullmq.io/guide/flows/continue-parent',
  },
  'bullmq-step-jobs': {
    title: 'Process step jobs',
    from: 'BullMQ documentation, patterns',
    url: 'https://docs.bullmq.io/patterns/process-step-jobs',
  },
  'bullmq-stalled': {
    title: 'Stalled Jobs',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/workers/stalled-jobs',
  },
  'bullmq-fail-parent': {
    title: 'Fail parent',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/flows/fail-parent',
  },
  'bullmq-shutdown': {
    title: 'Graceful shutdown',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/workers/graceful-shutdown',
  },
  'bullmq-idempotent': {
    title: 'Idempotent jobs',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/patterns/idempotent-jobs',
  },
  'bullmq-job-ids': {
    title: 'Job Ids',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/jobs/job-ids',
  },
  'bullmq-deduplication': {
    title: 'Deduplication',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/jobs/deduplication',
  },
  'bullmq-concurrency': {
    title: 'Concurrency',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/workers/concurrency',
  },
  'bullmq-rate-limiting': {
    title: 'Rate limiting',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/rate-limiting',
  },
  'bullmq-auto-removal': {
    title: 'Auto-removal of jobs',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/queues/auto-removal-of-jobs',
  },
  'vitest-timers': { title: 'Vi: fake timers', from: 'Vitest documentation', url: 'https://vitest.dev/api/vi' },
  'jest-timers': { title: 'The Jest object', from: 'Jest documentation', url: 'https://jestjs.io/docs/jest-object' },
  'bullmq-production': {
    title: 'Going to production',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/going-to-production',
  },
  'bullmq-connections': {
    title: 'Connections',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/connections',
  },
  'bullmq-getters': {
    title: 'Getters',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/jobs/getters',
  },
  'redis-lmove': {
    title: 'LMOVE',
    from: 'Redis documentation',
    url: 'https://redis.io/docs/latest/commands/lmove/',
  },
  'redis-eviction': {
    title: 'Key eviction',
    from: 'Redis documentation',
    url: 'https://redis.io/docs/latest/develop/reference/eviction/',
  },
  'redis-persistence': {
    title: 'Redis persistence',
    from: 'Redis documentation',
    url: 'https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/',
  },
  'redis-replication': {
    title: 'Redis replication',
    from: 'Redis documentation',
    url: 'https://redis.io/docs/latest/operate/oss_and_stack/management/replication/',
  },
  'redis-exec': {
    title: 'EXEC',
    from: 'Redis documentation',
    url: 'https://redis.io/docs/latest/commands/exec/',
  },
  'redis-wait': {
    title: 'WAIT',
    from: 'Redis documentation',
    url: 'https://redis.io/docs/latest/commands/wait/',
  },
  'redis-slowlog': {
    title: 'SLOWLOG GET',
    from: 'Redis documentation',
    url: 'https://redis.io/docs/latest/commands/slowlog-get/',
  },
  'redis-keys': {
    title: 'KEYS',
    from: 'Redis documentation',
    url: 'https://redis.io/docs/latest/commands/keys/',
  },
  'cron-parser': {
    title: 'cron-parser',
    from: 'cron-parser repository',
    url: 'https://github.com/harrisiirak/cron-parser',
  },
  'bullmq-worker': {
    title: 'BullMQ’s Worker',
    from: 'BullMQ repository, src/classes/worker.ts',
    url: `https://github.com/taskforcesh/bullmq/blob/v${bullmqVersion()}/src/classes/worker.ts`,
  },
  echomq: {
    title: 'EchoMQ',
    from: 'fiberfx repository, echo/apps/echomq',
    url: 'https://github.com/jonny-novikov/fiberfx/tree/9891a8816dc42e85015d8738ab6fe550baa9f5bd/echo/apps/echomq',
  },
  'bullmq-migrate-v6': {
    title: 'Migrate from v5 to v6',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/migrations/migrate-from-v5-to-v6',
  },
  'bullmq-migrate-bull': {
    title: 'Migration from Bull to BullMQ',
    from: 'BullMQ documentation',
    url: 'https://docs.bullmq.io/guide/migrations/bull-to-bullmq',
  },
  'bullmq-legacy-repeatables': {
    title: 'Old repeatable jobs not creating delayed jobs',
    from: 'BullMQ issue tracker',
    url: 'https://github.com/taskforcesh/bullmq/issues/3275',
  },
  'bull-limiter-priority': {
    title: 'Priority not respected when using limiter',
    from: 'Bull issue tracker',
    url: 'https://github.com/OptimalBits/bull/issues/2510',
  },
  'bull-retry-priority': {
    title: 'fix(retry-job): consider priority',
    from: 'Bull repository, pull request',
    url: 'https://github.com/OptimalBits/bull/pull/2737',
  },
  bull: {
    title: 'Bull',
    from: 'Bull repository, lib/queue.js in version 4.16.5',
    url: 'https://github.com/OptimalBits/bull',
  },
  'sidekiq-scheduled': {
    title: 'Scheduled Jobs',
    from: 'Sidekiq wiki',
    url: 'https://github.com/sidekiq/sidekiq/wiki/Scheduled-Jobs',
  },
  'sidekiq-reliability': {
    title: 'Reliability',
    from: 'Sidekiq wiki',
    url: 'https://github.com/sidekiq/sidekiq/wiki/Reliability',
  },
  asynq: {
    title: 'asynq',
    from: 'asynq repository, server.go, recoverer.go and scheduler.go',
    url: 'https://github.com/hibiken/asynq',
  },
  'asynq-archived-tasks': {
    title: 'Archived periodic tasks are not triggered on the scheduled run',
    from: 'asynq issue tracker',
    url: 'https://github.com/hibiken/asynq/issues/842',
  },
  'asynq-several-schedulers': {
    title: 'Distributed Scheduler',
    from: 'asynq issue tracker',
    url: 'https://github.com/hibiken/asynq/issues/395',
  },
  'huey-consumer': {
    title: 'Consuming Tasks',
    from: 'Huey documentation',
    url: 'https://huey.readthedocs.io/en/latest/consumer.html',
  },
  'laravel-queues': {
    title: 'Queues',
    from: 'Laravel documentation',
    url: 'https://laravel.com/docs/12.x/queues',
  },
  laravel: {
    title: 'Laravel',
    from: 'Laravel framework repository, Queue/RedisQueue.php and Queue/Worker.php',
    url: 'https://github.com/laravel/framework',
  },
  rq: {
    title: 'RQ',
    from: 'RQ repository, rq/scheduler.py and docs/docs/scheduling.md',
    url: 'https://github.com/rq/rq',
  },
  'celery-redis': {
    title: 'Using Redis',
    from: 'Celery documentation',
    url: 'https://docs.celeryq.dev/en/latest/getting-started/backends-and-brokers/redis.html',
  },
  'celery-tasks': {
    title: 'Tasks',
    from: 'Celery documentation',
    url: 'https://docs.celeryq.dev/en/stable/userguide/tasks.html',
  },
  'pg-boss': {
    title: 'pg-boss',
    from: 'pg-boss repository, README.md and docs/api/jobs.md',
    url: 'https://github.com/timgit/pg-boss',
  },
  'brooker-2015': {
    title: 'Exponential Backoff and Jitter',
    from: 'Marc Brooker, AWS Architecture Blog, 2015',
    url: 'https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/',
  },
  'ieee-754': {
    title: 'IEEE 754-2019, Standard for Floating-Point Arithmetic',
    from: 'IEEE, 2019',
    url: 'https://ieeexplore.ieee.org/document/8766229',
  },
  'goldberg-1991': {
    title: 'What Every Computer Scientist Should Know About Floating-Point Arithmetic',
    from: 'David Goldberg, ACM Computing Surveys 23 (1), 1991',
    url: 'https://dl.acm.org/doi/10.1145/103162.103163',
  },
} as const satisfies Record<string, Source>;

export type SourceId = keyof typeof SOURCES;

/** The ids, as a frontmatter schema wants them. */
export const SOURCE_IDS = Object.keys(SOURCES) as [SourceId, ...SourceId[]];
