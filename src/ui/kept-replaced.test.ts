import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { keepWithReplaced } from './kept-replaced.ts';
import { keepText, keptText } from './kept-text.ts';

let quota: number;

beforeEach(() => {
  const stored = new Map<string, string>();
  quota = 5 * 2 ** 20;
  vi.stubGlobal('location', { href: '/page/' });
  vi.stubGlobal('sessionStorage', {
    get length() {
      return stored.size;
    },
    key: (index) => [...stored.keys()][index],
    getItem: (key) => stored.get(key) ?? null,
    removeItem: (key) => stored.delete(key),
    setItem(key, value) {
      const items = [...new Map(stored).set(key, value)].flat();
      if (items.reduce((sum, { length }) => sum + length, 0) > quota) throw new Error('Full');
      stored.set(key, value);
    },
  });
});
afterEach(() => vi.unstubAllGlobals());

const file = (letter: string, millions = 0.9): string => letter.repeat(millions * 1e6);
const SIX_FILES = [...'abcdef'].map((letter) => file(letter));

/** Returns the first letter of each replaced text that was kept. */
function keep(name: string, text: string | undefined, replaced: string[]): string {
  keepWithReplaced(name, text, replaced, (texts) => texts.join('\n'));
  return (keptText(`${name}-replaced`) ?? '').match(/^./gm)?.join('') ?? '';
}

test('keeps the newest texts that fit beside the one on screen', () => {
  expect(keep('tool', undefined, SIX_FILES)).toBe('abcde');
  expect(keep('tool', file('x', 3), SIX_FILES)).toBe('ab');
  expect(keptText('tool')).toHaveLength(3e6);
});

test('skips a text that is too long, and keeps older ones', () => {
  expect(keep('tool', 'x', [file('a', 6), file('b', 3), file('c', 3), 'd'])).toBe('bd');
});

test('leaves room for other pages', () => {
  keep('tool', undefined, Array(600).fill(file('a', 0.01)));
  expect(keepText('lesson', file('x', 0.1))).toBe(true);
  expect(keep('other', 'x', ['b'])).toBe('b');
  expect(keptText('tool-replaced')).toBeDefined();
});

test('drops another tool’s replaced texts for a text on screen, unless that could never fit', () => {
  keep('tool', 'x', SIX_FILES);
  keep('other', file('y', 6), []);
  expect(keptText('tool-replaced')).toBeDefined();
  keep('other', file('y', 2), []);
  expect(keptText('other')).toHaveLength(2e6);
  expect(keptText('tool')).toBe('x');
});

test('keeps fewer under a smaller quota, and none if storage is refused', () => {
  quota /= 2;
  expect(keep('tool', 'x', SIX_FILES)).toBe('ab');
  quota = 0;
  expect(keep('tool', 'x', SIX_FILES)).toBe('');
});
