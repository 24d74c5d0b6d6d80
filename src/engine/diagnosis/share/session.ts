import { formatScore, toText } from '#engine/redis/index.ts';
import { clockAction, commandAction, encodeSession, MAX_LINK, noteAction, type Action } from '#engine/replay/index.ts';
import type { PastedKey } from '../facts/model/pasted-key.ts';
import { IS_LIST } from '../parse/fields.ts';

type Words = readonly string[];

interface Write {
  readonly key: PastedKey;
  readonly command: string;
  readonly elements: readonly Words[];
  /** The key’s full size, as far as it is known. */
  readonly size: number;
}

const MAX_KEYS = 40;
const MAX_ELEMENTS = 256;
/** A longer value, such as a job’s data, would crowd out the other keys. */
const MAX_TEXT = MAX_LINK / 4;

/**
 * Builds the fragment of a playground link that recreates the keys, with a note for anything that doesn’t fit.
 * Returns an empty string if there are no keys to recreate.
 * @param now the playground’s clock, in Unix ms
 */
export function sessionOf(keys: readonly PastedKey[], now: number): string {
  const writes: Write[] = [];
  for (const key of keys) {
    const { command, elements: all } = elementsOf(key);
    const elements = all.filter((words) => [key.name, ...words].every(({ length }) => length <= MAX_TEXT));
    const size = Math.max(key.size ?? 0, key.entries.length || key.ids.length || all.length);
    if (elements.length > 0) writes.push({ key, command, elements, size });
    if (writes.length > MAX_KEYS) break;
  }
  let keyCount = Math.min(writes.length, MAX_KEYS);
  let elementCount = MAX_ELEMENTS;
  while (keyCount > 0) {
    const actions = writes.slice(0, keyCount).flatMap((write) => toActions(write, elementCount));
    if (keyCount < writes.length) actions.push(noteAction('Some keys didn’t fit in this link.'));
    // Encoding is slow, so skip it if the text is already too long.
    if (actions.reduce((length, { args }) => length + args.join('').length, 0) <= MAX_LINK) {
      const link = encodeSession([clockAction(now), ...actions]);
      if (link.length <= MAX_LINK) return link;
    }
    if (elementCount > 1) elementCount /= 2;
    else keyCount -= 1;
  }
  return '';
}

function toActions({ key, command, elements, size }: Write, limit: number): Action[] {
  const kept = frontOf(key, elements, limit);
  const note = `${toText(key.name)} has ${size} elements. This link includes ${kept.length} of them.`;
  return [
    commandAction([command, key.name, ...kept.flat()]),
    ...(Number.isFinite(key.timeToLive) ? [commandAction(['PEXPIRE', key.name, String(key.timeToLive)])] : []),
    ...(size > kept.length ? [noteAction(note)] : []),
  ];
}

/** Returns the elements that are first in line, which in a BullMQ list are at the right-hand end. */
function frontOf<T>({ name, entries }: PastedKey, elements: readonly T[], limit: number): readonly T[] {
  return IS_LIST.test(name) && entries.length === 0 ? elements.slice(-limit) : elements.slice(0, limit);
}

/** Returns the command that creates a key, and the arguments for each of its first elements. */
function elementsOf(key: PastedKey): { readonly command: string; readonly elements: readonly Words[] } {
  const { fields, value } = key;
  const entries = key.entries.slice(0, MAX_ELEMENTS);
  const ids = frontOf(key, key.ids, MAX_ELEMENTS);
  if (entries.length > 0) {
    return { command: 'ZADD', elements: entries.map(({ member, score }) => [formatScore(score), member]) };
  }
  if (fields.size > 0) {
    return { command: 'HSET', elements: [...fields].flatMap(([name, text]) => (text === null ? [] : [[name, text]])) };
  }
  // The value of the event stream is only its latest id.
  if (typeof value === 'string' && !key.name.endsWith(':events')) return { command: 'SET', elements: [[value]] };
  // A sorted set can’t be recreated without its scores.
  const isSortedSet = /:(?:delayed|prioritized|completed|failed|repeat|waiting-children)$/.test(key.name);
  return {
    command: key.name.endsWith(':stalled') ? 'SADD' : 'RPUSH',
    elements: isSortedSet ? [] : ids.map((id) => [id]),
  };
}
