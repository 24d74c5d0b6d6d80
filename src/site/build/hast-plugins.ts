import type { SatteriProcessorOptions } from '@astrojs/markdown-satteri';
import { isShortCronPattern, NUMBER_WITH_UNIT } from '#lib/line-breaks.ts';

/** Transforms applied to the lessons' HTML. */

type Plugin = NonNullable<SatteriProcessorOptions['hastPlugins']>[number];

/** @param base the path that the course is published under */
export function hastPlugins(base: string): Plugin[] {
  return [prefixLinks(base), focusableTables, unbrokenTerms, unbrokenUnits, unbrokenCode];
}

/** Prefixes root-relative links with the base path. */
const prefixLinks = (base: string): Plugin => ({
  name: 'prefix-links',
  element: {
    filter: ['a'],
    visit: (link, context) => {
      const { href } = link.properties;
      if (typeof href === 'string' && href.startsWith('/')) context.setProperty(link, 'href', base + href.slice(1));
    },
  },
});

/** Makes tables focusable, so that a wide one can be scrolled by keyboard. */
const focusableTables: Plugin = {
  name: 'focusable-tables',
  element: { filter: ['table'], visit: (table, context) => context.setProperty(table, 'tabIndex', 0) },
};

/** Punctuation that must not start a line. */
const CLOSING = /^[.,:;?!)”’…]+/;

/** Keeps punctuation with the preceding term. A term is a button, and browsers may break the line after one. */
const unbrokenTerms: Plugin = {
  name: 'unbroken-terms',
  mdxJsxTextElement: {
    filter: ['Term'],
    visit: (term, context) => {
      const next = context.parent(term).children[context.indexOf(term)! + 1];
      if (next?.type !== 'text') return;
      const [closing] = CLOSING.exec(next.value) ?? [];
      if (closing === undefined) return;
      context.wrapNode(term, {
        type: 'element',
        tagName: 'span',
        properties: { className: ['unbroken'] },
        children: [{ type: 'text', value: closing }],
      });
      context.replaceNode(next, { type: 'text', value: next.value.slice(closing.length) });
    },
  },
};

/** Keeps a number and its unit on one line. */
const unbrokenUnits: Plugin = {
  name: 'unbroken-units',
  text(node, context) {
    const parent = context.parent(node);
    if (parent.type === 'element' && parent.tagName === 'code') return;
    const value = node.value.replace(NUMBER_WITH_UNIT, (quantity) => quantity.replace(' ', '\u00A0'));
    if (value !== node.value) context.replaceNode(node, { type: 'text', value });
  },
};

/** The number of characters that fit on a line beside a figure. */
const MAX_UNBROKEN = 24;

/** Prevents line breaks inside cron patterns, and short key and command names. */
const unbrokenCode: Plugin = {
  name: 'unbroken-code',
  element: {
    filter: ['code'],
    visit(code, context) {
      const text = context.textContent(code);
      if (isShortCronPattern(text)) context.setProperty(code, 'className', ['unbroken']);
      if (text.length <= MAX_UNBROKEN && !/\s/.test(text)) context.setProperty(code, 'className', ['unbroken-code']);
    },
  },
};
