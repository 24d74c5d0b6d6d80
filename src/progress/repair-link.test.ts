import { expect, test } from 'vitest';
import { repairLink } from './repair-link.ts';

const FIGURES = ['clock-face', 'clock'];
const LINK = '/a/?clock=3.pop._end#clock';

test.each([
  [`${LINK}).`, LINK],
  [`${LINK}?utm_source=x`, LINK],
  ['/a/?clock%3D3.pop._end%23clock', LINK],
  ['/a/%253Fclock%253D3.pop._end%2523clock', LINK],
  ['/a/?utm_source=x?clock=1.pop#clock', '/a/?utm_source=x&clock=1.pop#clock'],
  ['/playground/%233.GET%2Ba._end', '/playground/#3.GET+a._end'],
  ['/playground/&utm_source=x#1.PING', '/playground/?utm_source=x#1.PING'],
  ['/embed/clock/).', '/embed/clock/'],
  ['/embed/clock/?clock=', '/embed/clock/?clock=3.'],
  ['/a/?clock-f', '/a/?clock-face=3.#clock-face'],
  ['/a/?clock=3.po', '/a/?clock=3.po#clock'],
])('repairs %s to %s in one step', (from, to) => {
  expect(repairLink(from, FIGURES)).toBe(to);
  expect(repairLink(to, FIGURES)).toBe(to);
});

test.each(['/', '/a/#caf%C3%A9', '/a/?ref', '/a/?ref=b%3Fc%3D1%23d', '/a/?clock=1.pop', '/a/?clock=3.pop._end#intro'])(
  'leaves %s alone',
  (link) => {
    expect(repairLink(link, FIGURES)).toBe(link);
  },
);
