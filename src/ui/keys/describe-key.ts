import { hasQueuePrefix, isTime, meaningOf, scoreMeaning, type ScoreMeaning } from '#engine/queue/index.ts';
import type { Content, ScoredMember } from '#engine/redis/index.ts';
import { toCards, type Card, type CardOptions } from './cards.ts';

/** A key's cards. Unless the options say what its scores mean, that is inferred from its name and scores. */
export function describeKey(
  key: string,
  content: Content,
  options: CardOptions = {},
): { readonly meaning: ScoreMeaning; readonly cards: Card[] } {
  const meaning = options.meaning ?? (content.type === 'zset' ? inferMeaning(key, content.members) : 'number');
  return { meaning, cards: toCards(content, { ...options, meaning }) };
}

/** Infers one meaning for all of a set’s cards. Scores that are negative, infinite or in mixed units stay plain numbers. */
export function inferMeaning(key: string, members: readonly ScoredMember[]): ScoreMeaning {
  const meaning = scoreMeaning(key, members);
  const mustMatch = isTime(meaning) && !hasQueuePrefix(key);
  const fits = ({ score }: ScoredMember): boolean =>
    mustMatch ? meaningOf(score) === meaning : score >= 0 && score < Infinity;
  return members.every(fits) ? meaning : 'number';
}
