import { MAIL, SCORES_PER_TIER } from '#engine/queue/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { arrange, HEIGHT, measurePanel } from './layout.ts';
import { MINE, packBits, SMALL_MULTIPLIER } from './scenario.ts';

function columnsAfter(link: string, multiplier: number, width: number) {
  const { state, keys } = new Replay(packBits, link).view().frame;
  const jobs = multiplier === SMALL_MULTIPLIER ? state.cramped : keys.sortedSet(MAIL.prioritized);
  const panel = measurePanel({ width, height: HEIGHT.wide, isNarrow: width < 520 }, multiplier);
  const order = jobs.map(({ member }) => member);
  return arrange(panel, jobs, order, state.tier);
}

test.each([
  ['', false],
  ['1.counter-999', false],
  ['1.skip', true],
  ['1.tier-1.counter-4294967295', true],
  ['1.tier-3.skip', true],
  ['1.tier-3.counter-999', false],
  ['1.fill', true],
])('after “%s”, the plinths rise in run order, and an overflow is drawn only with 1000: %s', (link, overflows) => {
  for (const width of [280, 717])
    for (const multiplier of [SMALL_MULTIPLIER, SCORES_PER_TIER]) {
      const columns = columnsAfter(link, multiplier, width);
      expect(columns).toEqual(columns.toSorted((a, b) => a.x - b.x));
      expect(columns).toEqual(columns.toSorted((a, b) => b.y - a.y));
      const spilling = columns.filter(({ fill, room }) => fill > room).map(({ member }) => member);
      expect(spilling).toEqual(overflows && multiplier === SMALL_MULTIPLIER ? [MINE] : []);
    }
});
