/** Names from Bull and from earlier versions of BullMQ. Tests check what the installed version does with each. */
import type { ClassName } from './api-types.ts';
import { RELEASE } from './api.ts';

type Advice = Readonly<Record<string, string>>;

const removed = (advice: string): string => `is not in ${RELEASE}, which ignores it. ${advice}`;
const fromBull = (advice: string): string => `is an option of Bull, and BullMQ ignores it. ${advice}`;
const fromPro = 'is an option of BullMQ Pro, and the open-source package ignores it.';
const otherOptions =
  "Put the job's other options in `opts`, except `jobId`, `delay` and `deduplication`, which a scheduler doesn't support.";

/** Grouped by an option that identifies the object in which they were written. */
export const REMOVED_OPTIONS: Readonly<Record<string, Advice>> = {
  attempts: {
    repeat: removed(
      `The call adds one ordinary job and no schedule. Replace it with \`queue.upsertJobScheduler(id, repeat, { name, data, opts })\`, passing the whole \`repeat\` object as the second argument. ${otherOptions}`,
    ),
    cron: `is not a job option, so BullMQ ignores it. Use \`queue.upsertJobScheduler(id, { pattern }, { name, data, opts })\` instead, with any schedule options, such as \`tz\` or \`limit\`, beside \`pattern\`. ${otherOptions}`,
    timeout: fromBull(
      'Enforce the time limit in the processor, for example by passing `AbortSignal.timeout(ms)` to the slow call.',
    ),
    debounce: `is not in ${RELEASE}, which throws an error for it. Use \`deduplication\` instead.`,
    group: fromPro,
  },
  pattern: {
    cron: removed('Use `pattern` instead.'),
    utc: removed("Use `tz: 'UTC'` instead."),
  },
  connection: {
    redis: fromBull('Use `connection` instead.'),
    createClient: fromBull('Pass an ioredis client or its options as `connection` instead.'),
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

const missing = (advice: string): string => `is not in ${RELEASE}. ${advice}`;
const bullOnly = (advice: string): string => `is a method of Bull, not of BullMQ. ${advice}`;

export const REMOVED_METHODS: Readonly<Partial<Record<ClassName, Advice>>> = {
  Queue: {
    process: bullOnly('Use `new Worker(queueName, processor, { connection })`, with any `concurrency` as an option.'),
    empty: bullOnly('Use `drain()` instead, which keeps delayed jobs unless you pass `true`.'),
    isReady: bullOnly('Use `waitUntilReady()` instead.'),
    getRepeatableJobs: missing('Use `getJobSchedulers()` instead.'),
    removeRepeatable: missing('Use `removeJobScheduler(id)` instead.'),
    removeRepeatableByKey: missing('Use `removeJobScheduler(id)` instead.'),
  },
  Job: {
    finished: bullOnly('Use `waitUntilFinished(queueEvents)` instead.'),
    progress: 'is a property in BullMQ, not a method. Use `updateProgress(value)` to set it.',
    update: missing('Use `updateData(data)` instead.'),
    discard: missing('To fail a job without a retry, throw an `UnrecoverableError` instead.'),
  },
};

export const REMOVED_CLASSES: Advice = {
  QueueScheduler: missing('Workers now handle delayed and stalled jobs themselves, so you can remove it.'),
  Repeat: missing('Use `queue.upsertJobScheduler()` instead.'),
};
