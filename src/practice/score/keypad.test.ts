import { expect, test } from 'vitest';
import { pressKey } from './keypad.ts';

test.each([
  ['0|', 'arrival', 'arrival|'],
  ['priority * 10| + arrival', '000', 'priority * 10000| + arrival'],
  ['priority|', '×', 'priority × |'],
  ['priority|', '1', 'priority × 1|'],
  ['priority|', 'arrival', 'priority + arrival|'],
  ['priority * 10 + arrival|', '000', 'priority * 10000 + arrival|'],
  ['1 + arrival|', 'Delete', '1 + |'],
  ['1 + |', 'Delete', '1|'],
  ['100|', 'Delete', '10|'],
])('turns “%s” and the key %s into “%s”', (text, key, result) => {
  const caret = text.indexOf('|');
  expect(pressKey(text.replace('|', ''), caret, caret, key).join('|')).toBe(result);
});
