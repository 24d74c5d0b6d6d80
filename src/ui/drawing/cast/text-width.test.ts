import { expect, test } from 'vitest';
import { shorten, textWidth } from './text-width.ts';

test('truncates a name with an ellipsis only if it does not fit', () => {
  expect(shorten('digest', 60, 13)).toBe('digest');
  expect(shorten('newsletter', 50, 13)).toBe('news…');
});

test.each(['WWWWWWWWWWWW', '😀😀😀😀😀😀', '漢字漢字漢字'])('cuts %s to fit, without splitting a character', (name) => {
  const short = shorten(name, 50, 13);
  expect(textWidth(short, 13)).toBeLessThanOrEqual(50);
  expect(short.isWellFormed()).toBe(true);
});
