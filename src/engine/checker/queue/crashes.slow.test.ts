import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileBefore } from '#practice/build/steps/index.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { checkQueue } from './check-queue.ts';

const fixture = (name) => readFileSync(new URL(`fixtures/${name}.js`, import.meta.url), 'utf8');
const check = (source) => checkQueue({ file: { name: 'queue.js', source }, lastStep: 6 });
const FINISH = 'export async function finish(redis, id) {';
const withFinish = (source, body) => `${source.split(FINISH)[0]}${FINISH} ${body} }`;

const OURS = fileBefore(7).source;
const RELEASE = "await redis.zrem('active', id);";
const FORGET = "await redis.hdel('priorities', id);";
const PROMOTE = "redis.call('ZADD', ready, priority * 2^32 + redis.call('INCR', arrivals), id)";
const withDefaultPriority = (priority) => patch(OURS, ['priorities, id))', `priorities, id)) or ${priority}`]);

test('leases made of plain commands pass part 1 and fail part 2', async () => {
  const source = patch(
    fileBefore(6).source,
    ['function promote(redis)', 'function promote(redis, key)'],
    ["zrangebyscore('delayed'", 'zrangebyscore(key'],
    ["zrem('delayed'", 'zrem(key'],
    ['await promote(redis);', "await promote(redis, 'active'); await promote(redis, 'delayed');"],
    ['return id ??', "if (id) await redis.zadd('active', Date.now() + 30_000, id); return id ??"],
  );
  const { checks } = await check(withFinish(source, FORGET + RELEASE));
  expect(checks.at(-1)).toMatchObject({ part: 2, passed: false });
});

test('a finish() that leaves half a job fails part 3, on the line before the crash', async () => {
  const source = fixture('two-command-finish');
  const { checks, failure } = await check(source);
  expect(checks.at(-1)).toMatchObject({ part: 3, passed: false });
  expect(failure.explanation).toContain(
    'crashed inside `finish()`, after `HDEL prio payment`, and left `payment` in `leases`.',
  );
  expect(source.split('\n')[failure.mark.line - 1]).toContain('hdel');
});

test.each([
  ['removes the lease first', OURS, RELEASE + FORGET],
  ['uses a pipeline in a safe order', OURS, "await redis.pipeline().zrem('active', id).hdel('priorities', id).exec();"],
  ['leaves a lease that take() discards', patch(OURS, [PROMOTE, `if priority then ${PROMOTE} end`]), FORGET + RELEASE],
  [
    'leaves a tombstone, for which take() returns null once',
    patch(OURS, ['  if id then', "  if id and redis.call('SREM', 'done', id) == 1 then return nil end if id then"]),
    `await redis.sadd('done', id); ${RELEASE} ${FORGET} await redis.srem('done', id);`,
  ],
  [
    'holds a lock that expires',
    OURS,
    `while (!(await redis.set('lock', 1, 'PX', 30_000, 'NX'))) await new Promise((wake) => setTimeout(wake, 100));
    ${RELEASE} ${FORGET} await redis.del('lock');`,
  ],
])('a finish() of several commands passes if it %s', async (_, source, body) => {
  const { stepsPassed, failure } = await check(withFinish(source, body));
  expect(stepsPassed, failure?.message).toBe(6);
});

test.each([
  [
    'makes the job more urgent',
    withDefaultPriority(1),
    FORGET + RELEASE,
    /`payment` was taken before `alert`.*inside `finish/,
  ],
  [
    'makes the job less urgent',
    withDefaultPriority(100),
    FORGET + RELEASE,
    /`backup` was taken before `payment`.*inside `finish/,
  ],
  [
    'leaves a job that can never be finished',
    fixture('independent/6-packed-members-and-redis-time'),
    "const member = await redis.hget('members', id); if (await redis.hdel('members', id)) await redis.zrem('jobs', member);",
    /came back although it was finished.*inside `finish/,
  ],
  [
    'deletes the priority of a job that is being added',
    OURS,
    `${RELEASE} if (!(await redis.exists('active', 'ready', 'delayed'))) await redis.del('priorities');`,
    /`payment` was added during/,
  ],
  [
    'deletes the lease that another worker has just taken',
    OURS,
    `if ((await redis.zcard('active')) === 1) await redis.del('active'); else ${RELEASE}`,
    /`payment` was due, but|taken before `payment`/,
  ],
])('an interrupted finish() fails if it %s', async (_, source, body, message) => {
  const { failure } = await check(withFinish(source, body));
  expect(`${failure?.message} ${failure?.explanation}`).toMatch(message);
});
