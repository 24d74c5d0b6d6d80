import type { Element, ElementContent } from 'hast';
import { fromHtml } from 'hast-util-from-html';
import { select, selectAll } from '../build/select.ts';

export interface Section {
  /** The path and anchor, without the site's base path. */
  readonly url: string;
  readonly heading: string;
  text: string;
  code: string;
}

/** One possible search result: a page, a field note or a glossary term. Its first section has its title and URL. */
export interface Topic {
  /** Where the topic belongs, such as "Field notes". */
  readonly label: string;
  /** Multiplies the topic's score. */
  readonly weight: number;
  readonly description?: string;
  /** Other ways that readers describe the problem. They are searched but never shown. */
  readonly keywords?: string | undefined;
  /** The names of what a lesson teaches. A query that is only one of them finds the lesson first. */
  readonly subjects?: readonly string[] | undefined;
  /** A lesson's number, such as `R4.03.2`. A query that is only this, with or without the R, finds the lesson first. */
  readonly code?: string | undefined;
  /** How often this is the cause of its symptom. */
  readonly frequency?: 'common' | 'rare' | undefined;
  readonly sections: Section[];
}

const IGNORED =
  'script, style, svg, nav, footer, noscript, button:not(.term), figure[data-figure], astro-island[client=load], [hidden], [data-search-ignore], .back-matter, .predict, .outcome, .example > .bar, .example > .label, .deeper > summary, .note-context, .symptoms, .index-page, .page-code, .sl-anchor-link, .visually-hidden, .to-playground';
const STANDALONE = '.index-list > [id]';
const INLINE = new Set(['a', 'b', 'button', 'code', 'em', 'i', 'span', 'strong', 'sub', 'wbr']);

const collapse = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

/** Splits a built page into the sections of each of its topics, leaving out figures, questions and navigation. */
export function splitPage(html: string, url: string): Section[][] {
  const main = select('main', fromHtml(html))!;
  for (const node of selectAll(IGNORED, main)) node.children = [];
  const standalone = selectAll(STANDALONE, main).map((node) => {
    const sections = splitSections(node, url, `${url}#${node.properties.id}`);
    node.children = [];
    return sections;
  });
  return [splitSections(main, url, url), ...standalone];
}

function splitSections(root: Element, path: string, url: string): Section[] {
  const title = select('h1, h2, h3, dt', root)!;
  const sections: Section[] = [{ url, heading: collapse(textOf(title)), text: '', code: '' }];
  function visit(node: ElementContent): void {
    if (node === title) return;
    const current = sections.at(-1)!;
    if (node.type !== 'element' || node.tagName === 'p' || node.tagName === 'sup' || INLINE.has(node.tagName))
      current.text += textOf(node);
    else if (node.tagName === 'pre') current.code += textOf(node);
    else if (/^h[23]$/.test(node.tagName) && node.properties.id)
      sections.push({ url: `${path}#${node.properties.id}`, heading: collapse(textOf(node)), text: '', code: '' });
    else {
      node.children.forEach(visit);
      current.text += ' ';
    }
  }
  visit(root);
  return sections
    .map((section) => ({ ...section, text: collapse(section.text), code: collapse(section.code) }))
    .filter(({ text, code }, index) => index === 0 || text || code);
}

function textOf(node: ElementContent): string {
  if (node.type !== 'element') return node.type === 'text' ? node.value : '';
  const text = node.children.map(textOf).join('');
  if (node.tagName === 'sup') return `^${text}`;
  return INLINE.has(node.tagName) ? text : `${text} `;
}
