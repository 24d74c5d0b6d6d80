import { expect, test } from 'vitest';
import { checkQueue } from './queue/check-queue.ts';
import { suggestCommand } from './suggest-command.ts';

test.each([
  ['redis.zrangeByScore', 'zrangebyscore'],
  ['redis.ZADD', 'zadd'],
  ['redis.zrange_by_score', 'zrangebyscore'],
  ['redis.zrangbyscore', 'zrangebyscore'],
  ['client.zpopmni', 'zpopmin'],
  ['redis.multi(...).hset(...).zad', 'zadd'],
  ['redis.definecommand', 'defineCommand'],
  ['store.zAdd', 'zadd'],
  ['redis.schedule', undefined],
  ['ids.pop', undefined],
  ['queue.get', undefined],
])('for %s, suggests %s', (call, meant) => {
  expect(suggestCommand(`TypeError: ${call} is not a function`, '')).toBe(meant && `Did you mean \`${meant}\`?`);
});

test.each([
  ['a method', 'const [id] = await redis.zrangeByScore("key", 0, 1);', 'zrangebyscore'],
  ['a transaction', 'await redis.multi().zAdd("key", 1, "a").exec();', 'zadd'],
  ['a timer', 'await new Promise(() => setTimeout(() => redis.zRem("key", "a")));', 'zrem'],
  ['call()', 'await redis.call("zpopmn", "key");', 'ZPOPMIN'],
  ['a script', `await redis.eval("redis.call('GET', 'a') redis.call('ZPOPMN', 'b')", 0);`, 'ZPOPMIN'],
])('a check suggests the command that was misspelt in %s', async (_, body, meant) => {
  const source = `export async function add(redis) { ${body} }\nexport async function take() {}`;
  const { failure } = await checkQueue({ file: { name: 'queue.js', source }, lastStep: 1 });
  expect(failure?.explanation).toContain(`Did you mean \`${meant}\`?`);
});
