/** Tells a worker's own requests for a job apart from the application's calls to `getNextJob()`. */
import type { Effect } from '#engine/redis/index.ts';
import { readStack } from '../clock/timer-origin.ts';

/** One run of BullMQ's `moveToActive` script. */
interface JobFetch {
  /** The key prefix of its queue. */
  readonly queue: string;
  readonly hasManualToken: boolean;
}

/** The name of an option, in MessagePack. */
const TOKEN_FIELD = '\xa5token';
/** A worker's main loop builds each lock token from its UUID and a counter. */
const MAIN_LOOP_TOKEN = /\xa5token\xd9.[\da-f-]{36}:\d/;
/** Enough to reach from the server, through the client, to the worker. */
const STACK_DEPTH = 40;

/** Returns the fetch that a command made, if any. */
export function readJobFetch({ words }: Effect): JobFetch | undefined {
  const [command = '', , , wait = '', active] = words;
  if (!wait.endsWith(':wait') || !/^eval/i.test(command)) return undefined;
  const queue = wait.slice(0, -'wait'.length);
  const options = words.findLast((word) => word.includes(TOKEN_FIELD));
  return options && active === `${queue}active` ? { queue, hasManualToken: !MAIN_LOOP_TOKEN.test(options) } : undefined;
}

/**
 * Whether `getNextJob()` sent the running command, which finds an application whose tokens look like BullMQ's. It is
 * not enough on its own, because a client that batches its writes loses the caller.
 */
export function isInsideGetNextJob(): boolean {
  return readStack(isInsideGetNextJob, STACK_DEPTH).some((frame) => frame.getFunctionName() === 'getNextJob');
}
