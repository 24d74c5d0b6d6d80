import { MAX_QUERY_LENGTH, MAX_RESULTS, type Findings, type Result, type SearchEngine } from './engine.ts';
import type { KnownError } from './known-errors.ts';
import { namePatterns } from './method-names.ts';
import { termsOf } from './vocabulary.ts';

export const MAX_PASTE_LENGTH = 100_000;

/** An error's name, a stack frame, a timestamp or a JSON record. */
const LOG_LINE = /Error\b.*:|^\s*(?:at .*:\d+:\d+|File ".*", line |\[?\d{4}-\d\d-\d\d|\{)/m;

/** A log always shares a few words with some page, so only a short description is worth a search. */
export const isDescription = (text: string): boolean => text.length <= MAX_QUERY_LENGTH && !LOG_LINE.test(text);

export interface Answers extends Omit<Findings, 'results'> {
  readonly results: readonly (KnownError | Result)[];
}

/** Lists the errors that were recognised in the text, and then the pages that match its words. */
export function findAnswers(text: string, engine: SearchEngine, errors: readonly KnownError[]): Answers {
  if (errors.length === 0) return engine.search(text);
  const { results, terms } = engine.search(isDescription(text) ? text : errors[0]!.wording);
  const pages = results.filter(({ section }) => !errors.some(({ url }) => url === section.url));
  // “keyPrefix missing key for job” asks about one cause of the error, which has a page of its own.
  const isAskedFor = ({ section: { heading } }: Result): boolean =>
    namePatterns(text).length > 0 && termsOf(text).every((term) => termsOf(heading).includes(term));
  const leading = isDescription(text) ? pages.filter(isAskedFor) : [];
  return { results: [...new Set([...leading, ...errors, ...pages])].slice(0, MAX_RESULTS), terms, unknown: [] };
}
