import { MAIL } from '#engine/queue/keys.ts';
import { START, type Both } from '#engine/queue/testing/both.ts';
import { BEGINS, type World } from '../shared/scenarios/schedule-world.ts';

/** A world in which bullmq's own client is asked as well as the simulator, and must say the same. */
export async function realWorld(both: Both): Promise<World> {
  await both.reset();
  await both.advance(BEGINS - START);
  return {
    queue: new Proxy({} as World['queue'], {
      get:
        (_, method) =>
        (...args: unknown[]) =>
          both.must(...([method, ...args] as unknown as Parameters<Both['must']>)),
    }),
    nextRun: async () => (await both.scored(MAIL.repeat))[0]!.score,
    advance: (ms) => both.advance(ms),
  };
}
