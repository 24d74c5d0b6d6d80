import { code } from '#lib/words.ts';
import { ErrorReply, List, SortedSet, toText, type Effect, type Keyspace, type Redis } from '#engine/redis/index.ts';
import { splitKey } from '../record/write.ts';
import type { Notice } from '../run-result.ts';

/** A call that removes jobs in bulk. */
interface Removal {
  readonly method: 'drain()' | 'clean()';
  /** The keys that it removes jobs from. */
  readonly targets: readonly string[];
  readonly repeatKey: string;
}

interface Survivors extends Removal {
  readonly at: number;
  readonly db: Keyspace;
  readonly schedulerIds: readonly string[];
}

/** Finds the schedulers whose next job was left in place by `drain()` or `clean()`, unless they are removed later. */
export class KeptSchedules {
  readonly #redis: Redis;
  /** The latest for each queue. */
  readonly #survivors = new Map<string, Survivors>();

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  /** Leaves out the schedulers that the program has since removed. */
  get notices(): Notice[] {
    return [...this.#survivors.values()].flatMap(({ at, db, method, repeatKey, schedulerIds }) => {
      const id = schedulerIds.find((each) => hasMember(db, repeatKey, each));
      if (id === undefined) return [];
      const [, queue] = splitKey(splitKey(repeatKey)[0]);
      const message =
        `${code(method)} left the next job of the scheduler ${code(toText(id))} in ${code(toText(queue))}, because ` +
        'BullMQ needs that job to continue the schedule. To end the schedule, pass its id to `removeJobScheduler()`.';
      return { at, message, mistake: 'kept-schedule' };
    });
  }

  /** Call when a client's command has finished. */
  observe({ words, database, reply }: Effect, at: number): void {
    const removal = readRemoval(words);
    if (!removal || reply instanceof ErrorReply) return;
    const db = this.#redis.databases.get(database);
    const schedulers = db.get(removal.repeatKey);
    if (!(schedulers instanceof SortedSet)) return;
    const schedulerIds = Array.from({ length: schedulers.size }, (_, rank) => schedulers.at(rank)!)
      .filter(({ member, score }) => removal.targets.some((key) => hasMember(db, key, `repeat:${member}:${score}`)))
      .map(({ member }) => member);
    if (schedulerIds.length > 0)
      this.#survivors.set(`${database} ${removal.repeatKey}`, { ...removal, at, db, schedulerIds });
  }
}

/** Recognises BullMQ's two scripts by the keys that they are given. */
function readRemoval(words: readonly string[]): Removal | undefined {
  if (!/^eval/i.test(words[0] ?? '')) return undefined;
  const keys = words.slice(3, 3 + Number(words[2]));
  const repeatKey = keys.pop();
  if (!repeatKey?.endsWith(':repeat')) return undefined;
  const suffixes = keys.map((key) => splitKey(key)[1]).join(' ');
  if (/^(?:wait|paused|delayed|prioritized) events$/.test(suffixes))
    return { method: 'clean()', targets: keys.slice(0, 1), repeatKey };
  if (suffixes !== 'wait paused delayed prioritized') return undefined;
  const includesDelayed = words.at(-1) === '1';
  return { method: 'drain()', targets: keys.filter((key) => includesDelayed || !key.endsWith(':delayed')), repeatKey };
}

function hasMember(db: Keyspace, key: string, member: string): boolean {
  const value = db.get(key);
  if (value instanceof SortedSet) return value.score(member) !== undefined;
  return value instanceof List && [...value].includes(member);
}
