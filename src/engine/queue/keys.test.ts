import { expect, test } from 'vitest';
import { startCluster } from '#tests/helpers/real-cluster.ts';
import { queueKeys } from './keys.ts';
import { scriptKeys } from './scripts.ts';

/** The keys that `promote-9` gets, as an example of a script. */
const keysOf = (queue: string): string[] => scriptKeys('promote', queueKeys(queue), {});

test('on a cluster the keys of a queue are together only where its name is a hash tag; else scripts are refused', async () => {
  const cluster = await startCluster();
  try {
    const slots = async (queue: string): Promise<number> =>
      new Set(await cluster.pipeline(keysOf(queue).map((key) => ['CLUSTER', 'KEYSLOT', key]))).size;
    expect([await slots('mail'), await slots('{mail}')]).toEqual([9, 1]);
    const reply = await cluster.call('EVAL', 'return 1', '9', ...keysOf('mail'));
    expect(reply).toMatchObject({ message: expect.stringMatching(/^CROSSSLOT /) });
  } finally {
    await cluster.stop();
  }
});
