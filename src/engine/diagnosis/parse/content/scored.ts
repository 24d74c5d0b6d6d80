import { toText, type ScoredMember } from '#engine/redis/index.ts';
import type { Content } from '../paste.ts';
import { Problems } from '../problems.ts';
import { isLarge, MIN_LARGE_SCORE, scoreOf } from '../score.ts';
import { isDict, isList, isWord, type Dict, type List, type Value, type Word } from '../value.ts';
import { stringify } from './stringify.ts';

const MEMBER_KEYS = new Set(['member', 'value', 'element', 'item', 'id', 'jobid', 'job', 'key', 'name']);

/** Whether the value is a member with its score. */
export const isEntry = (value: Value): boolean =>
  (isDict(value) ? parseEntryObject(value) : parsePair(value)) !== undefined;

export function toScored(value: List | Dict, problems: Problems): Content {
  if (isDict(value)) {
    const one = parseEntryObject(value);
    const entries = value.entries.map(([member, held]) => ({ member, score: scoreOf(held) ?? Number.NaN }));
    return scoredMembers(one ? [one] : entries.filter(({ score }) => !Number.isNaN(score)));
  }
  const { items } = value;
  if (items.every(isWord)) return scoredMembers(pairWords(items, problems));
  const entries: ScoredMember[] = [];
  for (const item of items) {
    const entry = isDict(item) ? parseEntryObject(item) : parsePair(item);
    if (entry) entries.push(entry);
    else if (item.kind !== 'gap') problems.add(item.line, 'Expected a member and its score', toText(stringify(item)));
  }
  return scoredMembers(entries);
}

/** A reply with no readable scores must not be mistaken for an empty set. */
const scoredMembers = (entries: readonly ScoredMember[]): Content =>
  entries.length > 0 ? { kind: 'scored', entries } : { kind: 'unanswered' };

/** Reads alternating members and scores, resuming at the next pair if one is incomplete. */
function pairWords(words: readonly Word[], problems: Problems): ScoredMember[] {
  const entries: ScoredMember[] = [];
  for (let at = hasLeadingLabel(words) ? 1 : 0; at < words.length;) {
    const word = words[at]!;
    const next = words[at + 1];
    const score = scoreOf(next);
    const isCut = word.kind === 'gap' || next?.kind === 'gap';
    if (!isCut && score !== undefined) entries.push({ member: word.bytes, score });
    if (isCut || score !== undefined) at += 2;
    else {
      // The paste starts between a member and its score.
      const isOrphan = at === 0 && scoreOf(word) !== undefined;
      const expected = `Expected the score of “${toText(word.bytes.slice(0, 30))}”`;
      if (!isOrphan) problems.add(next?.line ?? word.line, expected, next ? toText(next.bytes) : '');
      // Skip the bad score too, unless it could be the next member.
      const isPairNext =
        at + 2 === words.length || (scoreOf(words[at + 2]) === undefined && scoreOf(words[at + 3]) !== undefined);
      at += isPairNext && !isOrphan ? 2 : 1;
    }
  }
  return entries;
}

/** Detects a label before the pairs, as printed by `echo delayed; redis-cli …`. */
function hasLeadingLabel(words: readonly Word[]): boolean {
  return (
    words.length % 2 === 1 &&
    words.length > 1 &&
    words.every((word, at) => at === 0 || isLarge(word) === (at % 2 === 0))
  );
}

/** Reads `[member, score]` in either order. */
function parsePair(value: Value): ScoredMember | undefined {
  const [first, second] = isList(value) && value.items.length === 2 ? value.items : [];
  if (!isWord(first) || !second) return undefined;
  const score = scoreOf(second);
  const reversed = scoreOf(first);
  // An unquoted id can look like a score, as in Lettuce's `ScoredValue[7.3E15, 17]`.
  const isReversed =
    first.kind === 'bare' && (reversed ?? 0) >= MIN_LARGE_SCORE && (score ?? Infinity) < MIN_LARGE_SCORE;
  if (score !== undefined && !isReversed) return { member: first.bytes, score };
  return reversed === undefined ? undefined : { member: stringify(second), score: reversed };
}

/** Reads `{ value: 'job:1', score: 1 }`, as returned by node-redis and others. */
export function parseEntryObject({ entries }: Dict): ScoredMember | undefined {
  if (entries.length > 4) return undefined;
  let score: number | undefined;
  let member: Value | undefined;
  for (const [key, held] of entries) {
    const name = key.toLowerCase();
    if (name === 'score') score = scoreOf(held);
    else if (MEMBER_KEYS.has(name)) member ??= held;
  }
  return score === undefined || !member ? undefined : { member: stringify(member), score };
}
