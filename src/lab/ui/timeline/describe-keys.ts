import { fireTime, unpackPrioritized } from '#emq/scores.ts';
import { toText } from '#redis/index.ts';
import { Hash } from '#redis/structures/hash.ts';
import type { Keyspace } from '#redis/structures/keyspace.ts';
import { List } from '#redis/structures/list.ts';
import { typeName } from '#redis/structures/value.ts';
import type { Tone } from '#ui/drawing/index.ts';
import { STATE_KEYS } from '../../record/job-tracker.ts';
import { listEntries, type Entry } from '../../record/list-entries.ts';
import { splitKey } from '../../record/write.ts';
import { roughTime, LOOKS } from './format.ts';

export interface Card {
  readonly member: string;
  readonly score?: number;
  readonly name: string;
  readonly detail?: string;
  readonly isFilled?: boolean;
}

export interface KeyDescription {
  readonly name: string;
  readonly type: string;
  readonly size: number;
  readonly tone: Tone;
  /** The first few members, in the key's own order. */
  readonly cards: readonly Card[];
  /** For a queue's lists, which are served from the right: `cards` are then the last few. */
  readonly isFromEnd: boolean;
}

const MAX_CARDS = 12;

/** The queues' state keys, then the program's own keys, then optionally the rest of BullMQ's. */
export function listKeys(db: Keyspace, queues: ReadonlySet<string>, withInternal: boolean): string[] {
  const states = [...queues].flatMap((queue) => [...STATE_KEYS.keys()].map((suffix) => `${queue}:${suffix}`));
  const keys = [...db.keys()];
  const own = keys.filter((key) => !isInQueue(key, queues)).toSorted();
  return [...new Set([...states.filter((key) => db.get(key) !== undefined), ...own, ...(withInternal ? keys : [])])];
}

function isInQueue(key: string, queues: ReadonlySet<string>): boolean {
  for (let colon = key.indexOf(':'); colon !== -1; colon = key.indexOf(':', colon + 1)) {
    if (queues.has(key.slice(0, colon))) return true;
  }
  return false;
}

/** @param at in ms since `startTime`, which is in Unix ms */
export function describeKey(
  db: Keyspace,
  key: string,
  queues: ReadonlySet<string>,
  startTime: number,
  at: number,
): KeyDescription {
  const value = db.get(key) ?? '';
  const [queue, suffix] = splitKey(key);
  const state = queues.has(queue) ? STATE_KEYS.get(suffix) : undefined;
  const isFromEnd = state !== undefined && value instanceof List;
  const cards = isFromEnd
    ? value.range(-MAX_CARDS, -1).map((name) => toCard({ name, detail: '' }))
    : listEntries(value, MAX_CARDS).map(toCard);

  function asJob(entry: Card): Card {
    const hash = db.get(`${queue}:${entry.member}`);
    const name = hash instanceof Hash ? hash.get('name') : undefined;
    const job = {
      ...entry,
      name: name ? shorten(name) : entry.name,
      detail: `#${entry.name}`,
      isFilled: state === 'active',
    };
    if (entry.score === undefined) return job;
    if (suffix === 'prioritized') return { ...job, detail: `priority ${unpackPrioritized(entry.score).tier}` };
    const dueAt = fireTime(entry.score) - startTime;
    return suffix === 'delayed' ? { ...job, detail: `due ${roughTime(dueAt)}`, isFilled: dueAt <= at } : job;
  }

  return {
    name: toText(key),
    type: typeName(value).replace('zset', 'sorted set'),
    size: typeof value === 'string' ? 1 : value.size,
    tone: state && state !== 'completed' ? LOOKS[state].tone : 'muted',
    cards: state ? cards.map(asJob) : cards,
    isFromEnd,
  };
}

function toCard({ name, detail, ...rest }: Entry): Card {
  return { ...rest, member: name, name: shorten(name), detail: shorten(detail) };
}

function shorten(bytes: string): string {
  return toText(bytes.slice(0, 200));
}
