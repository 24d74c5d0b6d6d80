import { toText } from '#engine/redis/index.ts';

/** Field names of jobs (in BullMQ, EchoMQ and Bull), of schedulers and of a queue's `meta` hash. */
const FIELDS = new Set(
  `name data opts timestamp delay priority processedOn finishedOn progress returnvalue returnValue stacktrace
  failedReason attemptsMade attemptsStarted atm ats stc pb nrjid rjk repeatJobKey parentKey parent deid defa
  stalledCounter deduplicationId processedBy queueQualifiedName attempts id
  every ic offset
  paused concurrency max duration version opts.maxLenEvents`.split(/\s+/),
);
/** Maps the state names of `getJobCounts` to key suffixes. */
const COUNTED = new Map(
  'active completed delayed failed paused prioritized wait waiting-children'.split(' ').map((part) => [part, part]),
).set('waiting', 'wait');

/** The queue keys that are lists. */
export const IS_LIST = /:(?:wait|active|paused)$/;

/** Returns the key suffix for a state name such as `waiting` or `Waiting jobs`. */
export const countedPart = (name: string): string | undefined => COUNTED.get(name.toLowerCase().replace(/ jobs$/, ''));

/** Whether this is `waiting` or `active`, the two counts that show whether a queue is stuck. */
export const isLiveState = (name: string): boolean => /^(?:wait|active)$/.test(countedPart(name) ?? '');

export const FLAG = /^(?:true|false|yes|no)$/i;
export const PAUSED_FIELD = /^(?:is[_ ]?)?paused$/i;

/** Reads a field such as `paused: false` or `isPaused: True`. Returns undefined for any other field or value. */
export const readPausedFlag = (name: string, value: string): boolean | undefined =>
  PAUSED_FIELD.test(name) && FLAG.test(value) ? /^[ty]/i.test(value) : undefined;

/** Whether these are the names of job counts. Among other fields, only `waiting` is enough by itself, and `paused` never is. */
export function areCounts(names: readonly string[]): boolean {
  const known = names.filter(countedPart);
  // YAML is read without its indentation, so a job's progress or data can add fields that are named after states.
  const isInJob = known.some(isLiveState)
    ? isJob(names) && names.some((name) => /^(?:progress|returnvalue|data):$/i.test(name))
    : isJob(names) || names.some((name) => /^(?:progress|returnvalue):?$/i.test(name));
  if (isInJob) return false;
  if (known.some((name) => /^waiting$/i.test(name))) return true;
  return known.length >= 2 || (known.length === names.length && known[0] !== 'paused');
}

/** Tells a queue's name from a time, a placeholder, or the whole Queue object that a dumped job has in the same property. */
export const isQueueName = (bytes: string): boolean =>
  /^(?:[\w.{}-]+|(?![[(<])(?=.*\p{L})[^:"=\p{C}]+)$/u.test(toText(bytes));

/** Whether these look like hash fields rather than set members. */
export function areFields(names: readonly string[]): boolean {
  const known = names.filter((name) => FIELDS.has(name) || countedPart(name)).length;
  return known >= 2 && known >= names.length / 2;
}

/** Whether these fields describe a job and its timing. */
export const isJob = (names: readonly string[]): boolean =>
  names.includes('timestamp') && (names.includes('opts') || names.includes('delay'));
