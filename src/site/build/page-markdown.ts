import type { Element, ElementContent, Text } from 'hast';
import { fromHtml } from 'hast-util-from-html';
import { toMdast } from 'hast-util-to-mdast';
import { gfmTableToMarkdown } from 'mdast-util-gfm-table';
import { toMarkdown } from 'mdast-util-to-markdown';
import { select, selectAll, textOf } from './select.ts';

/** Rewrites for elements that have no direct Markdown equivalent, applied in order. */
const RULES: readonly (readonly [selector: string, rewrite: (node: Element) => void])[] = [
  ['figure[data-figure]', (figure) => replaceWith(figure, 'div', ...figureText(figure))],
  // Controls and page furniture.
  [
    'script, style, link, svg, wbr, nav, footer, button:not(.term), .title > .page-code, .cron-fields, .predict-end',
    drop,
  ],
  ['[hidden], [popover], [data-search-ignore], .visually-hidden, .sl-anchor-link, .to-playground', drop],
  // The playground and the inspector have no static content.
  ['astro-island[client=load]', drop],
  ['.sizing-chart', drop],
  // The calculator's answer means nothing without the numbers that it opens with.
  ['.sizing-fields label', spellOutField],
  ['.bit-ruler [data-field]', (field) => replaceWith(field, 'span', text(`, ${textOf(field)}`))],
  ['.command', ({ children }) => children.unshift(text('> '))],
  // An option may refer to a line by its number.
  [
    '.predict-listing > [data-line]',
    (line) => line.children.unshift(text(`${String(line.properties.dataLine).padStart(2)}  `)),
  ],
  ['pre[data-language]', flattenCodeBlock],
  ['sup', (node) => spellOut(node, '^')],
  ['sub', (node) => spellOut(node, '_')],
  ['.predict-option', (option) => replaceWith(option, 'li', ...option.children)],
  ['fieldset:has(> li)', (options) => replaceWith(options, 'ul', ...options.children)],
  ['input, label:has(input)', drop],
  ['summary:has(h2, h3, h4)', (heading) => (heading.tagName = 'div')],
  // A list of cards becomes a series of sections.
  [':is(ol, ul):has(> li :is(h2, h3, h4)), li:has(h2, h3, h4)', (node) => (node.tagName = 'div')],
  ['summary :is(b, strong)', (node) => (node.tagName = 'span')],
  // Placeholders that a script fills in.
  ['details:has(> pre), pre', (node) => textOf(select('pre', node)!).trim() === '' && drop(node)],
  ['summary, .predict-kicker', (line) => replaceWith(line, 'p', element('strong', ...line.children))],
  ['td li:not(:last-child)', ({ children }) => children.push(text('; '))],
  ['td :is(ol, li, del, ins)', (node) => (node.tagName = 'span')],
];

/**
 * Converts a built page to Markdown, with figures in their initial state and questions with their answers.
 * @param address the page's URL; internal links are absolute only if this is
 * @throws {Error} if the page has no `<main>`
 */
export function pageMarkdown(html: string, address: string): string {
  const page = select('main', fromHtml(html));
  if (!page) throw new Error(`${address} has no <main>`);
  for (const [selector, rewrite] of RULES) selectAll(selector, page).forEach(rewrite);
  for (const { properties } of selectAll('a', page)) properties.href = resolveLink(String(properties.href), address);
  return toMarkdown(toMdast(page, { nodeHandlers: { comment() {} } }), {
    extensions: [gfmTableToMarkdown({ tablePipeAlign: false })],
    bullet: '-',
  });
}

/** Describes a figure: caption, challenges, keys, status line and command log. */
function figureText(figure: Element): Element[] {
  // The workshop's goals are only progress marks, and its page has the text of the current one.
  const goals = selectAll('[data-goal]:not(:empty), .workshop-brief > .card-prompt', figure).map(({ children }) =>
    element('li', ...children),
  );
  const keys = selectAll('ol[data-key], dl[data-hash]', figure).flatMap(keyText);
  const commands = selectAll('.wire-exchange', figure).flatMap(({ children }) => [text('> '), ...children]);
  const sentences = selectAll('.card-status > p', figure);
  // The drawing is lost, so its description must survive the removal of hidden text.
  for (const description of selectAll('figcaption > .visually-hidden', figure))
    replaceWith(description, 'span', text('– '), ...description.children);
  return [
    element('p', text('Figure: '), ...(select('figcaption', figure)?.children ?? [])),
    ...(goals.length > 0 ? [element('p', text('Challenges:')), element('ul', ...goals)] : []),
    ...keys,
    ...sentences,
    ...(commands.length > 0 ? [element('pre', ...commands)] : []),
  ];
}

function keyText(list: Element): Element[] {
  const { dataKey, dataHash, dataValue, ariaLabel } = list.properties;
  const key = element('code', text(String(dataKey ?? dataHash)));
  if (dataValue !== undefined)
    return [element('p', key, text(' holds the string '), element('code', text(JSON.stringify(dataValue))))];
  const items = dataHash === undefined ? element('ol', ...selectAll('li', list).map(memberText)) : fieldList(list);
  if (items.children.length > 0) return [element('p', key, text(' holds')), items];
  // A list labelled "Jobs in …" shows only part of its key, so the key itself may not be empty.
  const isPartial = typeof ariaLabel === 'string' && !ariaLabel.startsWith(textOf(key));
  return [isPartial ? element('p', text(`${ariaLabel}: none`)) : element('p', key, text(' is empty'))];
}

function fieldList(hash: Element): Element {
  const values = selectAll('dd', hash).map(textOf);
  const fields = selectAll('dt', hash).map((field, index) => `${textOf(field)} = ${values[index]}`);
  return element('ul', ...fields.map((field) => element('li', element('code', text(field)))));
}

/** Describes a member with its score and flags. Other list items keep their text. */
function memberText({ properties, children }: Element): Element {
  const { dataMember, dataScore, dataHead, dataDue, dataClaimed } = properties;
  if (dataMember === undefined) return element('li', ...children);
  const marks = [dataScore && `score ${dataScore}`, dataHead && 'head', dataDue && 'due', dataClaimed && 'claimed'];
  return element('li', element('code', text(String(dataMember))), text(['', ...marks.filter(Boolean)].join(', ')));
}

function spellOutField(label: Element): void {
  const { value } = select('input', label)!.properties;
  replaceWith(label, 'p', text(`${textOf(label)}: ${String(value || 'none')}`));
}

/** Expressive Code wraps each line in an element, and puts a newline inside blank lines. */
function flattenCodeBlock(pre: Element): void {
  const lines = selectAll('.ec-line', pre).map((line) => textOf(line).trimEnd());
  const code = element('code', text(lines.join('\n')));
  code.properties.className = [`language-${String(pre.properties.dataLanguage)}`];
  pre.children = [code];
}

/** Markdown has no superscripts or subscripts, so write `2^32` or `2^(n − 1)`. */
function spellOut(node: Element, operator: '^' | '_'): void {
  const isSingleTerm = /^(?:\d+|\p{L}+)$/u.test(textOf(node));
  const operand = isSingleTerm ? node.children : [text('('), ...node.children, text(')')];
  replaceWith(node, 'span', text(operator), ...operand);
}

/** Resolves a link against the page's URL, which may have no origin. */
function resolveLink(href: string, address: string): string {
  const unknown = 'http://unknown.invalid';
  const url = new URL(href, new URL(address, unknown));
  return url.origin === unknown ? url.href.slice(unknown.length) : url.href;
}

function replaceWith(node: Element, tagName: string, ...children: ElementContent[]): void {
  Object.assign(node, element(tagName, ...children));
}

function drop(node: Element): void {
  replaceWith(node, 'template');
}

function element(tagName: string, ...children: ElementContent[]): Element {
  return { type: 'element', tagName, properties: {}, children };
}

function text(value: string): Text {
  return { type: 'text', value };
}
