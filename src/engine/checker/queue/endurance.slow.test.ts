import { describe, expect, test } from 'vitest';
import { fileBefore } from '#practice/build/steps/index.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { checkQueue } from './check-queue.ts';

const OURS = fileBefore(7).source;
const LEASE = "if id then redis.call('ZADD', active";
const FINISH = 'function finish(redis, id) {';
const inAdd = (command) => ['transaction.exec()', `transaction.${command}.exec()`];
const inTake = (lua) => ['  return id\n', `  ${lua}\n  return id\n`];
const inFinish = (code) => [FINISH, `${FINISH} ${code};`];

async function check(...changes) {
  const source = patch(OURS, ...changes);
  const { failure } = await checkQueue({ file: { name: 'queue.js', source }, lastStep: 6 });
  return failure && { ...failure, marked: source.split('\n')[failure.mark?.line - 1] };
}

describe.each([60, 366 * 86_400])('with a TTL of %i s', (ttl) => {
  test.each([
    ['delayed', 'add', 1, [inAdd(`expire('delayed', ${ttl})`)]],
    ['ready', 'add', 1, [inAdd(`expire('ready', ${ttl})`)]],
    ['ready', 'take', 1, [inTake(`redis.call('EXPIRE', ready, ${ttl})`)]],
    ['priorities', 'add', 4, [inAdd(`expire('priorities', ${ttl})`), ['priorities, id))', 'priorities, id)) or 1']]],
    ['arrivals', 'add', 5, [inAdd(`expire('arrivals', ${ttl})`)]],
    ['arrivals', 'finish', 5, [inFinish(`await redis.expire('arrivals', ${ttl})`)]],
    ['active', 'take', 6, [inTake(`redis.call('EXPIRE', active, ${ttl})`)]],
  ])('fails a queue whose key %s expires after %s(), and marks the TTL', async (key, _, step, changes) => {
    const failure = await check(...changes);
    expect(failure.step).toBe(step);
    expect(failure.explanation).toContain(`because of \`EXPIRE ${key} ${ttl}\``);
    expect(failure.marked).toMatch(/expire/i);
  });

  test('fails a queue whose payloads expire after their due time', async () => {
    const failure = await check(
      inAdd(`set('job:' + id, 1, 'PX', delay + ${ttl} * 1000)`),
      inTake("if id and not redis.call('GET', 'job:' .. id) then return nil end"),
    );
    expect(failure).toMatchObject({ step: 1, explanation: expect.stringContaining('expired') });
  });
});

test.each([
  [3, '3rd'],
  [10, '10th'],
  [25, '25th'],
  [50, '50th'],
  [101, '101st'],
])('fails a queue that gives up after %i crashes', async (limit, ordinal) => {
  const failure = await check([LEASE, LEASE.replace('id', `id and redis.call('HINCRBY', 'tries', id, 1) < ${limit}`)]);
  expect(failure.message).toBe(`\`payment\` did not come back after the ${ordinal} crash.`);
});

test('fails a queue that demotes a job after many crashes', async () => {
  const failure = await check(
    inTake("if id and redis.call('HINCRBY', 'tries', id, 1) > 50 then redis.call('HSET', priorities, id, 100) end"),
  );
  expect(failure.message).toContain('`backup` was taken before `payment`');
});

test('passes a queue that lets only its statistics expire', async () => {
  expect(await check(inAdd("incr('added').expire('added', 3600)"))).toBeUndefined();
});

test('does not require finish() to work before the step that introduces it', async () => {
  expect(await check(inFinish('return'))).toMatchObject({ step: 6 });
});
