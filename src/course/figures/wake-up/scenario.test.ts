import { MAIL } from '#engine/queue/keys.ts';
import { Both } from '#engine/queue/testing/both.ts';
import { Replay } from '#engine/replay/index.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { wakeUp } from './scenario.ts';

const viewAfter = (link) => new Replay(wakeUp, link).view();
const commandsOf = ({ exchanges }) => exchanges.map(({ command: [name, key] }) => `${name} ${key.split(':').at(-1)}`);

test('without the wake-up, audit waits for the end of the sleep and nothing touches the marker', () => {
  const { frame } = viewAfter('1.add');
  expect(frame.sentence).toBe('Nothing woke the worker, so `audit` ran 4 s late.');
  expect(frame.state.claimed.map(({ member }) => member)).toEqual(['audit', 'welcome']);
  expect(commandsOf(frame)).toEqual(['ZADD delayed', 'ZRANGEBYSCORE delayed', 'ZREM delayed']);
});

test('with the wake-up, the marker moves the alarm to audit’s due time', () => {
  const { frame, moments } = viewAfter('1.marker-on.add');
  expect(moments.map(({ state }) => `${state.phase} ${state.alarm}`)).toEqual([
    'added 10',
    'marked 10',
    'woken 6',
    'waiting 6',
  ]);
  expect(frame.state).toMatchObject({ now: 6, claimed: [{ member: 'audit', due: 6 }] });
  expect(frame.keys.sortedSet(MAIL.delayed).map(({ member }) => member)).toEqual(['welcome']);
});

test.each(['1.add.marker-on', '3.add._pause-2.marker-on._end', '3.marker-on.add._pause-1.add._end'])(
  'visibly goes back to the start before it tells the story again, after %s',
  (link) => {
    const { frame, moments } = viewAfter(link);
    expect(moments[0].sentence).toBe('Back to 3 s, with the wake-up on.');
    expect(moments[0].state).toEqual(viewAfter('1.marker-on').frame.state);
    expect(moments[0].keys.sortedSet(MAIL.marker)).toEqual([]);
    expect(frame.state).toEqual(viewAfter('1.marker-on.add').frame.state);
  },
);

let both;
beforeAll(async () => {
  both = await Both.start();
});
afterAll(() => both.stop());

test('writes the same keys as BullMQ on a real server, and takes the same job at the same time', async () => {
  const { frame, moments } = viewAfter('1.marker-on.add');
  await both.reset();
  await both.must('add', 'send', {}, { jobId: 'welcome', delay: 10_000 });
  await both.call('BZPOPMIN', MAIL.marker, '5');
  await both.advance(3000);

  await both.must('add', 'send', {}, { jobId: 'audit', delay: 3000 });
  const { keys } = moments.find(({ state }) => state.phase === 'marked');
  for (const key of [MAIL.delayed, MAIL.marker]) expect(keys.sortedSet(key)).toEqual(await both.scored(key));
  const pop = frame.exchanges.find(({ command }) => command[0] === 'BZPOPMIN');
  expect(pop.reply).toEqual((await both.call(...pop.command)).map(String));

  await both.advance(2999);
  expect((await both.must('moveToActive', 'token')).job).toBeFalsy();
  await both.advance(1);
  expect((await both.must('moveToActive', 'token')).job.id).toBe('audit');
  expect(frame.keys.sortedSet(MAIL.delayed)).toEqual(await both.scored(MAIL.delayed));
});
