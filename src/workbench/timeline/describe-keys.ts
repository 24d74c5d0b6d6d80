import { contentOf, Hash, List, toBytes, toText, type Content, type Keyspace } from '#engine/redis/index.ts';
import type { Tone } from '#ui/drawing/index.ts';
import { toCards } from '#ui/keys/cards.ts';
import { labelSize } from '#ui/keys/label-size.ts';
import type { ListedCard } from '#ui/keys/KeyCards.tsx';
import { roughTime, splitKey, STATE_KEYS } from '#engine/runtime/index.ts';
import { LOOKS } from './format.ts';

export interface KeyLane {
  readonly name: string;
  /** The key's type and size. */
  readonly summary: string;
  readonly tone: Tone;
  readonly cards: readonly ListedCard[];
  /** True for a queue's lists, which are served from the right. */
  readonly isReversed: boolean;
}

const MAX_CARDS = 12;
const MAX_BYTES = 1000;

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
export function describeLane(
  db: Keyspace,
  key: string,
  queues: ReadonlySet<string>,
  startTime: number,
  at: number,
): KeyLane {
  const value = db.get(key) ?? '';
  const [queue, suffix] = splitKey(key);
  const state = queues.has(queue) ? STATE_KEYS.get(suffix) : undefined;
  const tone = state && state !== 'completed' ? LOOKS[state].tone : 'muted';
  const isReversed = state !== undefined && value instanceof List;
  const content: Content = isReversed
    ? { type: 'list', elements: value.range(-MAX_CARDS, -1) }
    : contentOf(value, MAX_CARDS);
  const isDecoded = state !== undefined && (suffix === 'delayed' || suffix === 'prioritized');
  const isInRange = content.type === 'zset' && content.members.every(({ score }) => score >= 0 && score < Infinity);
  const cards = toCards(content, {
    meaning: isDecoded && isInRange ? suffix : 'number',
    now: startTime + at,
    labelTime: (time) => labelMoment(time - startTime),
    priorityLabel: 'priority-only',
    isQueue: isReversed,
    decode,
  });

  function asJob(card: ListedCard): ListedCard {
    const hash = db.get(`${queue}:${toBytes(card.member)}`);
    const name = hash instanceof Hash ? hash.get('name') : undefined;
    return {
      ...card,
      name: name ? decode(name) : card.name,
      ...(!isDecoded && { detail: `#${card.name}` }),
      isRunning: state === 'active',
    };
  }

  const summary = labelSize(content.type, typeof value === 'string' ? value.length : value.size);
  return { name: toText(key), summary, tone, cards: state ? cards.map(asJob) : cards, isReversed };
}

/** `due at 2 s`, on the same clock as the panel's heading. A long time leaves no room for "due" on a phone. */
function labelMoment(at: number): string {
  const moment = `at ${roughTime(at)}`;
  return moment.length > 11 ? moment : `due ${moment}`;
}

function decode(bytes: string): string {
  return toText(bytes.slice(0, MAX_BYTES));
}
