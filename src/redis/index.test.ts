import { expect, expectTypeOf, test } from 'vitest';
import * as api from './index.ts';

const RELEASED_EXPORTS = {
  '58b64ad': 'Redis ErrorReply Status toBytes toText formatCommand formatReply quote readAll seededRandom splitArgs',
  b10281a: `Budget BudgetSpent Redis Simulator blockingCommands queueCommands ErrorReply pairs scoredMembers Status
    toBytes toPlainText toText formatCommand formatReply grouped quote shortCommand shortReply isRedisCommand
    seededRandom splitArgs contentOf WatchedKeys`,
};

test.each(Object.entries(RELEASED_EXPORTS))('exports every value that release %s exported', (_, names) => {
  expect(Object.keys(api)).toEqual(expect.arrayContaining(names.split(/\s+/)));
});

// Enforced by the type check.
expectTypeOf<[api.Reply, api.Send, api.SimulatorOptions, api.ScoredMember, api.PrintLimits, api.Content]>().toBeArray();

test('RedisOptions and readAll work as released', () => {
  const options: api.RedisOptions = { now: () => 5000, random: () => 0, commands: {} };
  const redis = new api.Redis(options);
  redis.call('XADD', 'events', '*', 'job', '1');
  expect(redis.call(...api.readAll('stream', 'events')!)).toEqual([['5000-0', ['job', '1']]]);
  expect(api.readAll('none', 'missing')).toBeUndefined();
});
