import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { markRead, EMPTY_PROGRESS } from './progress.ts';

/** Storage that takes only so many characters in all, as a browser's does. */
class SmallStorage {
  readonly texts = new Map<string, string>();
  room = 5_000;

  getItem(key: string): string | null {
    return this.texts.get(key) ?? null;
  }

  setItem(key: string, text: string): void {
    const others = [...this.texts].filter(([other]) => other !== key);
    const size = others.reduce((sum, [name, kept]) => sum + name.length + kept.length, 0);
    if (size + key.length + text.length > this.room) throw new DOMException('full', 'QuotaExceededError');
    this.texts.set(key, text);
  }

  removeItem(key: string): void {
    this.texts.delete(key);
  }
}

const PATH = '/r4/';
const read = markRead(EMPTY_PROGRESS, PATH);

function forbid(): never {
  throw new DOMException('forbidden', 'SecurityError');
}

let storage: SmallStorage;
let store: typeof import('./progress-store.ts');
beforeEach(async () => {
  storage = new SmallStorage();
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('window', new EventTarget());
  vi.resetModules();
  store = await import('./progress-store.ts');
});
afterEach(() => {
  vi.unstubAllGlobals();
});

const readPage = (path = PATH): void => store.updateProgress((progress) => markRead(progress, path));

test('saves progress and notifies listeners', () => {
  const listener = vi.fn<() => void>();
  store.watchProgress(listener);
  readPage();
  expect(listener).toHaveBeenCalledTimes(2);
  expect(JSON.parse(storage.getItem('progress')!)).toEqual(read);
  expect(store.getProgress()).toEqual(read);
  expect([store.isUnsaved(), store.getUnreadable()]).toEqual([false, null]);
});

test('keeps changes from another tab', () => {
  readPage();
  storage.setItem('progress', JSON.stringify(markRead(read, '/r4-01/')));
  readPage('/r4-03/');
  expect(Object.keys(store.getProgress().pages)).toEqual([PATH, '/r4-01/', '/r4-03/']);
});

test('refreshes a page restored from the back/forward cache', () => {
  const seen: unknown[] = [];
  const end = store.watchProgress(() => seen.push(store.getProgress()));
  storage.setItem('progress', JSON.stringify(read));
  window.dispatchEvent(new Event('pageshow'));
  end();
  window.dispatchEvent(new Event('pageshow'));
  expect(seen).toEqual([EMPTY_PROGRESS, read]);
});

test('restores a readable backup and never overwrites an unreadable one', () => {
  storage.setItem('progress-unreadable', JSON.stringify(read));
  readPage('/r4-03/');
  expect(Object.keys(store.getProgress().pages).toSorted()).toEqual(['/r4-03/', PATH]);
  expect([storage.getItem('progress-unreadable'), store.getUnreadable()]).toEqual([null, null]);
  store.updateProgress(() => EMPTY_PROGRESS);
  expect(store.getProgress()).toEqual(EMPTY_PROGRESS);

  storage.setItem('progress-unreadable', 'first');
  storage.setItem('progress', 'second');
  readPage();
  expect([storage.getItem('progress-unreadable'), storage.getItem('progress')]).toEqual(['first', 'second']);
  expect(store.isUnsaved()).toBe(true);
  store.discardUnreadable();
  store.discardUnreadable();
  expect([store.isUnsaved(), storage.getItem('progress')]).toEqual([false, JSON.stringify(read)]);
});

test('keeps progress in memory while storage is full, then saves it', () => {
  storage.room = 10;
  readPage();
  expect(store.getProgress()).toEqual(read);
  expect(store.isUnsaved()).toBe(true);
  storage.room = 5_000;
  readPage('/r4-03/');
  expect(store.isUnsaved()).toBe(false);
  expect(JSON.parse(storage.getItem('progress')!)).toEqual(markRead(read, '/r4-03/'));
});

test('keeps progress in memory when storage is blocked', () => {
  vi.stubGlobal('localStorage', { getItem: forbid, setItem: forbid, removeItem: forbid });
  expect(store.getProgress()).toEqual(EMPTY_PROGRESS);
  readPage();
  expect(store.getProgress()).toEqual(read);
  expect(store.isUnsaved()).toBe(true);
});

test('backs up an unreadable value until it is discarded', () => {
  storage.setItem('progress', '{"version":1,');
  expect(store.getProgress()).toEqual(EMPTY_PROGRESS);
  expect(store.getUnreadable()).toBe('{"version":1,');
  readPage();
  expect(store.getProgress()).toEqual(read);
  expect(store.getUnreadable()).toBe('{"version":1,');
  store.discardUnreadable();
  expect(store.getUnreadable()).toBeNull();
  expect(store.getProgress()).toEqual(read);
});

test('does not overwrite an unreadable value that cannot be backed up', () => {
  storage.setItem('progress', 'x'.repeat(3_000));
  readPage();
  expect(storage.getItem('progress')).toBe('x'.repeat(3_000));
  expect([store.isUnsaved(), store.getUnreadable()?.length]).toEqual([true, 3_000]);
  store.discardUnreadable();
  readPage();
  expect([store.isUnsaved(), store.getUnreadable()]).toEqual([false, null]);
  expect(JSON.parse(storage.getItem('progress')!)).toEqual(read);
});
