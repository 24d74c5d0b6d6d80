import { expect, test } from 'vitest';
import { Replay } from '#engine/replay/index.ts';
import { layOut, ORDERS } from './layout.ts';
import { keyOf, twoReadings } from './scenario.ts';

test.each(['delayed', 'prioritized'] as const)('draws the %s set from left to right in its own order', (reading) => {
  const { keys } = new Replay(twoReadings, `1.reading-${reading}`).view().frame;
  expect(ORDERS[reading].map(({ id }) => id)).toEqual(keys.sortedSet(keyOf(reading)).map(({ member }) => member));
  for (const width of [280, 372, 717]) {
    const { placeOf } = layOut({ width, height: 424, isNarrow: width < 520 }, 'few');
    const across = ORDERS[reading].map((job) => placeOf(job, reading).x);
    expect(across).toEqual(across.toSorted((a, b) => a - b));
  }
});
