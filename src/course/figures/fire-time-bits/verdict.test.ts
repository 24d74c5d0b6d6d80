import { MAIL } from '#engine/queue/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { fireTimeBits } from './scenario.ts';
import { judge } from './verdict.ts';

test.each([
  ['1', 'invoice is first: same time, but 2 < 3'],
  ['1.postpone', 'invoice runs first because it is due earlier'],
  ['1.hasten', 'report runs first because it is due earlier'],
  ['1.overflow', 'Redis sorts the jobs by name'],
  ['1.before-0', undefined],
])('explains the order after %s', (link, caption) => {
  const { state, keys } = new Replay(fireTimeBits, link).view().frame;
  expect(judge(state.score, keys.sortedSet(MAIL.delayed))?.caption).toBe(caption);
});
