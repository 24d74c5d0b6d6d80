import { pairs, type ScoredMember } from '#engine/redis/index.ts';
import { scoreArguments } from '../pitfalls/score-arguments.ts';
import type { Content } from './paste.ts';
import { numberIn } from './text.ts';

/** Returns the data in a write command's arguments, or undefined for any other command. */
export function writtenBy(words: readonly string[]): Content | undefined {
  switch (words[0]?.toLowerCase()) {
    case 'zadd': {
      const entries: ScoredMember[] = [];
      for (const [typed, member] of scoreArguments(words).entries) {
        const score = numberIn(typed);
        if (score === undefined) return undefined;
        entries.push({ member, score });
      }
      return { kind: 'scored', entries };
    }
    case 'hset':
    case 'hmset':
      return { kind: 'fields', fields: new Map(pairs(words.slice(2))) };
    case 'rpush':
    case 'sadd':
      return { kind: 'members', members: words.slice(2) };
    case 'lpush':
      return { kind: 'members', members: words.slice(2).toReversed() };
    case 'set':
      return { kind: 'value', value: words[2] ?? '' };
    default:
      return undefined;
  }
}
