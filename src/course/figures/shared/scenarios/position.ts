import type { Send } from '#engine/redis/index.ts';
import { code, ordinal } from '#lib/words.ts';

/** Says where a job is in its sorted set, such as "4th, ahead of `backup`", so that a slider's effect can be heard. */
export function describePosition(prepare: Send, key: string, job: string): string {
  const rank = Number(prepare('ZRANK', key, job));
  const [behind] = prepare('ZRANGE', key, rank + 1, rank + 1) as string[];
  return behind === undefined ? 'last' : `${ordinal(rank + 1)}, ahead of ${code(behind)}`;
}
