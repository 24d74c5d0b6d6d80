import type { SatteriProcessorOptions } from '@astrojs/markdown-satteri';

/** What the build makes of the HTML of lessons beside what their Markdown says. */

type Plugin = NonNullable<SatteriProcessorOptions['hastPlugins']>[number];

/** @param base the path that the course is published under */
export function hastPlugins(base: string): Plugin[] {
  return [linksUnder(base), reachableTables, unbrokenTerms, unbrokenUnits, unbrokenCode];
}

/** Lets lessons write links as addresses on the course (`/r4-01/`), whatever path it is published under. */
const linksUnder = (base: string): Plugin => ({
  name: 'links-under',
  element: {
    filter: ['a'],
    visit: (link, context) => {
      const { href } = link.properties;
      if (typeof href === 'string' && href.startsWith('/')) context.setProperty(link, 'href', base + href.slice(1));
    },
  },
});

/** Lets the keyboard reach, and so scroll, a table that is wider than a narrow screen. */
const reachableTables: Plugin = {
  name: 'reachable-tables',
  element: { filter: ['table'], visit: (table, context) => context.setProperty(table, 'tabIndex', 0) },
};

/** What may not begin a line. */
const CLOSING = /^[.,:;?!)”’…]+/;

/** Keeps what closes a term on its line: a term is a button, and browsers break a line after one even before a full stop. */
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
    const value = node.value.replace(/(?<=\d) (?=(?:ms|µs|s|kB|MB)\b)/g, '\u00A0');
    if (value !== node.value) context.replaceNode(node, { type: 'text', value });
  },
};

/** As many characters as fit beside a figure in one line. */
const MAX_UNBROKEN = 24;

/** Keeps a key's or a command's name on one line, where lines are long enough for it. */
const unbrokenCode: Plugin = {
  name: 'unbroken-code',
  element: {
    filter: ['code'],
    visit(code, context) {
      const text = context.textContent(code);
      if (text.length <= MAX_UNBROKEN && !/\s/.test(text)) context.setProperty(code, 'className', ['unbroken-code']);
    },
  },
};
