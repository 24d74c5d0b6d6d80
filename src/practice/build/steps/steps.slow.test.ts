import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkQueue } from '#engine/checker/queue/check-queue.ts';
import { STEP_NAMES } from '#engine/checker/queue/steps.ts';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import { CORE_PATH } from '#site/routes.ts';
import { COUNTERPARTS } from '../ending/counterparts.ts';
import { crashes } from './crashes/index.ts';
import { fileBefore, STEPS } from './index.ts';

test('lists the steps in the order in which they are checked', () => {
  expect(STEPS.map(({ name }) => name)).toEqual(STEP_NAMES);
});

test.each([0, ...STEPS.map((_, index) => index + 1)])('our code after step %i passes that many steps', async (step) => {
  const { stepsPassed } = await checkQueue({ file: fileBefore(step + 1), lastStep: STEPS.length });
  expect(stepsPassed).toBe(step);
});

test.each(STEPS)('$name links to a lesson that comes before it on the core path', (step) => {
  const urls = CORE_PATH.map(({ url }) => url);
  expect(urls.slice(0, urls.indexOf(`/build/#step-${STEPS.indexOf(step) + 1}`))).toContain(
    (step.coreLesson ?? step.lesson).url,
  );
});

test.each(STEPS.flatMap(({ lesson, coreLesson }) => (coreLesson ? [lesson, coreLesson] : [lesson])))(
  'the link to $url gives its title',
  (lesson) => {
    const file = [`content${lesson.url}index.mdx`, `content${lesson.url.slice(0, -1)}.mdx`].find((path) =>
      existsSync(path),
    );
    const mdx = readFileSync(file, 'utf8');
    expect(mdx).toContain(`title: ${lesson.title}\n`);
  },
);

test('the Lua example does what its text says', async () => {
  const { code } = crashes.sections[1].blocks.find((block) => block.code);
  const { printed } = await runSource(`import Redis from 'ioredis';
    const redis = new Redis();
    await redis.zadd('a', 1, 'x', 2, 'y', Date.now() + 9000, 'z');
    ${code}
    console.log(first, ...(await redis.zrange('b', 0, -1)), await redis.eval(MOVE, 2, 'a', 'b', Date.now()));
    process.exit();`);
  expect(printed).toEqual(['x x y null']);
});

test('the ending names scripts that BullMQ has', () => {
  const missing = COUNTERPARTS.flatMap(({ scripts }) => scripts).filter(
    (name) => !existsSync(`node_modules/bullmq/dist/esm/commands/${name}.lua`),
  );
  expect(missing).toEqual([]);
});
