import { expect, test } from 'vitest';
import { choreograph } from './choreography.ts';
import { measureLine } from './measures.ts';
import { arrange } from './spots.ts';

const BASE = { set: [], capacity: 6, levels: 3 };
const measures = measureLine({ x: 0, y: 0, width: 760, height: 440 }, false, BASE, true);

/** Arranges jobs that are each written as a letter and a priority. */
function line(jobs: string, taken: string[] = [], running?: string) {
  const set = jobs.split(' ').map(([member, priority]) => ({ member, priority: Number(priority), score: 0 }));
  return arrange({ ...BASE, set, taken }, measures, running).spots;
}
const movesOf = (before, after, movers?) =>
  Object.fromEntries(choreograph(before, after, measures, movers).map(({ spot, move }) => [spot.member, move]));
const leaders = (moves) => Object.keys(moves).filter((member) => moves[member].route);

test('the line closes up only after the head has set off', () => {
  const moves = movesOf(line('a1 b2'), line('b2', ['a'], 'a'));
  expect(leaders(moves)).toEqual(['a']);
  expect(moves.b.delay).toBeGreaterThan(0);
});

test('a new job passes over the jobs behind it, which make room immediately', () => {
  const after = line('a1 n1 b2 c3');
  const { n, b } = movesOf(line('a1 b2 c3'), after);
  expect(b.delay).toBeUndefined();
  expect(b.ms).toBeLessThan(n.ms / 2);
  const overhead = n.route(n.from, after[1]).filter(({ x }) => x > after[2].x - measures.slot / 2);
  expect(Math.max(...overhead.map(({ y }) => y))).toBeLessThan(after[3].y - measures.jobHeight);
});

test('the job that changed its rank is the one that hops, even when two neighbours swap', () => {
  expect(leaders(movesOf(line('a1 b2 c3'), line('c1 a1 b2')))).toEqual(['c']);
  for (const mover of ['a', 'b']) expect(leaders(movesOf(line('a1 b1'), line('b1 a1'), [mover]))).toEqual([mover]);
});

test('when several jobs change places, only those that get ahead hop', () => {
  expect(leaders(movesOf(line('a1 b1 c1 d1'), line('c1 d1 b1 a1')))).toEqual(['c', 'd', 'b']);
});

test('undoing an add sends the job back the way it came', () => {
  const undone = choreograph(line('a1 n1 b2'), line('a1 b2'), measures).find(({ spot }) => spot.member === 'n');
  expect(undone.isLeaving).toBe(true);
  expect(undone.spot.x).toBeGreaterThan(760);
});

test('cuts to the result when many jobs change at once', () => {
  const moves = movesOf(line('d3', ['a', 'b', 'c']), line('a1 b1 c2 d3'));
  expect(Object.values(moves).map(({ isCut }) => isCut)).toEqual([true, true, true, true]);
});
