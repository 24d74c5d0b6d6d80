import { afterEach, beforeEach, expect, test, vi } from 'vitest';

let stored: Map<string, string>;

beforeEach(() => {
  vi.useFakeTimers();
  stored = new Map();
  vi.stubGlobal('sessionStorage', {
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, value) => stored.set(key, value),
    removeItem: (key) => stored.delete(key),
  });
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** Loads the page in a history entry, and returns what it restored. Set `text` to type something. */
async function load(type, entry = { state: null }, href = '/page/', timeOrigin = Date.now()) {
  vi.resetModules();
  const { keepOnLeave, keptText } = await import('./kept-text.ts');
  vi.stubGlobal('performance', { now: Date.now, timeOrigin, getEntriesByType: () => [{ type }] });
  vi.stubGlobal('history', Object.assign(entry, { replaceState: (state) => (entry.state = state) }));
  vi.stubGlobal('location', { href });
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('document', new EventTarget());
  const page = { entry, text: keptText('name') };
  keepOnLeave('name', () => page.text);
  return page;
}

function leave(page, text = page.text) {
  page.text = text;
  window.dispatchEvent(new Event('pagehide'));
  vi.advanceTimersByTime(1);
  return page.entry;
}

test.each([
  ['/page/', '/page/#a-heading', '777'],
  ['/page/#a-heading', '/page/', '777'],
  ['/page/', '/page/#3.PING._end', undefined],
  ['/page/', '/page/?figure=3._end', undefined],
])('reads what was kept at %s, after Back to %s, as %s', async (keptAt, href, text) => {
  const entry = leave(await load('navigate', undefined, keptAt), '777');
  expect((await load('back_forward', entry, href)).text).toBe(text);
});

test('keeps the text of a tab that is hidden and then discarded', async () => {
  const page = await load('navigate');
  page.text = '777';
  document.dispatchEvent(new Event('visibilitychange'));
  expect((await load('reload', page.entry)).text).toBe('777');
});

test.each(['reload', 'back_forward'])('a later visit does not get an earlier visit’s text on %s', async (type) => {
  const first = leave(await load('navigate'), '777');
  const second = await load('navigate');
  expect(second.text).toBeUndefined();
  const again = await load(type, leave(second));
  expect(again.text).toBeUndefined();
  leave(again);
  expect((await load('back_forward', first)).text).toBe('777');
});

test('restores a text after a reload that dropped the history entry’s state', async () => {
  const page = await load('navigate');
  const reloadedAt = Date.now();
  leave(page, '777');
  const reloaded = await load('reload', { state: null }, '/page/', reloadedAt);
  expect(reloaded.text).toBe('777');
  expect((await load('back_forward', leave(reloaded))).text).toBe('777');
});

test('a later visit that is reloaded before its scripts run does not get an earlier visit’s text', async () => {
  leave(await load('navigate'), '777');
  expect((await load('reload', { state: null })).text).toBeUndefined();
});

test('a link from the page to itself starts a new visit', async () => {
  const page = await load('navigate');
  const clickedAt = Date.now();
  leave(page, '777');
  expect((await load('navigate', { state: null }, '/page/', clickedAt)).text).toBeUndefined();
});

test('forgets a text that the reader has removed', async () => {
  const page = await load('reload', leave(await load('navigate'), '777'));
  page.text = undefined;
  expect((await load('reload', leave(page))).text).toBeUndefined();
});

test('restores a text that an earlier release kept without its visit', async () => {
  stored.set('name', '/page/\n777');
  const page = await load('navigate');
  expect(page.text).toBeUndefined();
  expect((await load('reload', leave(page))).text).toBe('777');
});
