import { expect, test } from 'vitest';
import { seededRandom } from '#engine/redis/index.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { inSetOrder } from './set-order.ts';

test('sorts entries in the same order as Redis', async () => {
  const random = seededRandom(7);
  const scores = [-Infinity, -1, 0, 1, 2 ** 53, 2 ** 53 + 2, 1.7e308, Infinity];
  const entries = Array.from({ length: 300 }, (_, at) => ({
    member: String.fromCharCode(...Array.from({ length: 3 }, () => Math.floor(random() * 256)), at % 256, at >> 8),
    score: scores[Math.floor(random() * scores.length)]!,
  }));
  const real = await RealRedis.start();
  for (const { member, score } of entries)
    await real.call('ZADD', 'z', String(score).replace('Infinity', 'inf'), member);
  const reply = await real.call('ZRANGE', 'z', '0', '-1');
  await real.stop();
  expect(inSetOrder(entries).map(({ member }) => member)).toEqual(reply);
});
