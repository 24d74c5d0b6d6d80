/** The browser beside a real redis-server: what a figure shows is what the server does. */
import type { Locator } from '@playwright/test';
import { Queue, Worker } from 'bullmq';
import { loadScripts } from '#engine/queue/scripts.ts';
import { firstValues, watchedKeys } from '#course/figures/script/walkthrough.ts';
import { loadWalkthrough } from '#course/figures/script/walkthroughs/index.ts';
import { runScript, sentBefore } from '#course/figures/script/run-script.ts';
import { flip, option, press } from '#course/figures/testing/contract.ts';
import { keyspace } from '#engine/queue/testing/keyspace.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { membersOf, openFigure, showFigure } from './figures.ts';
import { expect, test } from './fixtures.ts';

const DELAYED = 'emq:mail:delayed';
const PRIORITIZED = 'emq:mail:prioritized';

let real: RealRedis;
test.beforeAll(async () => {
  real = await RealRedis.start();
});
test.beforeEach(async () => {
  await real.call('FLUSHALL');
});
test.afterAll(() => real.stop());

for (const { scoring, key, bound } of [
  { scoring: 'textbook seconds', key: 'delayed_queue', bound: (now: number) => now },
  { scoring: 'EchoMQ scores', key: DELAYED, bound: (now: number) => (now * 1000 + 1) * 0x1000 - 1 },
]) {
  test(
    `clock in ${scoring}: with now at each job’s time, the due set is ZRANGEBYSCORE’s`,
    { tag: '@quick' },
    async ({ page }) => {
      const figure = await openFigure(page, 'clock', '/r4/');
      if (scoring === 'EchoMQ scores') await option(press(scoring))(figure);
      const members = await membersOf(figure, key);
      expect(members.length).toBeGreaterThan(5);
      for (const { member, score } of members) await real.call('ZADD', key, score, member);
      expect(await real.call('ZRANGE', key, '0', '-1')).toEqual(members.map(({ member }) => member));

      for (const { score } of members) {
        const second = scoring === 'EchoMQ scores' ? Math.floor(Number(score) / 0x1000 / 1000) : Number(score);
        await figure.getByRole('slider', { name: /^now/ }).fill(String(second));
        await expect(figure.getByLabel('now, in Unix seconds')).toHaveValue(String(second));
        const due = (await membersOf(figure, key)).filter((member) => member.due).map(({ member }) => member);
        expect(due).toEqual(await real.call('ZRANGEBYSCORE', key, '-inf', String(bound(second))));
        const [head] = (await real.call('ZRANGE', key, '0', '0')) as string[];
        await expect(figure.locator('li[data-head]')).toHaveAttribute('data-member', head);
      }
    },
  );
}

test(
  'counter-toggle: ties run by name without the INCR counter, and by arrival with it',
  { tag: '@quick' },
  async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const figure = await openFigure(page, 'counter-toggle', '/r4-03/fifo-within-a-tier/');
    for (const expected of [
      ['alpha', 'mid', 'zeta'],
      ['zeta', 'alpha', 'mid'],
    ]) {
      const names = async () => (await membersOf(figure, PRIORITIZED)).map(({ member }) => member);
      await expect.poll(names).toEqual(expected);
      for (const { member, score } of await membersOf(figure, PRIORITIZED))
        await real.call('ZADD', PRIORITIZED, score, member);
      expect(await real.call('ZRANGE', PRIORITIZED, '0', '-1')).toEqual(expected);
      await flip('INCR counter')(figure);
    }
  },
);

test(
  'zpopmin-head: popping to empty gives the sequence that a bullmq worker takes, and the counter starts again',
  { tag: '@quick' },
  async ({ page }) => {
    const figure = await openFigure(page, 'zpopmin-head', '/r4-03/zpopmin/');
    const queue = new Queue('mail', real.queueOptions);
    for (const [index, priority] of [2, 1, 3, 1, 0].entries())
      await queue.add('job', {}, { jobId: `job-${index + 1}`, priority });

    const worker = new Worker('mail', null, { ...real.queueOptions, autorun: false });
    const active = async (): Promise<string[]> =>
      (await membersOf(figure, 'emq:mail:active')).map(({ member }) => member);
    for (let pops = 0; pops < 6; pops += 1) {
      await figure.getByRole('button', { name: 'Take next' }).click();
      await worker.getNextJob(`token-${pops}`, { block: false });
      expect(await active()).toEqual(await real.call('LRANGE', 'emq:mail:active', '0', '-1'));
      await expect(figure.getByText(`counter: ${(await real.call('GET', 'emq:mail:pc')) ?? 'deleted'}`)).toBeVisible();
    }
    await figure.getByRole('button', { name: 'Options' }).click();
    await figure.getByRole('button', { name: 'Add a priority 1 job' }).click();
    await queue.add('job', {}, { jobId: 'job-6', priority: 1 });
    const shown = await membersOf(figure, PRIORITIZED);
    expect(shown.flatMap(({ member, score }) => [member, score])).toEqual(
      await real.call('ZRANGE', PRIORITIZED, '0', '-1', 'WITHSCORES'),
    );
    await worker.close();
    await queue.close();
  },
);

test('script: in the middle every key is what the real server has after the same commands', async ({ page }) => {
  const walkthrough = await loadWalkthrough('moveToActive');
  const run = runScript(walkthrough, await loadScripts(...walkthrough.scripts), firstValues(walkthrough));
  const { steps, commands } = run.trace;
  const figure = await openFigure(page, 'script', '/r4-03/zpopmin/');
  for (const part of [1 / 4, 1 / 2, 3 / 4]) {
    const position = Math.floor(part * steps.length);
    await showFigure(page, 'script', `1.to-${position}`);
    await expect(figure).toHaveAttribute('data-step', String(position));
    const sent = commands.slice(0, sentBefore(run, position)).map(({ words }) => words);
    await real.pipeline([['FLUSHALL'], ...run.before, ...sent]);
    const kept = await keyspace((words) => real.pipeline(words));
    const shown = await keysShown(figure);
    for (const key of watchedKeys(walkthrough)) expect(shown[key], key).toEqual(kept[key]?.value);
  }
});

/** What a script figure shows of each key that is there, in the form in which {@link keyspace} reads it. */
async function keysShown(figure: Locator): Promise<Record<string, unknown>> {
  return figure.evaluate((element) => {
    const keys: Record<string, unknown> = {};
    for (const list of element.querySelectorAll<HTMLElement>('ol[data-key]')) {
      const items = [...list.querySelectorAll('li')].map(({ dataset: { member, score } }) =>
        score === undefined ? member : [member, Number(score)],
      );
      const text = list.parentElement?.querySelector('b')?.textContent.slice(' = '.length);
      if (items.length > 0 || text !== undefined) keys[list.dataset.key ?? ''] = text ?? items;
    }
    for (const hash of element.querySelectorAll<HTMLElement>('dl[data-hash]')) {
      const fields = [...hash.querySelectorAll('dt')].map((field) => [
        field.textContent,
        field.nextElementSibling?.textContent,
      ]);
      const { opts, ...plain } = Object.fromEntries(fields);
      keys[hash.dataset.hash ?? ''] = { ...plain, ...(opts && { opts: JSON.parse(opts) }) };
    }
    return keys;
  });
}
