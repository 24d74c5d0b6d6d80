import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { clock } from './scenario.ts';
import { listSleeps } from './sleeps.ts';

function sleepsAfter(link: string) {
  const { state } = new Replay(clock, link).view().frame;
  return listSleeps(state, state.now, state.due > 0).map(({ label, tone }) => `${label.join(' ')} (${tone})`);
}

test.each([
  ['opens three minutes into a sleep', '', ['asleep 180 s (lost)']],
  ['shows the ideal sleep after a claim', '1.claim', ['slept 180 s (lost)', 'ideal sleep 45 s (due)']],
  [
    'ends every later sleep of Play on a due time',
    '1.play',
    ['slept 180 s (lost)', 'slept 45 s (due)', 'slept 150 s (due)', 'slept 90 s (due)'],
  ],
  ['lengthens the sleep as the clock is dragged', '1.drag-1706648700', ['asleep 285 s (lost)']],
  [
    'forgets the sleeps that the clock is dragged back over',
    '1.drag-1706648450.claim.drag-1706648430',
    ['asleep 15 s (muted)'],
  ],
  ['shows no sleep before the worker’s first check', '1.drag-1706648400', []],
  ['does not call a crash a sleep', '1.worker-crashed.play.claim', ['down 585 s (lost)']],
])('%s', (_, link, expected) => expect(sleepsAfter(link)).toEqual(expected));

test('a second sleep of three minutes makes digest and report as late as welcome was', () => {
  const link = '1.claim.now-1706648775.claim';
  expect(sleepsAfter(link).slice(0, 2)).toEqual(['slept 180 s (lost)', 'slept 180 s (lost)']);
  expect(new Replay(clock, link).view().frame.state.lateness).toEqual([135_000, 135_000, 45_000, 135_000]);
});
