/** The kind of reply that a command returns. */
export type Shape = 'scored' | 'members' | 'fields' | 'value' | 'count' | 'stream' | 'report' | 'any';

const BY_NAME: ReadonlyMap<string, Shape> = new Map(
  (
    [
      ['scored', 'zpopmin zpopmax bzpopmin bzpopmax zmpop bzmpop zscan zmscore'],
      ['members', 'lrange smembers keys scan sscan hkeys hvals zrangebylex zrevrangebylex sinter sunion sdiff mget'],
      ['fields', 'hgetall hscan hmget'],
      ['stream', 'xrange xrevrange xread xreadgroup xautoclaim xclaim xpending'],
      ['report', 'info client slowlog memory latency xinfo command acl'],
      ['value', 'get hget zscore type lindex'],
      ['count', 'zcard llen scard hlen exists hexists sismember ttl pttl zcount zrank zrevrank lpos strlen'],
    ] as const
  ).flatMap(([shape, names]) => names.split(' ').map((name) => [name, shape] as const)),
);

/** Returns `any` for an unknown or empty command. */
export function shapeOf(words: readonly string[]): Shape {
  const name = words[0]?.toLowerCase() ?? '';
  if (!/^z(?:rev)?range(?:byscore)?$|^z(?:union|inter|diff|randmember)$/.test(name)) return BY_NAME.get(name) ?? 'any';
  const args = words.slice(1).map((word) => word.toLowerCase());
  // `watch` may have truncated WITHSCORES.
  if (args.some((arg) => /^w\w*\.\.\.$/.test(arg))) return 'any';
  return args.includes('withscores') ? 'scored' : 'members';
}

export const returnsScalar = (words: readonly string[]): boolean => ['value', 'count'].includes(shapeOf(words));
