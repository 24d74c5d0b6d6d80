import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { expectSameReplies } from '#course/lesson/testing/same-replies.ts';
import { ErrorReply, Redis } from '#engine/redis/index.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';

test('every Redis command on the cheat sheet runs on a real server', async () => {
  const real = await RealRedis.start();
  onTestFinished(() => real.stop());
  const mdx = readFileSync('content/cheat-sheet.mdx', 'utf8');
  const listed = Array.from(mdx.matchAll(/^- `(B?Z[^`]+)`$/gm), ([, line]) => line!);
  expect(listed).not.toEqual([]);

  const commands = ['ZADD jobs 1 invoice 90 backup', ...listed].map((line) => line.split(' '));
  const redis = new Redis();
  for (const command of commands) expect(redis.call(...command)).not.toBeInstanceOf(ErrorReply);
  await expectSameReplies(real, commands);
});
