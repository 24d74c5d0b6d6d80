import type { Content } from '#engine/redis/index.ts';
import { quantity } from '#lib/words.ts';

const ENTRY_NOUNS: Readonly<Record<Content['type'], string>> = {
  string: 'byte',
  list: 'element',
  set: 'member',
  hash: 'field',
  zset: 'member',
  stream: 'message',
};

/** `sorted set, 3 members`. @param size the number of entries, or of bytes in a string */
export function labelSize(type: Content['type'], size: number): string {
  return `${type === 'zset' ? 'sorted set' : type}, ${quantity(size, ENTRY_NOUNS[type])}`;
}
