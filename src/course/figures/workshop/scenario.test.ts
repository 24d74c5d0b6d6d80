import { MAIL } from '#engine/queue/keys.ts';
import { CronExpressionParser } from 'cron-parser';
import { Replay } from '#engine/replay/index.ts';
import { SHELL_LINES } from '#engine/replay/testing/shell-lines.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { goals } from './contract.ts';
import { mondayAfter } from './digest.ts';
import { dueLabel, START } from './queue.ts';
import { workshop } from './scenario.ts';
import { startingState } from './solutions.ts';

const after = (link: string) => new Replay(workshop, link).view().frame;

const scores = (link: string, key: string): unknown =>
  Object.fromEntries(
    after(link)
      .keys.sortedSet(key)
      .map(({ member, score }) => [member, score]),
  );

test('finds the same next Monday as cron-parser', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 2 ** 42 }), fc.nat(23), (now, hour) => {
      const cron = CronExpressionParser.parse(`0 ${hour} * * 1`, { currentDate: new Date(now), tz: 'UTC' });
      expect(mondayAfter(now, hour)).toBe(cron.next().getTime());
    }),
  );
});

test('produces the same scores as a real queue', () => {
  expect(scores(goals['password']!, MAIL.prioritized)).toMatchObject({
    'news-ann': 42949672961,
    'reset-bob': 4294967300,
  });
  expect(scores(goals['deploy']!, MAIL.repeat)).toEqual({ digest: 1796630400000 });
});

const isReached = (name: string, link: string): boolean =>
  workshop.goals!.find((goal) => goal.name === name)!.isReached(after(link));

test('does not mistake a duplicate add for a second server', () => {
  expect(isReached('digest', '1.add-remind_2dann-day-0.add-remind_2dann-day-0.boot-monday9')).toBe(false);
  expect(isReached('digest', '1.boot-monday9.boot-monday9')).toBe(true);
});

const typed = (...lines) =>
  lines.map((line) => `.command-${line.replaceAll(/[^a-z\d]/gi, (c) => `_${c.charCodeAt(0).toString(16)}`)}`).join('');
const needsReset = (name, link) => workshop.goals.find((goal) => goal.name === name).needsReset(after(link));

test('accepts a typed upsert, but only the second time', () => {
  const job = 'repeat:digest:1796029200000';
  const upsert = typed('ZADD emq:mail:repeat 1796029200000 digest', `ZADD emq:mail:delayed 7356535603200000 ${job}`);
  expect(isReached('digest', `1${upsert}`)).toBe(false);
  expect(isReached('digest', `1${upsert}${typed(`ZREM emq:mail:delayed ${job}`)}${upsert}`)).toBe(true);
});

test('does not count deleted email as sent', () => {
  const link = `${startingState('closed')}.promote-0.retire.finish.take.finish${typed('DEL emq:mail:prioritized')}`;
  expect([isReached('closed', link), needsReset('closed', link)]).toEqual([false, true]);
});

test.each([
  ['in-time', 'take.finish'],
  ['in-time', 'pass-second.take.fail.promote-0.take.fail'],
  ['board', 'open-bob.open-bob'],
])('flags the dead end in %s after %s', (name, steps) => {
  expect(needsReset(name, startingState(name))).toBe(false);
  expect(needsReset(name, `${startingState(name)}.${steps}`)).toBe(true);
});

test('does not count a digest as lost if its replacement runs immediately', () => {
  expect(isReached('lost-run', '1.boot-every90.pass-quarter.boot-every60')).toBe(false);
});

test('increments an infinite leaderboard score', () => {
  expect(after('1.command-ZADD_20board_3aopened_20inf_20ann.open-ann').sentence).toBe(
    '`ann` has opened infinitely many emails.',
  );
});

test('stops a script at a key of the wrong type and keeps earlier writes', () => {
  const broken = after('1.command-SET_20emq_3amail_3await_20x.add-news_2dann-none-0');
  expect(broken.sentence).toBe('The script stopped with an error. Its earlier writes are not rolled back.');
  expect(broken.keys.string(MAIL.id)).toBe('1');
});

test.each(Object.entries(goals))('restarts %s unsolved and on the way to its solution', (name, solution) => {
  expect(isReached(name, startingState(name))).toBe(false);
  expect(solution.startsWith(startingState(name))).toBe(true);
});

test.each([
  [-Infinity, 'due'],
  [0, 'due'],
  [0.5, 'in 1 ms'],
  [750, 'in 750 ms'],
  [86_400_000, 'Tue 08:00'],
  [604_800_000, '7 Dec 08:00'],
  [Infinity, 'never'],
])('labels a job due in %d ms as "%s"', (delay, label) => {
  expect(dueLabel(START + delay, START)).toBe(label);
});

test('rejects a newsletter that no priority can overtake', () => {
  expect(isReached('newsletter', goals['newsletter']!.replaceAll('none-10', 'none-1'))).toBe(false);
});

test('the first task is flagged once the reminder can go out early', () => {
  const links = ['', '1.add-remind_2dann-day-0', '1.add-remind_2dann-none-0', '1.add-remind_2dann-none-0.take'];
  expect(links.map((link) => needsReset('reminder', link))).toEqual([false, false, true, true]);
});

test.each(['finish', 'fail'])('shows the empty active list when there is no job to %s', (action) => {
  const { sentence, exchanges } = after(`1.${action}`);
  expect(sentence).toBe('No job is active.');
  expect(exchanges).toMatchObject([{ command: ['LLEN', MAIL.active], reply: 0 }]);
});

test.each(['AUTH hunter2', 'hunter2', 'set PASSWORD=hunter2', 'AUTH "hunter2'])('shares nothing of %s', (line) => {
  const replay = new Replay(workshop);
  for (const command of ['LPUSH emq:mail:wait a', line, 'ZADD mistake']) replay.act('command', command);
  const shared = [replay.link(), replay.linkWithOpening(), replay.session(), JSON.stringify(replay.transcript())];
  expect(shared.join()).not.toContain('hunter2');
  expect(replay.transcript()[2]!.sentence).toContain('left out');
  expect(replay.link()).toContain('ZADD_20mistake');
  expect(after(replay.link()).keys.list(MAIL.wait)).toEqual(['a']);
  expect(replay.privateLink()).toContain('hunter2');
});

test.each(SHELL_LINES)('shares nothing of the shell command %s, and gives the same keys', async (line) => {
  const [sender, recipient] = [new Replay(workshop), new Replay(workshop)];
  for (const command of ['RPUSH a 1', line]) sender.act('command', command);
  expect([sender.link(), sender.session(), JSON.stringify(sender.transcript())].join()).not.toContain('hunter2');
  await recipient.open(sender.link());
  expect(recipient.session()).toBe(sender.session());
});

test('runs a quoted operator as data, and an unquoted one if an earlier link holds it', () => {
  const replay = new Replay(workshop);
  replay.act('command', `RPUSH ${MAIL.wait} a "|" b`);
  for (const link of [replay.link(), replay.link().replaceAll('_22', '')])
    expect(after(link).keys.list(MAIL.wait)).toEqual(['a', '|', 'b']);
});
