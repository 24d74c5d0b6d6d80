/** Reports the arguments that BullMQ accepts without a word, although they cannot work. */
import type { Libraries } from './libraries.ts';
import { observeCalls } from './observe-calls.ts';
import type { VirtualProcess } from './virtual-process.ts';

/** BullMQ names its scripts like `moveToActive:6.7.0`. */
const BULLMQ_SCRIPT = /^moveToActive:\d/;
const KEY_PREFIX =
  'A connection that BullMQ uses has a `keyPrefix`. ioredis adds it to only some of BullMQ’s keys, so jobs lose ' +
  'their data or never finish, and the timeline cannot follow them. Remove it, and give the `prefix` option to ' +
  'every queue and worker instead.';
const MAX_DEPTH = 12;

/** The name of an option that is NaN, at any depth. A job's data is the program's own business. */
function findNaN(options: unknown, seen = new Set<unknown>(), depth = 0): string | undefined {
  if (typeof options !== 'object' || options === null || seen.has(options) || depth > MAX_DEPTH) return undefined;
  seen.add(options);
  // Descriptors, because reading a property could run the program's getter.
  for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(options))) {
    if (key === 'data') continue;
    const name = Number.isNaN(value) ? key : findNaN(value, seen, depth + 1);
    if (name) return name;
  }
  return undefined;
}

export function watchForMistakes(
  { bullmq: { Queue, FlowProducer, Job }, ioredis: { Redis } }: Libraries,
  getProcess: () => VirtualProcess,
): void {
  const check = (...options: unknown[]): void => {
    const name = findNaN(options);
    if (!name) return;
    const causes = 'That usually comes from a missing environment variable, an undefined value or an invalid date.';
    getProcess().addNotice(`The \`${name}\` option is \`NaN\` instead of a number. ${causes}`, 'not-a-number');
  };
  observeCalls(Queue.prototype, 'add', (args, { jobsOpts }) => check(args[2], jobsOpts));
  observeCalls(Queue.prototype, 'addBulk', ([jobs], { jobsOpts }) => check(jobs, jobsOpts));
  observeCalls(Queue.prototype, 'upsertJobScheduler', ([, schedule, template]) => check(schedule, template));
  observeCalls(FlowProducer.prototype, 'add', ([flow]) => check(flow));
  observeCalls(FlowProducer.prototype, 'addBulk', ([flows]) => check(flows));
  observeCalls(Job.prototype, 'changeDelay', ([delay]) => check({ delay }));
  observeCalls(Job.prototype, 'moveToDelayed', ([timestamp]) => check({ timestamp }));
  observeCalls(Redis.prototype, 'defineCommand', ([name], { options }) => {
    if (options.keyPrefix && BULLMQ_SCRIPT.test(String(name))) getProcess().addNotice(KEY_PREFIX, 'key-prefix');
  });
}
