/** The simulator on a fake clock, for advice that has to be tried at many moments. */
import { onTestFinished, vi } from 'vitest';
import { createRedis } from '#engine/testing/index.ts';

interface Client {
  on(event: 'error', listener: () => void): unknown;
  close(force: boolean): Promise<void>;
}

export const tick = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);

/** Starts a server for this test. `own` silences a queue's or worker's errors, and closes it when the test ends. */
export function startOnFakeClock() {
  vi.useFakeTimers();
  const redis = createRedis();
  const clients: Client[] = [];
  onTestFinished(async () => {
    // A client can't close gracefully until it has reconnected.
    await redis.start();
    await tick(30_000);
    // These aren't awaited, because a second close() waits for a first one that a test has left hanging.
    for (const client of clients) void client.close(true);
    await tick(5000);
    await redis.close();
    vi.useRealTimers();
  });
  function own<T extends Client>(client: T): T {
    client.on('error', () => {});
    clients.push(client);
    return client;
  }
  return { redis, own };
}
