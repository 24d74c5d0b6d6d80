import { EditorState, type TransactionSpec } from '@codemirror/state';
import { expect, test } from 'vitest';
import { RemovalTracker } from './removal-tracker.ts';

const FILE = 'a'.repeat(1000);

const remove = (length: number, userEvent = 'delete'): TransactionSpec => ({
  changes: { from: 0, to: length },
  userEvent,
});
const undo = (length: number): TransactionSpec => remove(length, 'undo');
const insert: TransactionSpec = { changes: { from: 0, insert: 'b'.repeat(5000) } };

function findKept(doc: string, edits: readonly TransactionSpec[]): string[] {
  const tracker = new RemovalTracker();
  let state = EditorState.create({ doc });
  return edits.flatMap((spec) => {
    const edit = state.update(spec);
    state = edit.state;
    return tracker.track(edit) ?? [];
  });
}

test.each([
  ['clearing the file', [remove(1000)]],
  ['pasting over most of it', [{ changes: { from: 100, to: 900, insert: 'b'.repeat(2000) } }]],
  ['one large undo', [undo(81)]],
  ['a long series of small undos', Array.from({ length: 90 }, () => undo(10))],
])('keeps the text from before %s, once', (_, edits) => {
  expect(findKept(FILE, edits)).toEqual([FILE]);
});

test.each([
  ['cutting a block', FILE, [remove(400)]],
  ['a large insertion', FILE, [insert]],
  ['small undos between edits', FILE, [undo(80), insert, undo(80)]],
  ['deleting one character at a time', 'ab', [remove(1), remove(1)]],
])('keeps nothing for %s', (_, doc, edits) => {
  expect(findKept(doc, edits)).toEqual([]);
});
