import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EditHistory } from './edit-history.ts';
import { NO_SETTINGS } from './question.ts';

const withTop = (max) => ({ choices: [{ name: 'p', max }] });

function open(opening) {
  const edits = new EditHistory();
  const field = {
    saved: opening,
    edit: (text, change = {}) => (field.saved = edits.follow(field.saved, { text, isWhole: false, ...change })),
  };
  return field;
}

test('gives each formula its own settings after any sequence of confirming, pasting, undoing and redoing', async () => {
  const action = fc.constantFrom('a', 'b', 'c', 'confirm', 'undo', 'undo', 'redo', 'redo');
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 30, size: 'max' }), (actions) => {
      const stack = [{ text: 'a', settings: { ...NO_SETTINGS, ignoresFlags: true }, example: 'A' }];
      const field = open(stack[0]);
      let at = 0;
      for (const [count, name] of actions.entries()) {
        if (name === 'confirm') field.saved = stack[at] = { ...stack[at], settings: withTop(count) };
        else if (name === 'undo' || name === 'redo') {
          const next = at + (name === 'undo' ? -1 : 1);
          if (stack[next]) field.edit(stack[(at = next)].text, { history: name });
        } else if (name !== stack[at].text) {
          stack.splice(++at, Infinity, { text: name, settings: NO_SETTINGS });
          field.edit(name, { isWhole: true });
        }
        expect(field.saved).toEqual(stack[at]);
      }
    }),
    { numRuns: 500 },
  );
});

test('keeps a setting when earlier typing in the same formula is undone', () => {
  const field = open({ text: 'p', settings: NO_SETTINGS });
  field.edit('p + 1');
  field.saved = { ...field.saved, settings: withTop(77) };
  expect(field.edit('p', { history: 'undo' })).toEqual({ text: 'p', settings: withTop(77) });
});

test('undoes and redoes a run of typing that passed through the replaced text', () => {
  const field = open({ text: 'p1', settings: withTop(77) });
  field.edit('p', { isWhole: true });
  for (const text of ['p1', 'p12']) field.edit(text);
  expect(field.edit('p1', { history: 'undo' }).settings).toEqual(withTop(77));
  expect(field.edit('p12', { history: 'redo' }).settings).toEqual(NO_SETTINGS);
});

test('guesses flags once a released text is edited, until that is undone', () => {
  const released = { text: '!p', settings: { choices: [], ignoresFlags: true } };
  const field = open(released);
  expect(field.edit('!p + 1').settings).toEqual(NO_SETTINGS);
  expect(field.edit('!p', { history: 'undo' })).toEqual(released);
});
