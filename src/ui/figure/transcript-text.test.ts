import { expect, test } from 'vitest';
import { transcriptText } from './transcript-text.ts';

test('a sentence for the start and for each step, and under it what was sent, as redis-cli prints it', () => {
  const steps = [
    { sentence: 'One job waits.', exchanges: [{ command: ['LRANGE', 'wait', '0', '-1'], reply: ['a b'] }] },
    { sentence: 'It is taken.', exchanges: [{ command: ['LPOP', 'wait'], reply: 'a b' }] },
    { sentence: 'Nothing is sent.', exchanges: [] },
  ];
  expect(transcriptText('A list', 'https://example.org/r4/?list=1.pop#list', steps)).toBe(`A list
https://example.org/r4/?list=1.pop#list

One job waits.
> LRANGE wait 0 -1
1) "a b"

1. It is taken.
> LPOP wait
"a b"

2. Nothing is sent.
`);
});
