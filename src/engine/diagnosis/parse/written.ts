import { pairs, type ScoredMember } from '#engine/redis/index.ts';
import type { Content } from './paste.ts';
import { numberIn } from './text.ts';

const ZADD_OPTIONS = /^(?:nx|xx|gt|lt|ch|incr)$/i;

/** Returns the data in a write command's arguments, or undefined for any other command. */
export function writtenBy(words: readonly string[]): Content | undefined {
  switch (words[0]?.toLowerCase()) {
    case 'zadd': {
      const entries: ScoredMember[] = [];
      let at = 2;
      while (at < words.length && ZADD_OPTIONS.test(words[at]!)) at += 1;
      for (; at + 1 < words.length; at += 2) {
        const score = numberIn(words[at]!);
        if (score === undefined) return undefined;
        entries.push({ member: words[at + 1]!, score });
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
