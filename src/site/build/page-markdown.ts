import type { Element, ElementContent, Text } from 'hast';
import { fromHtml } from 'hast-util-from-html';
import { select, selectAll } from 'hast-util-select';
import { toMdast } from 'hast-util-to-mdast';
import { gfmTableToMarkdown } from 'mdast-util-gfm-table';
import { toMarkdown } from 'mdast-util-to-markdown';

/** What parts of a page come to in Markdown where they are more than prose; done in this order. */
const RULES: readonly (readonly [selector: string, rewrite: (part: Element) => void])[] = [
  ['figure[data-figure]', (figure) => become(figure, 'div', ...figureText(figure))],
  // For a reader at a screen only.
  ['script, style, link, svg, nav, footer, button:not(.term), .title > .page-code, .cron-fields, .predict-end', drop],
  ['[hidden], [popover], [data-pagefind-ignore], .visually-hidden, .sl-anchor-link, .to-playground', drop],
  // Instruments, which say nothing before they are used.
  ['astro-island[client=load]', drop],
  ['.command', ({ children }) => children.unshift(text('> '))],
  ['pre[data-language] > code', asHighlighted],
  ['.predict-option', (option) => become(option, 'li', ...option.children)],
  ['fieldset:has(> li)', (options) => become(options, 'ul', ...options.children)],
  ['input, label:has(input)', drop],
  ['summary, .predict-kicker', (line) => become(line, 'p', element('strong', ...line.children))],
  [
    '.takeaway',
    (part) => become(part, 'blockquote', element('strong', text('Takeaway.')), text(' '), ...part.children),
  ],
  ['td li:not(:last-child)', ({ children }) => children.push(text('; '))],
  ['td :is(ol, li)', (part) => (part.tagName = 'span')],
];

/**
 * What a page says, as Markdown: each figure as it starts, each question with its answer.
 * @param html as it was built
 * @param address the page's own, with or without a host; so its links get one or have none
 */
export function pageMarkdown(html: string, address: string): string {
  const page = select('main', fromHtml(html));
  if (!page) throw new Error(`${address} has no <main>`);
  for (const [selector, rewrite] of RULES) selectAll(selector, page).forEach(rewrite);
  for (const { properties } of selectAll('a', page)) properties.href = resolved(String(properties.href), address);
  return toMarkdown(toMdast(page, { nodeHandlers: { comment() {} } }), {
    extensions: [gfmTableToMarkdown({ tablePipeAlign: false })],
    bullet: '-',
  });
}

/** What a figure is about, its goals, what its keys hold, what it says, and what was sent. */
function figureText(figure: Element): Element[] {
  const goals = selectAll('[data-goal] > span', figure).map(({ children }) => element('li', ...children));
  const keys = selectAll('ol[data-key]', figure).flatMap((list) => {
    const members = selectAll('li', list).map(memberText);
    const key = element('code', text(String(list.properties.dataKey)));
    return members.length > 0
      ? [element('p', key, text(' holds')), element('ol', ...members)]
      : [element('p', key, text(' is empty'))];
  });
  const sentences = selectAll('.figure-sentence > p', figure);
  for (const question of sentences.flatMap((sentence) => selectAll('b', sentence))) question.tagName = 'span';
  return [
    element('p', text('Figure: '), ...(select('figcaption', figure)?.children ?? [])),
    ...(goals.length > 0 ? [element('p', text('To bring about:')), element('ul', ...goals)] : []),
    ...keys,
    ...sentences,
    element('pre', ...selectAll('.wire-exchange', figure).flatMap(({ children }) => [text('> '), ...children])),
  ];
}

/** A member or an element with its marks; whatever else a key holds as it is drawn. */
function memberText({ properties, children }: Element): Element {
  const { dataMember, dataScore, dataHead, dataDue, dataClaimed } = properties;
  if (dataMember === undefined) return element('li', ...children);
  const marks = [dataScore && `score ${dataScore}`, dataHead && 'head', dataDue && 'due', dataClaimed && 'claimed'];
  return element('li', element('code', text(String(dataMember))), text(['', ...marks.filter(Boolean)].join(', ')));
}

/** Expressive Code has an element for each line, and in an empty one a line break of its own. */
function asHighlighted(code: Element): void {
  const lines = selectAll('.ec-line', code).map((line) => textOf(line).trimEnd());
  code.children = [text(lines.join('\n'))];
  code.properties.className = ['language-lua'];
}

/** Where a link leads from a page; without a host where the page's own is not known. */
function resolved(href: string, address: string): string {
  const unknown = 'http://unknown.invalid';
  const url = new URL(href, new URL(address, unknown));
  return url.origin === unknown ? url.href.slice(unknown.length) : url.href;
}

function textOf(node: ElementContent): string {
  if (node.type === 'text') return node.value;
  return node.type === 'element' ? node.children.map(textOf).join('') : '';
}

function become(part: Element, tagName: string, ...children: ElementContent[]): void {
  Object.assign(part, element(tagName, ...children));
}

function drop(part: Element): void {
  become(part, 'template');
}

function element(tagName: string, ...children: ElementContent[]): Element {
  return { type: 'element', tagName, properties: {}, children };
}

function text(value: string): Text {
  return { type: 'text', value };
}
