/** Recognises the names of methods and options in a query, such as `await queue.getJobCounts()`. */

/** The object that a method is called on. It says little, and would outweigh a rare name. */
const RECEIVER = /(?:\bawait\s+)?\b(?:\w+\.)+(?=[a-z]\w{2})/gi;
const NAME = /\b(?:[A-Z]?[a-z]+[A-Z]\w*|(?<=\w\.)[a-z]\w{2,}|[a-z]\w+(?=\())/g;

export const withoutReceivers = (query: string): string => query.replaceAll(RECEIVER, '');

/** A pattern for each name, which matches it as code: `drain()`, but not the word “drain”. */
export function namePatterns(query: string): RegExp[] {
  return Array.from(query.matchAll(NAME), ([name]) =>
    /[A-Z]/.test(name) ? new RegExp(`\\b${name}\\b`, 'i') : new RegExp(`\\.${name}\\b|\\b${name}\\(`),
  );
}
