/** The backoffs that are not selected run on queues of their own, so that the command line can show their attempts too. */
import { completeJob, failJob, jobKey, queueKeys } from '#engine/queue/index.ts';
import type { ActionContext } from '#engine/replay/index.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { attemptTimes, delayAfter, NAMES, UNLUCKY, type BackoffName } from './attempts.ts';
import type { Made } from './race.ts';
import type { RetryState } from './scenario.ts';

/** Makes the attempts between two points of the race. */
export function runSideQueues(context: ActionContext<RetryState>, before: Made, after: Made): void {
  const { backoff, outage } = context.state;
  for (const name of NAMES.filter((other) => other !== backoff).toReversed()) {
    for (let made = before[name]; made < after[name]; made += 1) attempt(context, name, made, outage);
  }
}

function attempt(
  { send, prepare, state }: ActionContext<RetryState>,
  name: BackoffName,
  made: number,
  outage: number,
): void {
  const keys = queueKeys(name === 'none' ? 'no-backoff' : name);
  const time = attemptTimes(name, outage)[made]!;
  const hash = jobKey(keys, UNLUCKY);
  prepare('LPUSH', keys.active, UNLUCKY);
  prepare('HSET', hash, 'atm', made);
  if (time >= outage) completeJob(send, keys, UNLUCKY, OPENS + time);
  else failJob(send, keys, { id: UNLUCKY, tier: state.tier }, OPENS + time, (count) => delayAfter(count, name));
  // Only the commands are shown, so nothing is kept.
  prepare('DEL', hash, ...Object.values(keys));
}
