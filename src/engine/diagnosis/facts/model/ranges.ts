import { max } from 'd3-array';
import { parseDouble, type ScoredMember } from '#engine/redis/index.ts';
import type { Content } from '../../parse/index.ts';
import type { Cut } from '../../parse/value.ts';
import type { PastedKey } from './pasted-key.ts';
import { membersOf, sizeOf } from './reply-content.ts';

/** Records members without assuming anything about the rest of the key. */
export function applyMembers(key: PastedKey, _: readonly string[], content: Content): void {
  if (content.kind === 'scored') key.recordScores(content.entries);
  if (content.kind !== 'members') return;
  key.markPresent();
  key.ids = content.members;
}

/** Treats a truncated reply as the reply to a correspondingly shorter range. */
export function applyTruncated(
  key: PastedKey,
  verb: string,
  args: readonly string[],
  content: Content,
  cut: Cut,
): void {
  const [start = '', stop = '', ...options] = args;
  const count = sizeOf(content) ?? 0;
  const isByRank = /^(?:LRANGE|ZRANGE|ZREVRANGE)$/.test(verb) && !hasOption(options, 'BYSCORE');
  const isReversed = verb === 'ZREVRANGE' || hasOption(options, 'REV');
  if (isByRank && cut === 'end' && Number(start) >= 0)
    applyIndexRange(key, [start, String(Number(start) + count - 1)], content, isReversed);
  else if (isByRank && cut === 'start' && stop === '-1')
    applyIndexRange(key, [String(-count), stop], content, isReversed);
  else if (verb === 'ZRANGEBYSCORE' && cut === 'end')
    applyScoreRange(key, [start, stop], [...options, 'LIMIT', '0', String(count)], content);
  else if (content.kind === 'fields') key.recordFields(content.fields);
  else applyMembers(key, [], content);
}

/** Applies a range of a list or sorted set that was selected by index. */
export function applyIndexRange(
  key: PastedKey,
  [start, stop]: readonly string[],
  content: Content,
  isReversed = false,
): void {
  const count = sizeOf(content);
  if (count === undefined) return;
  const ends = endsOf(Number(start), Number(stop), count);
  const [isFromFirst, isToLast] = isReversed ? ends.toReversed() : ends;
  if (count === 0) {
    if (isFromFirst && isToLast) key.markMissing();
    return;
  }
  key.markPresent();
  key.reverseRanks = isReversed ? ranksFrom(Number(start), content) : undefined;
  if (isFromFirst && isToLast) key.size = count;
  if (content.kind === 'scored') {
    key.recordScores(content.entries, isFromFirst ? (isToLast ? Infinity : highestScore(content.entries)) : undefined);
    return;
  }
  const ids = membersOf(content);
  key.ids = isReversed ? ids.toReversed() : ids;
  if (isFromFirst) key.first = key.ids[0]!;
  if (isToLast) key.last = key.ids.at(-1)!;
}

/** Whether a range that returned `count` elements includes the first element, and the last. */
function endsOf(start: number, stop: number, count: number): readonly [isFromFirst: boolean, isToLast: boolean] {
  const isShort = start < 0 === stop < 0 && count < stop - start + 1;
  if (start < 0) return [isShort, stop === -1];
  return [start === 0, stop === -1 || isShort];
}

/** Applies a range selected by score. Workers ignore negative due times, so a range from 0 includes the head. */
export function applyScoreRange(
  key: PastedKey,
  [from = '', to = '']: readonly string[],
  options: readonly string[],
  content: Content,
  isReversed = false,
): void {
  const limit = options.findIndex((option) => option.toUpperCase() === 'LIMIT');
  const [offset, maximum] = limit === -1 ? [0, Infinity] : options.slice(limit + 1, limit + 3).map(Number);
  const count = sizeOf(content) ?? 0;
  const isComplete = offset === 0 && (maximum! < 0 || count < maximum!);
  const isFromHead = (parseDouble(from.replace('(', '')) ?? Infinity) <= 0;
  const upTo = parseDouble(to.replace('(', '')) ?? -Infinity;
  const isFromTop = upTo === Infinity;
  if (count > 0) key.reverseRanks = isReversed ? ranksFrom(isFromTop ? offset! : -1, content) : undefined;
  if (content.kind === 'scored') {
    const isKnown = isFromHead && (isComplete || (offset === 0 && !isReversed));
    key.recordScores(content.entries, isKnown ? (isComplete ? upTo : highestScore(content.entries)) : undefined);
  } else if (content.kind === 'nothing' && isFromHead && isComplete) key.recordScores([], upTo);
  else if (content.kind === 'members') {
    key.markPresent();
    key.ids = isReversed ? content.members.toReversed() : content.members;
  }
}

export const hasOption = (options: readonly string[], name: string): boolean =>
  options.some((option) => option.toUpperCase() === name);

const highestScore = (entries: readonly ScoredMember[]): number | undefined => max(entries, ({ score }) => score);

/** Numbers the members of a reply from `start`. A negative start reveals no ranks. */
function ranksFrom(start: number, content: Content): ReadonlyMap<string, number> {
  return new Map(start >= 0 ? membersOf(content).map((member, index) => [member, start + index]) : []);
}
