/** A line, together with the stack trace or the rest of the object that follows it. */
export interface Entry {
  /** Line indexes, with `end` exclusive. */
  readonly start: number;
  readonly end: number;
  readonly text: string;
  readonly hasStack: boolean;
}

const PREFIXES = [
  // A Markdown quote.
  '> ',
  // Docker Compose, pm2, kubectl and Heroku.
  String.raw`(?:\d+\|)?[\w./-]{1,60} {0,40}\|(?: |$)`,
  String.raw`\w{0,20}\[[\w./-]{1,99}\]:? (?!=>)`,
  // ISO and syslog timestamps.
  String.raw`\[?\d{4}-\d\d-\d\d[T ][\d:.,]{8,18}(?:Z| ?[+-]\d\d:?\d\d)?\]?:?(?:\s|$)`,
  String.raw`[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \S{1,60} `,
];
/** A table row such as `data | …` looks like a container's name, but its label is needed. */
const PREFIX = new RegExp(`^(?!(?:data|name|returnvalue|failedReason|stacktrace) )(?:${PREFIXES.join('|')}){1,4}`);

export const STACK_FRAME =
  /^(?:at .{0,400}(?::\d+\)?|<anonymous>\)?|\((?:native|index \d+)\))(?:,| \{.*)?$|From previous event:|\.\.\. \d+ lines matching|Emitted 'error' event )/;
/** The second line of a message that has two. */
const MESSAGE_TAIL =
  /^(?:Current: \d|If a custom backoff strategy|see https:\/\/github.com\/OptimalBits|\(Use `node --trace)/;
const OBJECT_LINE =
  /^(?:["'`{}\]<]|\[(?![\w ]+\] \w)|\.\.\. |[a-z_$][\w$]*:(?: |$)|[\w.-]+,|\w+ [{[]|(?:null|undefined|true|false)$)/;
const STRING_OR_BRACKET = /"(?:[^"\\\n]|\\.)*"?|(?<!\w)'(?:[^'\\\n]|\\.)*'?|[[\]{}]/g;

/** Removes whatever a log collector put in front of a line. */
export const stripLogPrefix = (line: string): string => line.replace(PREFIX, '');

/** Node prints a long string as quoted lines joined with `+`. */
const continuesString = (previous: string, line: string): boolean => previous.endsWith(' +') && /^["'`]/.test(line);

/** Opening brackets minus closing brackets, outside strings. */
function bracketBalance(line: string): number {
  if (!/[[\]{}]/.test(line) || (line.startsWith('{"') && line.endsWith('}'))) return 0;
  let balance = 0;
  for (const token of line.match(STRING_OR_BRACKET) ?? []) {
    if (token === '{' || token === '[') balance += 1;
    else if (token === '}' || token === ']') balance -= 1;
  }
  return balance;
}

/** Reads the entry that starts at a line. A truncated object ends at the first line that can't be part of it. */
export function readEntry(lines: readonly string[], start: number): Entry {
  let text = lines[start]!.trim();
  let depth = bracketBalance(text);
  let hasStack = false;
  let end = start + 1;
  for (; text !== '' && end < lines.length; end += 1) {
    const line = lines[end]!.trim();
    if (STACK_FRAME.test(line)) {
      hasStack = true;
      if (!line.includes(' {')) continue;
    } else if (!MESSAGE_TAIL.test(line) && !continuesString(lines[end - 1]!, line)) {
      const isIndented = /^\s/.test(lines[end]!) && !/^\d+\) /.test(line);
      if (depth <= 0 || line === '' || !(isIndented || OBJECT_LINE.test(line))) break;
    }
    depth += bracketBalance(line);
    text += `\n${line}`;
  }
  return { start, end, text, hasStack };
}
