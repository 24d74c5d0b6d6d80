import { MAIL } from '#engine/queue/keys.ts';
import { backoffDelay } from '#engine/queue/backoff.ts';
import { Replay } from '#engine/replay/index.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Both } from '#engine/queue/testing/both.ts';
import { ATTEMPTS, attemptTimes, BACKOFFS, NAMES, UNLUCKY } from './attempts.ts';
import { OTHERS, retryLadder } from './scenario.ts';

const START = 1_706_648_400_000;
const frameAfter = (link: string) => new Replay(retryLadder, link).view().frame;
const picture = (link: string) => {
  const { keys } = frameAfter(link);
  return {
    wait: keys.list(MAIL.wait),
    prioritized: keys.sortedSet(MAIL.prioritized),
    active: keys.list(MAIL.active),
    delayed: keys.sortedSet(MAIL.delayed),
    failed: keys.sortedSet(MAIL.failed),
    pc: keys.string(MAIL.pc),
  };
};

test('an immediate retry skips the delayed set and gets a new arrival number', () => {
  const { prioritized, delayed } = picture('1.fail');
  expect(prioritized.at(-1)).toEqual({ member: UNLUCKY, score: 2 ** 32 + 4 });
  expect(delayed).toEqual([]);
  const sent = frameAfter('1.fail').exchanges.flatMap(({ command }) => command);
  expect(sent).not.toContain(MAIL.delayed);
});

test('a delayed retry gets its arrival number on promotion', () => {
  expect(picture('1.backoff-exponential.fail')).toMatchObject({
    delayed: [{ member: UNLUCKY, score: (START + 1000) * 4096 }],
    pc: '3',
  });
  expect(picture('1.backoff-exponential.fail.pass')).toMatchObject({ delayed: [], pc: '4' });
});

test('the last failure is scored in plain milliseconds', () => {
  const life = '1.backoff-exponential.fail.pass.take.take.take.fail.pass.take.fail';
  expect(picture(life)).toMatchObject({ delayed: [], failed: [{ member: UNLUCKY, score: START + 3000 }] });
  expect(frameAfter(`${life}.fail`).sentence).toBe('`invoice` is not active, so it cannot fail.');
});

test.each([
  ['none', 100, MAIL.failed, 0],
  ['fixed', 1000, MAIL.completed, 1000],
  ['fixed', 2500, MAIL.failed, 2000],
  ['exponential', 2500, MAIL.completed, 3000],
  ['exponential', 3100, MAIL.failed, 3000],
] as const)('backoff %s in a %i ms outage ends in %s at %i ms', (name, outage, key, end) => {
  expect(frameAfter(`1.backoff-${name}.outage-${outage}`).keys.sortedSet(key)).toEqual([
    { member: UNLUCKY, score: START + end },
  ]);
  expect(attemptTimes(name, outage).at(-1)).toBe(end);
});

test('plays each attempt at its time, and sends the email only at the end', () => {
  const { moments, frame } = new Replay(retryLadder, '1.race').view();
  expect(moments.map(({ time, state: { made } }) => [time, ...NAMES.map((name) => made?.[name])])).toEqual([
    [0, 1, 1, 1],
    [0, 2, 1, 1],
    [0, 3, 1, 1],
    [1000, 3, 2, 2],
    [2000, 3, 3, 2],
    [2500, 3, 3, 2],
  ]);
  const lastKeys = [...moments, frame].map(
    ({ exchanges }) => exchanges.findLast(({ command }) => command[0] === 'ZADD')!.command[1],
  );
  expect(lastKeys.slice(2)).toEqual([
    MAIL.failed,
    'emq:fixed:delayed',
    'emq:fixed:failed',
    'emq:fixed:failed',
    'emq:exponential:completed',
  ]);
});

let both: Both;
beforeAll(async () => {
  both = await Both.start();
});
afterAll(() => both.stop());

async function realPicture(): Promise<unknown> {
  const pc = await both.call('GET', MAIL.pc);
  return {
    wait: await both.call('LRANGE', MAIL.wait, '0', '-1'),
    prioritized: await both.scored(MAIL.prioritized),
    active: await both.call('LRANGE', MAIL.active, '0', '-1'),
    delayed: await both.scored(MAIL.delayed),
    failed: await both.scored(MAIL.failed),
    pc: pc === null ? undefined : String(pc),
  };
}

test.each(NAMES.flatMap((name) => [0, 1, 3].map((tier) => ({ name, tier }))))(
  'backoff $name, priority $tier: matches BullMQ',
  async ({ name, tier }) => {
    const backoff = BACKOFFS[name];
    let link = `1.backoff-${name}.tier-${tier}`;
    const take = async (): Promise<void> => {
      await both.must('moveToActive', 'token');
      link += '.take';
    };
    await both.reset();
    for (const jobId of [UNLUCKY, ...OTHERS]) {
      await both.must('add', 'send', {}, { jobId, priority: tier, attempts: ATTEMPTS, ...(backoff && { backoff }) });
    }
    await both.must('moveToActive', 'token');
    for (let attempt = 1; attempt <= ATTEMPTS; attempt += 1) {
      await both.must('fail', UNLUCKY, 'token', { message: 'bounced' });
      link += '.fail';
      expect(picture(link)).toEqual(await realPicture());
      if (attempt === ATTEMPTS) break;
      if (backoff) {
        await both.advance(backoffDelay(backoff, attempt, { random: () => 0 }));
        link += '.pass';
      }
      while (!picture(link).active.includes(UNLUCKY)) {
        await take();
        expect(picture(link)).toEqual(await realPicture());
      }
    }
    await take();
    expect(picture(link)).toEqual(await realPicture());
  },
);
