import { expect, test } from 'vitest';
import { fromFragment, toFragment } from './link.ts';

test.each(['', '.', ',', ').', '?utm_source=x', '&fbclid=y'])('opens a link followed by "%s"', async (suffix) => {
  const link = (await toFragment('ZCARD jobs', 5))! + suffix;
  const expected = { text: 'ZCARD jobs', at: 5 };
  expect(await fromFragment(link)).toEqual(expected);
  expect(await fromFragment(encodeURIComponent(link).replaceAll('.', '%2E'))).toEqual(expected);
});
