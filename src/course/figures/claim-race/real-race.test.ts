/** Compares simulated races with a real server, using one connection per worker. */
import { Simulator } from '#engine/redis/index.ts';
import { Redis as Connection } from 'ioredis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { interleavings, type Order } from './interleavings.ts';
import { KEY, NOW, raceCommands, runTwice, startRace, takeTurn, turnsEach, type Race, type Rule } from './race.ts';

let real: RealRedis;
let connections: Connection[];
beforeAll(async () => {
  real = await RealRedis.start();
  connections = Array.from({ length: 3 }, () => new Connection(real.socketPath));
});
afterAll(async () => {
  for (const connection of connections) connection.disconnect();
  await real.stop();
});

function simulated(workers: number, jobs: number, rule: Rule, order: Order): Race {
  const redis = new Simulator({ commands: raceCommands });
  const send = (...words: readonly (string | number)[]) => redis.call(...words.map(String));
  let race = startRace(send, { workers, jobs, rule });
  for (const worker of order) race = takeTurn(send, race, worker);
  return race;
}

/** Sends what the simulated race sent, each command on its worker's connection. @returns the real replies */
async function onRealServer(race: Race, setup: readonly (readonly string[])[]): Promise<unknown[]> {
  await real.pipeline([['FLUSHALL'], ...setup]);
  const replies = [];
  for (const { worker, command } of race.turns) {
    const [name, ...args] = command.map(String);
    // Sequential, because the order is under test.
    // oxlint-disable-next-line no-await-in-loop
    replies.push(await connections[worker]!.call(name!, ...args));
  }
  return replies;
}

function setupCommands(workers: number, jobs: number): string[][] {
  const sent: string[][] = [];
  const record = (...words: readonly (string | number)[]): null => {
    sent.push(words.map(String));
    return null;
  };
  startRace(record, { workers, jobs, rule: 'obey' });
  return sent;
}

test.each([
  ['ignore', 2, 1],
  ['ignore', 2, 2],
  ['ignore', 3, 1],
  ['script', 3, 2],
] as const)('%s, %i workers, %i jobs: every interleaving gets the real replies', async (rule, workers, jobs) => {
  const setup = setupCommands(workers, jobs);
  const outcomes = [];
  for (const order of interleavings(workers, turnsEach({ rule, jobs }))) {
    const race = simulated(workers, jobs, rule, order);
    // oxlint-disable-next-line no-await-in-loop
    expect(await onRealServer(race, setup)).toEqual(race.turns.map(({ reply }) => reply));
    outcomes.push(runTwice(race).size > 0);
    const won = race.turns.filter(({ command, reply }) => command[0] === 'ZREM' && reply === 1);
    expect(won.length).toBe(rule === 'script' ? 0 : jobs);
  }
  expect(outcomes).toContain(rule !== 'script');
});

test.each(['pipeline', 'multi'])('two workers that read a job both push it, even inside %s()', async (batch) => {
  await real.pipeline([['FLUSHALL'], ...setupCommands(2, 1)]);
  const workers = connections.slice(0, 2);
  const found = await Promise.all(workers.map((worker) => worker.zrangebyscore(KEY, '-inf', NOW)));
  const replies = await Promise.all(
    workers.map((worker, at) => worker[batch]().zrem(KEY, found[at]).lpush('wait', found[at]).exec()),
  );
  expect(replies.map(([[, removed]]) => removed).toSorted()).toEqual([0, 1]);
  expect(await real.call('LRANGE', 'wait', '0', '-1')).toEqual(['pay', 'pay']);
});

test('ZREMRANGEBYSCORE after a read with LIMIT deletes due jobs that were never read', async () => {
  const [worker] = connections;
  await worker.flushall();
  await worker.zadd(KEY, ...[...'abcdefgh'].flatMap((job) => [NOW, job]), NOW + 1, 'later');
  expect(await worker.zrangebyscore(KEY, '-inf', NOW, 'LIMIT', 0, 3)).toEqual(['a', 'b', 'c']);
  expect(await worker.zremrangebyscore(KEY, '-inf', NOW)).toBe(8);
  expect(await worker.zrange(KEY, 0, -1)).toEqual(['later']);
});
