import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { scriptFigure } from '../script-figure.tsx';

test('does not count a hidden job in an empty key', async () => {
  const markup = renderToStaticMarkup(createElement(await scriptFigure('moveToActive')));
  expect(markup).toContain('>empty<');
  expect(markup).not.toContain('>+1<');
});
