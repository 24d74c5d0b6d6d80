import { MAX_QUERY_LENGTH, MAX_RESULTS, type Findings, type Result, type SearchEngine } from './engine.ts';
import { linkToError } from './error-link.ts';
import type { KnownError } from './known-errors.ts';
import { namePatterns } from './method-names.ts';
import type { Section } from './sections.ts';
import { termsOf } from './vocabulary.ts';

export const MAX_PASTE_LENGTH = 100_000;

/** An error's name, a stack frame, a timestamp or a JSON record. */
const LOG_LINE = /Error\b.*:|^\s*(?:at .*:\d+:\d+|File ".*", line |\[?\d{4}-\d\d-\d\d|\{)/m;

/** A log always shares a few words with some page, so only a short description is worth a search. */
export const isDescription = (text: string): boolean => text.length <= MAX_QUERY_LENGTH && !LOG_LINE.test(text);

export interface Answers extends Omit<Findings, 'results'> {
  readonly results: readonly (KnownError | Result)[];
}

/** Whether a section quotes an error. Case matters, because “Out of memory” is an error and “out of memory” is prose. */
function quotes({ heading, text }: Section, wording: string): boolean {
  const source = wording
    .replace(/^Error: /, '')
    .replaceAll(/[.*+?^$()[\]{}|\\]/g, '\\$&')
    // A quotation may leave out an id, or give one of its own.
    .replaceAll(/ ?[…#]/g, ' ?\\S*')
    // A heading may capitalise the first word.
    .replace(/^[a-z]/, (letter) => `[${letter}${letter.toUpperCase()}]`);
  return new RegExp(source).test(`${heading} ${text}`.replaceAll('’', "'"));
}

/** Many errors only link to background reading, so those open the filter, which shows their cause and fix. */
function leadToAnswer(error: KnownError, engine: SearchEngine): KnownError {
  const section = engine.sectionAt(error.url);
  return section && quotes(section, error.wording) ? error : { ...error, url: linkToError(error.wording) };
}

/** Lists the errors that were recognised in the text, and then the pages that match its words. */
export function findAnswers(text: string, engine: SearchEngine, recognised: readonly KnownError[]): Answers {
  if (recognised.length === 0) return engine.search(text);
  const errors = recognised.map((error) => leadToAnswer(error, engine));
  const { results, terms } = engine.search(isDescription(text) ? text : errors[0]!.wording);
  const pages = results.filter(({ section }) => !errors.some(({ url }) => url === section.url));
  // “keyPrefix missing key for job” asks about one cause of the error, which has a page of its own.
  const isAskedFor = ({ section: { heading } }: Result): boolean =>
    namePatterns(text).length > 0 && termsOf(text).every((term) => termsOf(heading).includes(term));
  const leading = isDescription(text) ? pages.filter(isAskedFor) : [];
  return { results: [...new Set([...leading, ...errors, ...pages])].slice(0, MAX_RESULTS), terms, unknown: [] };
}
