import { toText } from '#engine/redis/index.ts';
import { isCount } from '../count.ts';
import { areCounts, countedPart, isJob, isLiveState, readPausedFlag } from '../fields.ts';
import { parseLiteral } from '../formats/literal.ts';
import { areMostly, isDict, isList, isWord, type Dict, type Value } from '../value.ts';

/** How many times JSON may be nested inside a JSON string. */
const MAX_STRING_DEPTH = 3;
const NONE: readonly Dict[] = [];
const QUEUE_FIELD = /^(?:name|queue(?:name)?)$/i;
const JOB_OPTION =
  /^(?:attempts|backoff|delay|priority|lifo|jobId|repeat|removeOn\w+|deduplication|timestamp|prevMillis|timeout|parent|\w+OnFailure|stackTraceLimit|keepLogs)$/;

/**
 * Finds jobs, their options or children, and job counts nested in an API response or log record, including JSON inside strings. A neighbouring
 * queue name or paused flag is copied into each result.
 */
export function findEmbedded(value: Value, stringDepth = 0): readonly Dict[] {
  if (isWord(value))
    return stringDepth < MAX_STRING_DEPTH && value.bytes.includes('{"')
      ? findInString(value.bytes, stringDepth + 1)
      : NONE;
  if (isList(value))
    return value.items.flatMap((item, at, all) => (isProgress(all[at - 1]) ? NONE : findEmbedded(item, stringDepth)));
  const { entries } = value;
  const renamed = entries.map((entry): Dict['entries'][number] => (areOptions(entry) ? ['opts', entry[1]] : entry));
  if (isJob(renamed.map(([name]) => name))) return [{ ...value, entries: renamed }];
  if (entries.some(([name, held]) => name === 'unprocessed' && isList(held))) return [value];
  if (hasCounts(value)) {
    const nameField = entries.some(([name, held]) => name === 'queue' && isWord(held)) ? 'queue' : 'name';
    return [{ ...value, entries: entries.map(([name, held]) => [name === nameField ? 'queue' : name, held]) }];
  }
  const found = entries
    .map(([name, held]) => [name, findEmbedded(held, stringDepth)] as const)
    .filter(([name, held]) => held.some((one) => name !== 'progress' || hasCounts(one, name)));
  if (found.length === 0) return entries.some(areOptions) ? [{ ...value, entries: renamed }] : NONE;
  // Next to `opts`, a name belongs to the job.
  const hasOptions = entries.some(([name]) => name === 'opts');
  const queue = entries.find(
    ([name, held]) => QUEUE_FIELD.test(name) && isWord(held) && !(hasOptions && name === 'name'),
  )?.[1];
  const isPaused = entries.find(([name, held]) => isWord(held) && readPausedFlag(name, held.bytes) !== undefined)?.[1];
  // `{ mail: { waiting: 3, … }, sms: { … } }`
  const areQueues = found.filter(([, held]) => held.some((one) => hasCounts(one))).length > 1;
  return found.flatMap(([name, held]) =>
    held.map((one) => {
      const named = queue ?? (areQueues ? { kind: 'text' as const, bytes: name, line: one.line } : undefined);
      const beside = Object.entries({ queue: named, isPaused }).filter((entry): entry is [string, Value] => !!entry[1]);
      return { ...one, entries: [...beside, ...one.entries] };
    }),
  );
}

/** Whether a hash field is a job's `progress`, whose `completed` or `failed` says nothing about the queue. */
const isProgress = (name: Value | undefined): boolean => isWord(name) && name.bytes === 'progress';

/** Many other things have a property called `options`. */
function areOptions([name, held]: Dict['entries'][number]): boolean {
  return /^opt(?:ion)?s$/.test(name) && isDict(held) && areMostly(held.entries, ([option]) => JOB_OPTION.test(option));
}

function findInString(bytes: string, stringDepth: number): readonly Dict[] {
  return parseLiteral([toText(bytes)], 0, 1)?.values.flatMap((item) => findEmbedded(item, stringDepth)) ?? [];
}

/** Whether an object holds job counts. An unreadable `waiting` or `active` qualifies, so that it is reported. */
function hasCounts({ entries }: Dict, parent = ''): boolean {
  const counts = entries.filter(([name, held]) => countedPart(name) && isWord(held) && isCount(toText(held.bytes)));
  const live = entries.filter(([name, held]) => isLiveState(name) && isWord(held));
  const isEnough = counts.length > 1 || (counts.length > 0 && live.length > 1);
  return isEnough && areCounts([parent, ...entries.map(([name]) => name)]);
}
