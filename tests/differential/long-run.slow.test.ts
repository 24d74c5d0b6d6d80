import { expect, onTestFinished, test } from 'vitest';
import { RealRedis } from '../helpers/real-redis.ts';
import { SEED } from '#tests/helpers/seed.ts';
import { NIL_ARRAY } from './compare.ts';
import { fuzz, reproduction } from './fuzz.ts';

test('the simulator answers 200,000 random commands as the real server does', { timeout: 120_000 }, async () => {
  const real = await RealRedis.start(NIL_ARRAY, '--hz', '500');
  onTestFinished(() => real.stop());
  const mismatch = await fuzz({ real, commands: 200_000, seed: SEED });
  expect(mismatch && reproduction(mismatch)).toBeUndefined();
});
