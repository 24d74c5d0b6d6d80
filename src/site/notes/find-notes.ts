/** Finds the notes and lesson sections that explain a pasted error or a few typed words. */
import { greatest } from 'd3-array';
import { cleanLogText } from '#engine/diagnosis/index.ts';
import { titleOf, type SearchEngine } from '../search/engine.ts';
import { findErrors } from '../search/known-errors.ts';
import type { Section, Topic } from '../search/sections.ts';
import { termsOf, wordsOf } from '../search/vocabulary.ts';

export interface Match {
  readonly title: string;
  /** Undefined for a known error that has no page of its own. */
  readonly url: string | undefined;
  /** Backticks mark code. */
  readonly detail?: string | undefined;
}

/** The index's titles, by URL. A section has one for each symptom that it answers. */
export type Entries = ReadonlyMap<string, readonly string[]>;

/** Drops all white space, so that a quotation is found wherever its line was wrapped. */
const normalise = (text: string): string => cleanLogText(text).toLowerCase().replaceAll('’', "'").replaceAll(/\s/g, '');

/** The errors that the inspector recognises, then any entries whose titles quote part of the text. */
export function matchErrors(text: string, entries: Entries): Match[] {
  const known = findErrors(text).map(({ title, url, detail }) => ({
    title,
    url: url.startsWith('/field-notes/#') ? undefined : url,
    detail,
  }));
  const pasted = normalise(text);
  const isQuoted = (title: string): boolean =>
    title.match(/(?<=“)[^”]+/g)?.some((quote) => pasted.includes(normalise(quote))) ?? false;
  const quoted = [...entries]
    .filter(([url]) => !known.some((match) => match.url === url))
    .flatMap(([url, titles]) => {
      const title = titles.find(isQuoted);
      return title ? { title, url } : [];
    });
  return [...known, ...quoted];
}

/** The filter searches the lessons and whatever else the index lists, but not the tools or the glossary. */
export const isSearched = ({ label, sections }: Topic, entries: Entries): boolean =>
  label === 'Lesson' || entries.has(sections[0]!.url);

/** Searches by words, unless half of them appear nowhere in the searched pages. */
export function matchWords(text: string, engine: SearchEngine, entries: Entries): Match[] {
  const query = cleanLogText(text).replaceAll(/\s+/g, ' ');
  const { results, terms, unknown } = engine.search(query);
  if (unknown.length * 2 >= wordsOf(query).length) return [];
  const countMatches = (title: string): number => new Set(termsOf(title).filter((term) => terms.has(term))).size;
  return results.map((result) => {
    const { topic, section } = result;
    const listed = entries.get(topic.sections[0]!.url);
    const { url, heading } = listed ? topic.sections[0]! : section;
    return {
      // The heading wins a tie, because it is what the reader sees on arriving.
      title: listed ? greatest([heading, ...listed], countMatches)! : titleOf(result),
      url,
      detail: url.includes('#') ? openingOf(section) : topic.description,
    };
  });
}

/** A section has no description, so its first two sentences stand in for one. */
const openingOf = ({ text }: Section): string => text.split(/(?<=[.?!]”?) /, 2).join(' ');
