/** Decides where a line of code may wrap. For a lesson, this runs at build time. */
import type { Span } from '#ui/CodeLines.tsx';

/** The characters that fit in a listing on a screen of 360 px. On a narrower one, `base.css` ignores the marks. */
const NARROWEST = 35;
/** How far a wrapped line hangs under its own indent, in characters. */
export const HANGING_INDENT = 4;

/** A line may break after a space or, if a word is too long, after an opening bracket or before a method's dot. */
const BREAK = /(?<= )(?=\S)|(?<=\w\()(?=[^\s)])|(?<=[\w)])(?=\.[a-z])/gi;
const STRING_OR_COMMENT = /(['"`])(?:\\.|(?!\1).)*\1|(?<!\S)(?:\/\/|--|#) .*/g;
/** What to keep together if there is room, most important first. */
const PAIRS = [
  // A method stays with its object, and a call with its first argument.
  /.\../g,
  /\(./g,
  // A closing brace, an operator or a block's opening brace never starts a line.
  /\S (?=\}|\{$|(?!\/\/|--)[-+*/%=<>!&|?]+ )./g,
  /(?:\{|\w:|\/\/|--|#|\b(?:await|new|async)) (?=\S)./g,
];

/**
 * Finds the parts of a line that should not be broken, such as a short string or `{ priority: 1 }`. Each fits on a
 * wrapped line of the narrowest listing, so none can be cut off.
 * @param gutter the characters that line numbers take
 */
export function findUnbreakable(line: string, gutter = 0): Span[] {
  if (line.length <= NARROWEST - gutter) return [];
  const indent = line.search(/\S|$/);
  const room = NARROWEST - gutter - indent - HANGING_INDENT;
  const find = (pattern: RegExp): Span[] =>
    Array.from(line.matchAll(pattern), ({ 0: text, index }) => [index, index + text.length]);
  const trim = (start: number, end: number): Span => [start, start + line.slice(start, end).trimEnd().length];
  const fits = ([start, end]: Span): boolean => end - start <= room;

  let breaks = [...new Set([indent, ...find(BREAK).map(([at]) => at), line.length])];
  for (const [start, end] of [...PAIRS.flatMap(find), ...find(STRING_OR_COMMENT), ...findGroups(line)]) {
    const [before, after] = [breaks.findLast((at) => at <= start)!, breaks.find((at) => at >= end)!];
    if (fits(trim(before, after))) breaks = breaks.filter((at) => at <= before || at >= after);
  }
  return breaks
    .slice(1)
    .map((end, index) => trim(breaks[index]!, end))
    .filter((span) => fits(span) && /\W/.test(line.slice(...span)));
}

/** Finds the bracketed groups, inner ones first. */
function findGroups(line: string): Span[] {
  const opened: number[] = [];
  const groups: Span[] = [];
  for (const { 0: bracket, index } of line.matchAll(/[()[\]{}]/g)) {
    if ('([{'.includes(bracket)) opened.push(index);
    else if (opened.length > 0) groups.push([opened.pop()!, index + 1]);
  }
  return groups;
}
