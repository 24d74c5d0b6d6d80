import { expect, test } from 'vitest';
import { RealRedis } from '../../tools/testing/real-redis.ts';
import { queueKeys } from './keys.ts';
import { scriptKeys } from './scripts.ts';

/** The keys that `promote-9` gets, as an example of a script. */
const keysOf = (queue: string): string[] => scriptKeys('promote', queueKeys(queue), {});

test('on a cluster the keys of a queue are together only where its name is a hash tag; else scripts are refused', async () => {
  // Its nodes talk to each other on a port of their own; here there is one node, and the port only has to be free.
  const port = 20_000 + (process.pid % 20_000);
  const cluster = await RealRedis.start(null, '--cluster-enabled', 'yes', '--cluster-port', String(port));
  try {
    const slots = async (queue: string): Promise<number> =>
      new Set(await cluster.pipeline(keysOf(queue).map((key) => ['CLUSTER', 'KEYSLOT', key]))).size;
    expect([await slots('mail'), await slots('{mail}')]).toEqual([9, 1]);
    await cluster.call('CLUSTER', 'ADDSLOTSRANGE', '0', '16383');
    const reply = await cluster.call('EVAL', 'return 1', '9', ...keysOf('mail'));
    expect(reply).toMatchObject({ message: expect.stringMatching(/^CROSSSLOT /) });
  } finally {
    await cluster.stop();
  }
});
