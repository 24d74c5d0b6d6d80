import type { PastedKey } from './pasted-key.ts';
import { isPart, PastedQueue } from './pasted-queue.ts';

/** Captures the prefix of a job’s key. Only scheduled jobs have colons in their ids: `repeat:digest:1706648460000`. */
const JOB_KEY = /^([^:]*:.+?:)(?:repeat:.+:\d+|[^:]+)(?::lock)?$/;

/** Under BullMQ’s or EchoMQ’s default prefix, the name alone identifies a job’s key. */
const DEFAULT_JOB_KEY = /^(?:bull|emq):[^:]+:[^:]+$/;

/** A prefix followed by a queue name, which may contain colons and a hash tag. */
const PREFIX = /^[^:]*:.+:$/;

/** Groups keys into queues, which are recognised by suffixes such as `:wait` or by a job’s hash. */
export function findQueues(pasted: readonly PastedKey[]): readonly PastedQueue[] {
  const prefixes = new Set<string>();
  for (const { name, fields } of pasted) {
    // A parent job has a hash called `failed`, which is not the queue’s set.
    if (fields.size > 0 && !name.endsWith(':meta')) continue;
    const at = name.lastIndexOf(':') + 1;
    const [prefix, part] = [name.slice(0, at), name.slice(at)];
    if (part !== '' && isPart(part) && PREFIX.test(prefix)) prefixes.add(prefix);
  }
  const known = prefixFinder(prefixes);
  for (const key of pasted) {
    const prefix = known(key.name) === undefined && isJobKey(key) ? JOB_KEY.exec(key.name)?.[1] : undefined;
    if (prefix !== undefined) prefixes.add(prefix);
  }
  // Drop nested prefixes, which come from keys such as `emq:mail:42:failed`.
  const keysOf = new Map(
    [...prefixes]
      .filter((prefix) => findPrefix(prefix, prefixes) === undefined)
      .map((prefix) => [prefix, new Map<string, PastedKey>()]),
  );
  const own = prefixFinder(keysOf);
  for (const key of pasted) {
    const prefix = own(key.name);
    if (prefix !== undefined) keysOf.get(prefix)!.set(key.name.slice(prefix.length), key);
  }
  return Array.from(keysOf, ([prefix, keys]) => new PastedQueue(prefix, keys));
}

/** Caches the last result of {@link findPrefix}, because a queue’s keys are usually adjacent. */
function prefixFinder(prefixes: { has(prefix: string): boolean }): (name: string) => string | undefined {
  let last: string | undefined;
  return (name) => {
    if (last === undefined || name.length === last.length || !name.startsWith(last)) last = findPrefix(name, prefixes);
    return last;
  };
}

/** Finds the shortest of `prefixes` that is a proper prefix of `name`. */
export function findPrefix(name: string, prefixes: { has(prefix: string): boolean }): string | undefined {
  for (let at = name.indexOf(':') + 1; at > 0 && at < name.length; at = name.indexOf(':', at) + 1) {
    const prefix = name.slice(0, at);
    if (prefixes.has(prefix)) return prefix;
  }
  return undefined;
}

function isJobKey({ name, fields }: PastedKey): boolean {
  if (DEFAULT_JOB_KEY.test(name) || name.endsWith(':lock')) return true;
  const hasAny = (...names: readonly string[]): boolean => names.some((field) => fields.has(field));
  return hasAny('processedOn', 'finishedOn', 'failedReason') || (fields.has('timestamp') && hasAny('opts', 'delay'));
}
