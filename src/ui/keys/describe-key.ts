import { scoreMeaning, type ScoreMeaning } from '#engine/queue/index.ts';
import type { Content, ScoredMember } from '#engine/redis/index.ts';
import { quantity } from '#lib/words.ts';
import { toCards, type Card, type CardOptions } from './cards.ts';

const ENTRY_NOUNS: Readonly<Record<Content['type'], string>> = {
  string: 'byte',
  list: 'element',
  set: 'member',
  hash: 'field',
  zset: 'member',
  stream: 'message',
};

/** A key's cards. Unless the options say what its scores mean, that is inferred from its name and scores. */
export function describeKey(
  key: string,
  content: Content,
  options: CardOptions = {},
): { readonly meaning: ScoreMeaning; readonly cards: Card[] } {
  const meaning = options.meaning ?? (content.type === 'zset' ? inferMeaning(key, content.members) : 'number');
  return { meaning, cards: toCards(content, { ...options, meaning }) };
}

/** A queue never writes a negative or infinite score, so a set that has one is shown as plain numbers. */
export function inferMeaning(key: string, members: readonly ScoredMember[]): ScoreMeaning {
  return members.every(({ score }) => score >= 0 && score < Infinity) ? scoreMeaning(key, members) : 'number';
}

/** `sorted set, 3 members`. @param size the number of entries, or of bytes in a string */
export function labelSize(type: Content['type'], size: number): string {
  return `${type === 'zset' ? 'sorted set' : type}, ${quantity(size, ENTRY_NOUNS[type])}`;
}
