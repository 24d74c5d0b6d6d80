import type { PackedSet } from '#engine/queue/index.ts';
import { matchesGlob } from '#engine/redis/index.ts';
import type { Content, Paste, PastedReply } from '../../parse/index.ts';
import { findQueues } from './find-queues.ts';
import { KEY_COMMANDS } from './key-commands.ts';
import { PastedKey } from './pasted-key.ts';
import { LIVE_PARTS, UNNAMED_PREFIX, type PastedQueue } from './pasted-queue.ts';
import { applyMembers, applyTruncated } from './ranges.ts';
import { membersOf, numberOf } from './reply-content.ts';
import { findUnconfirmed } from './unconfirmed.ts';
import { applyUnnamedElements, applyUnnamedFields } from './unnamed-replies.ts';

export interface PasteClock {
  /** Unix time in ms. */
  readonly time: number;
  /** The index of the TIME reply, or -1 if the time came from MONITOR, `date` or a log. */
  readonly readAt: number;
}

interface CollectedKeys {
  readonly keys: readonly PastedKey[];
  readonly clock: PasteClock | undefined;
}

/**
 * Applies the replies in order, so that later ones override earlier ones.
 * @param readAs how to read scores pasted without a command; guessed by default
 * @param keyPrefix the queue that owns counts and jobs pasted without a command
 */
export function collectKeys({ replies, time }: Paste, readAs?: PackedSet, keyPrefix = UNNAMED_PREFIX): CollectedKeys {
  const keys = new Map<string, PastedKey>();
  let clock = time === undefined ? undefined : { time, readAt: -1 };
  const unconfirmed = findUnconfirmed({ replies, time });
  for (const [index, reply] of replies.entries()) {
    if (unconfirmed.has(reply)) continue;
    const { command, content } = reply;
    const isAnswered = content.kind !== 'error' && content.kind !== 'unanswered';
    const keyOf = (name: string): PastedKey => {
      const key = keys.get(name) ?? new PastedKey(name);
      keys.set(name, key);
      if (isAnswered) key.readAt = index;
      if (isAnswered && LISTING_COMMAND.test(command?.[0] ?? '')) key.listedAt = index;
      return key;
    };
    if (command?.[0]?.toUpperCase() === 'TIME') {
      const now = serverTime(content);
      if (now !== undefined) clock = { time: now, readAt: index };
    } else if (command) applyCommand(reply, keys, keyOf);
    else if (content.kind === 'fields') applyUnnamedFields(content.fields, keyPrefix, keyOf);
    else applyUnnamedElements(content, readAs, keyOf);
  }
  return { keys: [...keys.values()], clock };
}

const LISTING_COMMAND = /range|index|push|move|zadd|zscan|score/i;

function applyCommand(
  { command = [], content, cut }: PastedReply,
  keys: Map<string, PastedKey>,
  keyOf: (name: string) => PastedKey,
): void {
  const verb = command[0]?.toUpperCase() ?? '';
  const args = command.slice(1);
  const [name, ...rest] = args;
  if (name === undefined) return;
  const applyReply = KEY_COMMANDS[verb];
  if (content.kind === 'error') {
    // A rejected command changes nothing, but its key can still identify the queue.
    if (applyReply) keyOf(name);
  } else if (verb === 'KEYS' && !cut) applyKeys(name, content, keys, keyOf);
  else if (verb === 'SCAN' || verb === 'KEYS') for (const key of membersOf(content)) keyOf(key).markPresent();
  else if (verb === 'DEL' || verb === 'UNLINK') for (const key of args) keyOf(key).markMissing();
  else if (cut && cut !== 'middle' && content.kind !== 'value') applyTruncated(keyOf(name), verb, rest, content, cut);
  else if (applyReply) applyReply(keyOf(name), rest, content);
  else if (verb.startsWith('EVAL') && args[1] === '1') applyMembers(keyOf(args[2] ?? ''), [], content);
  else if (verb === 'RENAME') {
    const [target = ''] = rest;
    keyOf(name).markMissing();
    // The contents may have changed since they were listed under the old name.
    keys.delete(target);
    keyOf(target).markPresent();
  } else if (MOVE_COMMAND.test(verb)) applyMove(args.slice(0, 2).map(keyOf), content);
  else if (verb === 'EXISTS') applyExistence(args.map(keyOf), content);
}

/** Converts a TIME reply to Unix ms. Its two numbers may have been parsed as a member and a score. */
export function serverTime(content: Content): number | undefined {
  const [pair] = content.kind === 'scored' ? content.entries : [];
  const [seconds, micros] = pair ? [Number(pair.member), pair.score] : membersOf(content).map(Number);
  const ms = seconds! * 1000 + Math.floor(micros! / 1000);
  return Number.isSafeInteger(ms) ? ms : undefined;
}

/** A matching key that KEYS omits is gone, unless the reply shares no key with earlier ones (another database). */
function applyKeys(
  pattern: string,
  content: Content,
  known: ReadonlyMap<string, PastedKey>,
  keyOf: (name: string) => PastedKey,
): void {
  const named = new Set(membersOf(content));
  const before = [...known.values()].filter(({ exists }) => exists);
  if (before.some(({ name }) => named.has(name))) {
    for (const key of before) if (!named.has(key.name) && matchesGlob(pattern, key.name)) key.markMissing();
  }
  for (const name of named) keyOf(name).markPresent();
  for (const queue of findQueues([...named].map(keyOf)).filter(isCertainQueue)) {
    // A queue’s lists and sets exist only while they have members.
    const parts = queue.scheduledRunIds.length > 0 ? [...LIVE_PARTS, 'repeat', 'completed', 'failed'] : LIVE_PARTS;
    for (const name of parts.map((part) => queue.keyPrefix + part)) {
      if (!named.has(name) && matchesGlob(pattern, name)) keyOf(name).markMissing();
    }
  }
}

/** Whether the keys are BullMQ’s or Bull’s. Other libraries also use suffixes such as `id` and `delayed`. */
const isCertainQueue = (queue: PastedQueue): boolean =>
  (/bull|emq/i.test(queue.prefix) && (['id', ...LIVE_PARTS] as const).some((part) => queue.part(part))) ||
  !!(queue.part('meta') ?? queue.part('stalled-check'));

const MOVE_COMMAND = /^B?(?:RPOPLPUSH|LMOVE)$/;

/** Moves a job from the right of one list to the left of another, as a worker does. */
function applyMove([from, to]: readonly PastedKey[], content: Content): void {
  const moved = content.kind === 'value' ? content.value : from?.lastId;
  if (!from || !to || moved === undefined) return;
  from.remove([moved]);
  to.push(moved, 'left');
}

/** EXISTS returns a count, so it is conclusive only if all of the keys exist or none does. */
function applyExistence(keys: readonly PastedKey[], content: Content): void {
  const count = numberOf(content);
  if (count === 0 || count === keys.length) for (const key of keys) key.markExists(count > 0);
}
