import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { Prose } from './Prose.tsx';

const render = (text) => renderToStaticMarkup(createElement(Prose, { text }));

test('keeps a number on the same line as its unit, but not with an ordinary word', () => {
  expect(render('`invoice` runs 13 s after 2 stalls')).toBe(
    '<code>invoice</code> runs <span class="unbroken">13 s</span> after 2 stalls',
  );
});

test('keeps a cron pattern on one line, unless it is too long for a phone', () => {
  expect(render('`40 * * * *`')).toBe('<code class="unbroken">40 * * * *</code>');
  expect(render('`0,10,20,30,40,50 * * * *`')).toBe('<code>0,10,20,30,40,50 * * * *</code>');
});
