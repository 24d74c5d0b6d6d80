import { expect, test } from 'vitest';
import { RemovalTracker } from './removal-tracker.ts';

const FILE = 'a'.repeat(1000);

/** An edit at the start of the text. */
interface Edit {
  readonly removed: number;
  readonly inserted?: string;
  readonly isUndo?: boolean;
}

const remove = (removed: number): Edit => ({ removed });
const undo = (removed: number): Edit => ({ removed, isUndo: true });
const insert: Edit = { removed: 0, inserted: 'b'.repeat(5000) };

function findKept(doc: string, edits: readonly Edit[]): string[] {
  const tracker = new RemovalTracker();
  let text = doc;
  return edits.flatMap(({ inserted = '', ...details }) => {
    const before = text;
    text = inserted + text.slice(details.removed);
    return tracker.track(before, text, details) ?? [];
  });
}

test.each([
  ['clearing the file', [remove(1000)]],
  ['pasting over most of it', [{ removed: 800, inserted: 'b'.repeat(2000) }]],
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

test('starts a new series of undos when other code has been opened', () => {
  const tracker = new RemovalTracker();
  tracker.track(FILE, FILE.slice(10), { isUndo: true });
  expect(tracker.track('other code', '', { isUndo: true })).toBe('other code');
});
