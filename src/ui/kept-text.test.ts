import { expect, test, vi } from 'vitest';
import { keptText } from './kept-text.ts';

test.each([
  ['/page/', '/page/#a-heading', '777'],
  ['/page/#a-heading', '/page/', '777'],
  ['/page/', '/page/#3.PING._end', undefined],
  ['/page/', '/page/?figure=3._end', undefined],
])('reads what was kept at %s, after Back to %s, as %s', (keptAt, href, text) => {
  vi.stubGlobal('performance', { getEntriesByType: () => [{ type: 'back_forward' }] });
  vi.stubGlobal('sessionStorage', { getItem: () => `${keptAt}\n777` });
  vi.stubGlobal('window', { location: { href } });
  const kept = keptText('name');
  vi.unstubAllGlobals();
  expect(kept).toBe(text);
});
