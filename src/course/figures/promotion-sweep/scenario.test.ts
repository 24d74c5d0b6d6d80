import { MAIL } from '#engine/queue/keys.ts';
import { SCORES_PER_MS } from '#engine/queue/scores.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { NOW, boundScore, promotionSweep } from './scenario.ts';

const after = (link: string) => new Replay(promotionSweep, link).view().frame;
const delayed = (link: string): string[] =>
  after(link)
    .keys.sortedSet(MAIL.delayed)
    .map(({ member }) => member);

test('moves up to LIMIT jobs to the wait list, earliest first', () => {
  const { keys, exchanges, sentence } = after('1.sweep');
  expect(keys.list(MAIL.wait)).toEqual(['bill', 'report', 'mail']);
  expect(exchanges.map(({ command }) => command[0])).toEqual(['ZRANGEBYSCORE', 'ZREM', 'LPUSH', 'LPUSH', 'LPUSH']);
  expect(exchanges[1]?.reply).toBe(3);
  expect(sentence).toBe('Sweep 1 moved 3 jobs and left 3 due jobs behind. Other clients go next.');
});

test('includes every slot of the current millisecond and none of the next', () => {
  expect(boundScore('last', NOW)).toBe((NOW + 1) * 0x1000 - 1);
  const scores = new Map(
    after('')
      .keys.sortedSet(MAIL.delayed)
      .map(({ member, score }) => [member, score]),
  );
  expect(scores.get('refund')).toBe(NOW * SCORES_PER_MS + 2);
  expect(delayed('1.sweep.sweep')).toEqual(['audit']);
  expect(after('1.sweep.sweep.sweep').sentence).toBe('Sweep 3 found nothing to move.');
});

test('a bound of now × 4096 misses every slot after the first', () => {
  expect(boundScore('first', NOW)).toBe(NOW * 0x1000);
  expect(after('1.bound-first').state.missed).toEqual(['survey', 'refund']);
  expect(delayed('1.bound-first.limit-1000.sweep')).toEqual(['survey', 'refund', 'audit']);
  expect(after('1.bound-first.limit-1000.sweep.sweep').sentence).toBe(
    'Sweep 2 found nothing, because its bound misses 2 due jobs.',
  );
});

test('a backlog of 2500 with LIMIT 1000 drains over three sweeps', () => {
  const left = [1, 2, 3].map((sweeps) => delayed(`1.backlog-many${'.sweep'.repeat(sweeps)}`).length);
  expect(left).toEqual([1500, 500, 0]);
});

test('changing the limit moves nothing', () => {
  expect(after('1.limit-5').state.batch).toEqual(['mail', 'report', 'bill', 'digest', 'survey']);
  expect(delayed('1.limit-5')).toEqual(delayed(''));
});

test('follows the clock, and picks up missed jobs a millisecond later', () => {
  expect(after(`1.now-${NOW - 3}.limit-7`).state.batch).toEqual(['mail', 'report', 'bill']);
  expect(after(`1.bound-first.limit-7.now-${NOW + 1}`).state.batch).toHaveLength(7);
  expect(after(`1.now-${NOW - 3}.sweep.sweep`).sentence).toBe('Sweep 2 found nothing to move.');
});

test('records the running total after each sweep', () => {
  expect(after('1.sweep.limit-2.sweep.sweep').state.sweptTotals).toEqual([3, 5, 6]);
});

test('mid-sweep, each job is delayed, held by the script or waiting', () => {
  const counts = new Replay(promotionSweep, '1.sweep')
    .view()
    .moments.map(({ keys, state }) => [
      keys.sortedSet(MAIL.delayed).length,
      state.held?.length,
      keys.list(MAIL.wait).length,
    ]);
  expect(counts).toEqual([
    [7, 0, 0],
    [4, 3, 0],
    [4, 2, 1],
    [4, 1, 2],
  ]);
});

test.each([
  ['bound-first.sweep.sweep', false],
  ['bound-first.sweep.sweep.sweep', true],
  ['bound-first.limit-7.sweep', false],
  ['bound-first.limit-7.sweep.sweep', true],
  ['limit-4.sweep.bound-first', false],
  ['limit-4.sweep.bound-first.sweep', true],
  ['sweep.sweep.bound-first.sweep', false],
])('ticks “sweep until no job moves” only on an empty sweep that misses a job: %s', (actions, isReached) => {
  const goal = promotionSweep.goals.find(({ name }) => name === 'missed');
  const frame = after(`1.${actions}`);
  expect(goal.isReached(frame)).toBe(isReached);
  expect(frame.sentence.includes('found nothing, because')).toBe(isReached);
});
