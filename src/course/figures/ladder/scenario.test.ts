import { MAIL } from '#engine/queue/keys.ts';
import { unpackPrioritized } from '#engine/queue/scores.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { ladder } from './scenario.ts';

const frameAfter = (link: string) => new Replay(ladder, link).view().frame;
const order = (link: string): string[] =>
  frameAfter(link)
    .keys.sortedSet(MAIL.prioritized)
    .map(({ member }) => member);

test('pops by priority and then arrival', () => {
  expect(order('')).toEqual(['welcome', 'digest', 'report', 'survey', 'invoice', 'backup']);
  expect(frameAfter('1.pop').sentence).toBe('The worker took `welcome`: priority 1, arrival 2.');
});

test('assigns a new arrival number even if the priority is unchanged', () => {
  expect(order('1.change-welcome-1').slice(0, 2)).toEqual(['digest', 'welcome']);
  const welcome = frameAfter('1.change-welcome-1').keys.sortedSet(MAIL.prioritized)[1];
  expect(unpackPrioritized(welcome!.score)).toEqual({ tier: 1, arrival: 7 });
});

test('refuses a seventh new job and a change to a missing job', () => {
  expect(frameAfter(`1${'.add-1'.repeat(6)}`).keys.sortedSet(MAIL.prioritized).length).toBe(12);
  expect(frameAfter(`1${'.add-1'.repeat(7)}`).sentence).toMatch(/no more jobs/);
  expect(frameAfter('1.change-audit-1').sentence).toBe('`audit` is not in the queue.');
});

test('enqueues more than six jobs, and starts again', () => {
  const link = `1${'.enqueue-1'.repeat(8)}`;
  expect(order(link)).toHaveLength(14);
  expect(order(`${link}.again`)).toEqual(order(''));
});

test('names backup when it opens, and when a new job overtakes it', () => {
  expect(frameAfter('').sentence).toMatch(/^`backup`/);
  expect(frameAfter('1.enqueue-1').sentence).toContain('overtaking `backup` and 3 other jobs');
  expect(frameAfter('1.change-backup-1.enqueue-1').sentence).toContain('overtaking 3 older jobs');
});

test('asks for `backup` to run first, because running next after other jobs does not count', () => {
  const [goal] = ladder.goals;
  const link = '1.change-backup-1.pop.pop';
  expect(order(link)[0]).toBe('backup');
  expect(goal.isReached(frameAfter(link))).toBe(false);
  expect(goal.text).toContain('`backup` run first');
});
