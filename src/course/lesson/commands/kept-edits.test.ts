import { expect, test } from 'vitest';
import { readEdits } from './kept-edits.ts';

test.each([{ text: '', replaced: [] }, { replaced: ['GET a'] }])('reads the edits %j', (edits) => {
  expect(readEdits(JSON.stringify(edits))).toEqual(edits);
});

test.each([undefined, '{"text":"GET', 'null', '{"text":1,"replaced":[]}', '{"replaced":"a"}', '{"replaced":[1]}'])(
  'ignores the damaged edits %s',
  (saved) => expect(readEdits(saved)).toBeUndefined(),
);
