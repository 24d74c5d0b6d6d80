import { MAIL } from '#engine/queue/keys.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { waitFirst } from './scenario.ts';

const frameAfter = (link: string) => new Replay(waitFirst, link).view().frame;

function after(link: string) {
  const { keys, sentence } = frameAfter(link);
  return { active: keys.list(MAIL.active), pc: keys.string(MAIL.pc), sentence };
}
const pops = (times: number): string => `1${'.pop'.repeat(times)}`;

test('the wait list is served first, then the smallest score; each goes to the left end of active', () => {
  expect(after(pops(1)).active).toEqual(['job-5']);
  expect(after(pops(5)).active).toEqual(['job-3', 'job-1', 'job-4', 'job-2', 'job-5']);
});

test('popping the last job keeps pc; the pop that finds nothing deletes it, and the next add is arrival 1', () => {
  expect(after(pops(5)).pc).toBe('4');
  expect(after(pops(6)).pc).toBeUndefined();
  expect(after(pops(6)).sentence).toBe(
    'The queue is empty, so the script deletes the counter `pc`. Arrival numbers restart at 1.',
  );
  expect(after(pops(7)).sentence).toBe('The queue is empty.');
  expect(after(`${pops(6)}.add-2`).sentence).toBe('`job-6` joins priority 2 with arrival number 1.');
  expect(after(`${pops(5)}.add-2`).sentence).toBe('`job-6` joins priority 2 with arrival number 5.');
});

test('a job added during popping takes its place by tier and arrival', () => {
  expect(after('1.pop.add-1.pop.pop.pop').active.slice(0, 3)).toEqual(['job-6', 'job-4', 'job-2']);
  expect(after('1.pop.add-0.pop').active[0]).toBe('job-6');
});

test('starts again with the original jobs', () => {
  expect(after(`${pops(6)}.again`)).toEqual(after(''));
});

test.each([
  ['1', true],
  [pops(1), true],
  [pops(2), true],
  ['1.add-0.pop.pop.pop', true],
  [pops(3), false],
  [`${pops(5)}.add-0`, false],
  [`${pops(5)}.add-1`, true],
])('the starvation challenge asks for a reset only if obeying it would fail after %s', (link, isPossible) => {
  const [{ isReached, needsReset }] = waitFirst.goals;
  expect(isReached(frameAfter(`${link}.add-0.add-0.add-0.pop.pop.pop`))).toBe(isPossible);
  expect(needsReset(frameAfter(link))).toBe(!isPossible);
});

test.each([
  ['1.pop.add-0.add-0.add-0.pop', false],
  ['1.pop.add-0.add-0.add-0.pop.pop', true],
  ['1.pop.pop.add-0.add-0.pop.pop', true],
  [`${pops(3)}.add-0.add-0.pop.pop.add-1`, false],
  [`${pops(3)}.add-1.add-0.add-0.pop.pop`, true],
  ['1.add-0.pop.pop.again.pop', false],
])('counts only the jobs that left the wait list while priority 1 was waiting, after %s', (link, isReached) => {
  const [goal] = waitFirst.goals;
  expect(goal.text).toBe('Make three jobs run before priority 1.');
  expect(goal.isReached(frameAfter(link))).toBe(isReached);
});
