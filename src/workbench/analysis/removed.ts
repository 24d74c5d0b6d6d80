/** Names from Bull and from earlier versions of BullMQ. Tests check what the installed version does with each. */
import { BULL_WARNING, type Explanation } from '#engine/runtime/index.ts';
import type { ClassName } from './api-types.ts';
import { RELEASE } from './api.ts';

type Advice = Readonly<Record<string, Explanation>>;

// The editor's tooltip has no links, so each warning has to make sense without its lesson.
const withBullWarning = ({ text }: Explanation): Explanation => ({ text: `${text} ${BULL_WARNING}`, lesson: 'bull' });
const withScheduleWarning = ({ text }: Explanation): Explanation => ({
  text: `${text} If Redis already holds repeatable jobs, migrate them first, or they can run twice or stop.`,
  lesson: 'upgrade',
});

const removed = (advice: string): Explanation => ({ text: `is not in ${RELEASE}, which ignores it. ${advice}` });
const fromBull = (advice: string): Explanation => ({ text: `is an option of Bull, and BullMQ ignores it. ${advice}` });
const fromPro = { text: 'is an option of BullMQ Pro, and the open-source package ignores it.' };
const otherOptions =
  "Give each schedule its own `id`, because a second call with the same one replaces the first. Put the job's other options in `opts`, except `jobId`, `delay` and `deduplication`, which a scheduler doesn't support.";

/** Grouped by an option that identifies the object in which they were written. */
export const REMOVED_OPTIONS: Readonly<Record<string, Advice>> = {
  attempts: {
    repeat: withScheduleWarning({
      text: `is not in ${RELEASE}, which ignores it and adds one ordinary job. Use \`queue.upsertJobScheduler(id, repeat, { name, data, opts })\` instead. In \`repeat\`, change \`cron\` to \`pattern\`, and \`utc: true\` to \`tz: 'UTC'\`. A scheduler with \`every\` runs immediately unless it has a future \`startDate\`. ${otherOptions}`,
    }),
    cron: {
      text: `is not a job option, so BullMQ ignores it. Use \`queue.upsertJobScheduler(id, { pattern }, { name, data, opts })\` instead, with any schedule options, such as \`tz\` or \`limit\`, beside \`pattern\`. ${otherOptions}`,
    },
    timeout: fromBull(
      'Enforce the time limit in the processor, for example by passing `AbortSignal.timeout(ms)` to the slow call.',
    ),
    debounce: { text: `is not in ${RELEASE}, which throws an error for it. Use \`deduplication\` instead.` },
    group: fromPro,
  },
  pattern: {
    cron: removed('Use `pattern` instead.'),
    utc: removed("Use `tz: 'UTC'` instead."),
  },
  connection: {
    redis: withBullWarning(fromBull('Use `connection` instead.')),
    createClient: withBullWarning(fromBull('Pass an ioredis client or its options as `connection` instead.')),
    sharedConnection: removed('To share a connection, pass an ioredis client as `connection`.'),
    group: fromPro,
    batch: fromPro,
  },
  duration: {
    groupKey: removed('The limit applies to the whole queue, so use a queue for each group.'),
    bounceBack: fromBull('Rate-limited jobs always stay in the waiting state, so you can remove it.'),
  },
  repeatStrategy: {
    backoffStrategies: removed("Use one `backoffStrategy` function in the worker's `settings` instead."),
  },
};

const missing = (advice: string): Explanation => ({ text: `is not in ${RELEASE}. ${advice}` });
const bullOnly = (advice: string): Explanation => ({ text: `is a method of Bull, not of BullMQ. ${advice}` });
const removeByKey = missing("Use `removeJobScheduler(key)` with the schedule's key, not the job's name or `jobId`.");

export const REMOVED_METHODS: Readonly<Partial<Record<ClassName, Advice>>> = {
  Queue: {
    process: withBullWarning(
      bullOnly(
        'Use `new Worker(queueName, processor, { connection })`, with any `concurrency` as an option. A worker takes jobs of every name, so branch on `job.name`.',
      ),
    ),
    empty: bullOnly(
      'The equivalent is `drain()`, which keeps delayed jobs unless you pass `true`. Avoid it in production, because it can stop a schedule.',
    ),
    isReady: bullOnly('Use `waitUntilReady()` instead.'),
    getRepeatableJobs: withScheduleWarning(missing('Use `getJobSchedulers()` instead.')),
    removeRepeatable: withScheduleWarning(removeByKey),
    removeRepeatableByKey: withScheduleWarning(removeByKey),
  },
  Job: {
    finished: bullOnly('Use `waitUntilFinished(queueEvents)` instead.'),
    progress: { text: 'is a property in BullMQ, not a method. Use `updateProgress(value)` to set it.' },
    update: missing('Use `updateData(data)` instead.'),
    discard: missing('To fail a job without a retry, throw an `UnrecoverableError` instead.'),
  },
};

export const REMOVED_CLASSES: Advice = {
  QueueScheduler: missing('Workers now handle delayed and stalled jobs themselves, so you can remove it.'),
  Repeat: withScheduleWarning(missing('Use `queue.upsertJobScheduler()` instead.')),
};
