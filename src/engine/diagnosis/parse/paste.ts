import type { ScoredMember } from '#engine/redis/index.ts';
import type { Cut } from './value.ts';

/** Everything found in a paste. Members, values and command words are byte strings. */
export interface Paste {
  /** In paste order. */
  readonly replies: readonly PastedReply[];
  readonly problems: readonly Problem[];
  /** When the output was printed, in Unix ms, according to MONITOR, `date` or a log timestamp. */
  readonly time?: number | undefined;
  /** Non-secret redis-cli arguments for the last connection in the paste, as unquoted text. */
  readonly connection?: readonly string[] | undefined;
  /** The JavaScript or TypeScript that makes up most of the paste. */
  readonly code?: string | undefined;
}

/** Input that was skipped or could not be read. */
export interface Problem {
  /** One-based. */
  readonly line: number;
  /** A message for the reader. It quotes at most 60 characters of the input. */
  readonly message: string;
}

export interface PastedReply {
  /** The command that produced the reply, if it was pasted too. */
  readonly command?: readonly string[] | undefined;
  readonly content: Content;
  readonly cut?: Cut | undefined;
}

export type Content =
  /** ZRANGE … WITHSCORES, ZSCAN, ZPOPMIN, or the arguments of ZADD. */
  | { readonly kind: 'scored'; readonly entries: readonly ScoredMember[] }
  /** LRANGE, SMEMBERS, KEYS, ZRANGE without scores, or the arguments of RPUSH. */
  | { readonly kind: 'members'; readonly members: readonly string[] }
  /** HGETALL, HMGET, a job as JSON, or the arguments of HSET. */
  | { readonly kind: 'fields'; readonly fields: ReadonlyMap<string, string> }
  /** ZSCORE, GET, HGET, PTTL, TYPE, or a bare score. */
  | { readonly kind: 'value'; readonly value: string }
  /** `(nil)`, `(empty array)`. */
  | { readonly kind: 'nothing' }
  /** `WRONGTYPE Operation against a key holding the wrong kind of value`. */
  | { readonly kind: 'error'; readonly message: string }
  /** The reply is missing or unreadable, but the command still names a key. */
  | { readonly kind: 'unanswered' };
