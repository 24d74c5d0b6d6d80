import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { scriptFigure } from '../script-figure.tsx';

test('does not count a hidden job in an empty key', async () => {
  const markup = renderToStaticMarkup(createElement(await scriptFigure('moveToActive')));
  const emptyKeys = markup.split('class="tour-key"').filter((key) => key.includes('>empty<'));
  expect(emptyKeys).not.toEqual([]);
  for (const key of emptyKeys) expect(key).not.toContain('>+1<');
});
