/** Rejoins the lines of an error that a terminal, an editor or an email wrapped. */
import { pairs } from 'd3-array';
import { MESSAGE_IDS, MESSAGES } from '../../messages/table.ts';
import { STACK_FRAME, stripLogPrefix } from './entries.ts';
import { matchMessage, mayContainMessage } from './match.ts';

export interface JoinedLine {
  /** Without its log prefix. */
  readonly text: string;
  /** How many lines of the paste it covers. */
  readonly span: number;
}

/** Anything longer or wider comes from a file rather than a screen, and trying every join would be slow. */
const MAX_LINES = 5000;
const MAX_WIDTH = 500;
const MAX_MESSAGE_SPAN = 5;
const MAX_JSON_SPAN = 50;

/** A blank line, an object, an element of a reply, a prompt or another error. */
const NEW_RECORD = /^\s*(?:$|\{|\d+\) |\S*[>$] |\(error\)|\w*Error: |SELECT \d+ failed)/;
const TIMESTAMP = /^\[?\d{4}-\d\d-\d\d/;
const PORT = /:\d{4,5}\b/;

const WORD_PAIRS: ReadonlySet<string> = new Set(
  Object.values(MESSAGES)
    .flatMap(({ patterns }) => patterns)
    .flatMap((pattern) => pairs(pattern.toLowerCase().replace('^', '').split(' '), (a, b) => `${a} ${b}`)),
);

/** Strips log prefixes, and joins lines only where that completes a known message or a JSON record that has one. */
export function joinWrappedLines(pasted: readonly string[]): JoinedLine[] {
  const lines = pasted.map(stripLogPrefix);
  if (lines.length > MAX_LINES) return lines.map((text) => ({ text, span: 1 }));
  const joined: JoinedLine[] = [];
  for (let start = 0; start < lines.length; start += joined.at(-1)!.span) {
    let end = start + 1;
    const limit = Math.min(lines.length, start + MAX_JSON_SPAN);
    while (end < limit && !TIMESTAMP.test(pasted[end]!) && fitsScreen(lines[end - 1]!) && fitsScreen(lines[end]!))
      end += 1;
    const run = lines.slice(start, end);
    joined.push(joinJson(run) ?? joinMessage(run.slice(0, MAX_MESSAGE_SPAN)));
  }
  return joined;
}

const fitsScreen = (line: string): boolean => line.length <= MAX_WIDTH;

const joinWords = (lines: readonly string[]): string => lines.map((line) => line.trim()).join(' ');

/** Joins lines that were cut at any character. Copying drops a trailing space, so it is restored between known words. */
function joinColumns(lines: readonly string[]): string {
  const rest = pairs(lines, (above, line) => {
    const words = `${above.split(/[ "]/).at(-1)} ${/^[\w']*/.exec(line)![0]}`.toLowerCase();
    return WORD_PAIRS.has(words) ? ` ${line}` : line;
  });
  return lines[0] + rest.join('');
}

const JOINS = [joinColumns, joinWords];

/** Joins a whole record, because its fields decide whether a message is an error or the reader's data. */
function joinJson(lines: readonly string[]): JoinedLine | undefined {
  if (!lines[0]!.startsWith('{"')) return undefined;
  const span = 1 + lines.findIndex((line, at) => line.trimEnd().endsWith('}') && !/^[,}\]]/.test(lines[at + 1] ?? ''));
  if (span < 2 || !isJson(lines.slice(0, span).join(''))) return undefined;
  const texts = JOINS.map((join) => join(lines.slice(0, span)));
  const text = texts.find(matchMessage) ?? texts.find(mayContainMessage);
  return text === undefined ? undefined : { text, span };
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Extends the first line for as long as that reveals a message which starts on it. */
function joinMessage(lines: readonly string[]): JoinedLine {
  let best = { text: lines[0]!, span: 1 };
  if (best.text.trim() === '') return best;
  for (let span = 2; span <= lines.length && mayContinue(lines[span - 2]!, lines[span - 1]!); span += 1) {
    const known = matchMessage(best.text);
    // A port on a later line belongs to another connection.
    if (known && PORT.test(best.text)) break;
    const unjoined = new Set([undefined, known, ...JOINS.map((join) => matchMessage(join(lines.slice(1, span))))]);
    const texts = JOINS.map((join) => join(lines.slice(0, span)));
    const [text] = texts.filter((joined) => !unjoined.has(matchMessage(joined))).toSorted(byRank);
    if (text !== undefined && (!known || byRank(text, best.text) < 0)) best = { text, span };
  }
  return best;
}

const byRank = (a: string, b: string): number =>
  MESSAGE_IDS.indexOf(matchMessage(a)!) - MESSAGE_IDS.indexOf(matchMessage(b)!);

function mayContinue(above: string, line: string): boolean {
  const endsWithAddress = /:\d{4,5}$/.test(above) && /^[a-z]/i.test(line);
  return !endsWithAddress && !NEW_RECORD.test(line) && !STACK_FRAME.test(line.trim());
}
