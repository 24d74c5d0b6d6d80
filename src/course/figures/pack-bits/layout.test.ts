import { MAIL, SCORES_PER_TIER } from '#engine/queue/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { arrange, HEIGHT, measurePanel } from './layout.ts';
import { MINE, packBits, SMALL_MULTIPLIER } from './scenario.ts';

function layoutAfter(link: string, multiplier: number, width: number) {
  const { state, keys } = new Replay(packBits, link).view().frame;
  const jobs = multiplier === SMALL_MULTIPLIER ? state.cramped : keys.sortedSet(MAIL.prioritized);
  const panel = measurePanel({ width, height: HEIGHT.wide, isNarrow: width < 520 }, multiplier, state.tier);
  return { panel, columns: arrange(panel, jobs, state.tier) };
}

test.each([
  ['', false],
  ['1.counter-999', false],
  ['1.counter-1000', true],
  ['1.skip', true],
  ['1.tier-1.counter-4294967295', true],
  ['1.tier-3.skip', true],
  ['1.tier-3.counter-999', false],
  ['1.fill', true],
])('after “%s”, the plinths rise in run order, and an overflow is drawn only with 1000: %s', (link, overflows) => {
  for (const width of [280, 717])
    for (const multiplier of [SMALL_MULTIPLIER, SCORES_PER_TIER]) {
      const { columns } = layoutAfter(link, multiplier, width);
      expect(columns).toEqual(columns.toSorted((a, b) => a.x - b.x));
      expect(columns).toEqual(columns.toSorted((a, b) => b.y - a.y));
      const spilling = columns.filter(({ fill }) => fill >= 1).map(({ member }) => member);
      expect(spilling).toEqual(overflows && multiplier === SMALL_MULTIPLIER ? [MINE] : []);
    }
});

test('arrival 1000 reaches the line where priority 3 starts', () => {
  const { panel, columns } = layoutAfter('1.counter-1000', SMALL_MULTIPLIER, 717);
  expect(columns.find(({ member }) => member === MINE)?.y).toBe(panel.floor - panel.line * panel.unit);
});

test.each([
  ['', ['urgent', MINE, 2, 'bulk']],
  ['1.counter-8', ['urgent', 1, MINE, 1, 'bulk']],
  ['1.skip', ['urgent', 2, 'bulk', MINE]],
])('after “%s”, the other jobs are counted where they sort', (link, expected) => {
  const { columns } = layoutAfter(link, SMALL_MULTIPLIER, 280);
  expect(columns.map(({ member, crowd }) => crowd || member)).toEqual(expected);
});
