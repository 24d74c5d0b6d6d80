import { closingQuote } from '../text.ts';
import { isWord, MAX_DEPTH, type Cut, type Reading, type Value } from '../value.ts';
import { parseScalar } from './scalar.ts';

/** `1)` marks an array, `1~` a set and `1#` a map. */
const MARKER = /\s*(\d{1,9})([)~#])(?=\s|$)/y;
/** Markers for omitted lines. */
const OMISSION = /^\s*(?:[[(<]\s*)?(?:\.{2,}|…|snip)/i;

/** An array or map that is still open. */
interface Level {
  readonly value: Value;
  add(value: Value): void;
  /** The column where its markers end. */
  column: number;
  /** The expected number of its next element. */
  next: number;
}

/**
 * Parses redis-cli's numbered output: `1) "a"`, `2) 1) "b"`, `3~ "c"`, `4# "field" => "value"`. Nesting follows the
 * indentation or, if that was lost, the numbering.
 */
export function parseNumbered(lines: readonly string[], at: number, end: number): Reading | undefined {
  if (!isNumbered(lines[at]!)) return undefined;
  return new NumberedParser(lines, at, end, false).read() ?? new NumberedParser(lines, at, end, true).read();
}

export function isNumbered(text: string): boolean {
  MARKER.lastIndex = 0;
  return MARKER.test(text);
}

class NumberedParser {
  readonly #lines: readonly string[];
  readonly #at: number;
  readonly #end: number;
  readonly #isFlushLeft: boolean;
  readonly #levels: Level[] = [];
  #isNested = false;
  #cut: Cut | undefined;

  constructor(lines: readonly string[], at: number, end: number, isFlushLeft: boolean) {
    this.#lines = lines;
    this.#at = at;
    this.#end = end;
    this.#isFlushLeft = isFlushLeft;
  }

  /** Returns undefined if the numbering only makes sense with the indentation ignored. */
  read(): Reading | undefined {
    let hasIndent = this.#isFlushLeft;
    let end = this.#at;
    for (let line = this.#at; line < this.#end; line += 1) {
      const text = this.#lines[line]!;
      MARKER.lastIndex = 0;
      const first = MARKER.exec(text);
      if (!first) {
        if (OMISSION.test(text)) this.#cut = 'end';
        else if (/^\s+"/.test(text) && text.indexOf('"') >= this.#levels.at(-1)!.column) {
          // iredis gives a field and its value one number.
          this.#levels.at(-1)!.add(parseScalar(text.trim(), line));
          end = line + 1;
        } else if (text.trim() !== '') break;
        continue;
      }
      if (this.#cut) this.#cut = 'middle';
      const number = Number(first[1]);
      const column = MARKER.lastIndex;
      hasIndent ||= this.#levels.length > 1 && column > this.#levels[0]!.column;
      const depth = this.#depthOf(number, column);
      if (depth === undefined) {
        if (this.#isNested && !hasIndent && number > 1) return undefined;
        break;
      }
      this.#levels.length = Math.min(this.#levels.length, depth + 1);
      line = this.#readLine(line, first);
      end = line + 1;
    }
    return { values: [this.#levels[0]!.value], end, cut: this.#cut };
  }

  /** Returns the depth of the array that this element continues, or undefined if it starts a new reply. */
  #depthOf(number: number, column: number): number | undefined {
    const levels = this.#levels;
    // Fast path for long, flat arrays.
    if (levels.length === 0 || (levels.length === 1 && levels[0]!.next === number)) return 0;
    if (number === 1) return undefined;
    const distance = (at: number): number => Math.abs(levels[at]!.column - column);
    const candidates = [...levels.keys()].filter((at) => levels[at]!.next === number);
    if (this.#isFlushLeft) return candidates.at(-1);
    if (candidates.length > 0) return candidates.reduce((best, at) => (distance(at) <= distance(best) ? at : best));
    const inColumn = levels.findLastIndex((level) => level.column === column);
    const place = Math.max(inColumn, 0);
    return levels[place]!.next <= number ? place : undefined;
  }

  /** Returns the index of the element's last line. */
  #readLine(line: number, first: RegExpExecArray): number {
    const text = this.#lines[line]!;
    let isFirst = true;
    let start = 0;
    for (let marker: RegExpExecArray | null = first; marker; marker = MARKER.exec(text)) {
      start = MARKER.lastIndex;
      const number = Number(marker[1]);
      const level = isFirst && this.#levels.length > 0 ? this.#levels.at(-1)! : this.#open(line, start, marker[2]!);
      isFirst = false;
      if (number > level.next && marker[2] !== '#') this.#addGaps(level, number, line);
      level.next = number + 1;
      level.column = start;
      if (marker[2] === '#') {
        start = this.#readKey(text, start, line);
        MARKER.lastIndex = start;
      }
      if (this.#levels.length === MAX_DEPTH) break;
    }
    const [value, last] = scalarAt(this.#lines, line, start, this.#end);
    if (value.kind === 'gap') this.#cut = 'end';
    this.#levels.at(-1)!.add(value);
    return last;
  }

  /** Pads omitted elements so that members and scores stay aligned. */
  #addGaps(level: Level, number: number, line: number): void {
    this.#cut = 'middle';
    const gap: Value = { kind: 'gap', bytes: '', line };
    if (level.next % 2 === 0) level.add(gap);
    if (number % 2 === 0) level.add(gap);
  }

  #open(line: number, column: number, sign: string): Level {
    const level = sign === '#' ? mapLevel(line, column) : arrayLevel(line, column);
    const outer = this.#levels.at(-1);
    outer?.add(level.value);
    this.#isNested ||= outer !== undefined;
    this.#levels.push(level);
    return level;
  }

  /** Reads `"field" => ` and returns the column where the value starts. */
  #readKey(text: string, start: number, line: number): number {
    const from = start + 1;
    const close = text[from] === '"' ? closingQuote(text, from) : text.indexOf(' => ', from) - 1;
    const end = close < from ? text.length : close + 1;
    this.#levels.at(-1)!.add(parseScalar(text.slice(from, end), line));
    return text.startsWith(' => ', end) ? end + 3 : end;
  }
}

function arrayLevel(line: number, column: number): Level {
  const items: Value[] = [];
  return { value: { kind: 'list', items, line }, add: (value) => void items.push(value), column, next: 1 };
}

/** `add` takes keys and values alternately. */
function mapLevel(line: number, column: number): Level {
  const entries: [string, Value][] = [];
  let key: string | undefined;
  const add = (value: Value): void => {
    if (key === undefined) key = isWord(value) ? value.bytes : '';
    else {
      entries.push([key, value]);
      key = undefined;
    }
  };
  return { value: { kind: 'dict', entries, line }, add, column, next: 1 };
}

/** Reads the element at a column, joining lines that the terminal wrapped. */
function scalarAt(lines: readonly string[], line: number, start: number, end: number): [value: Value, last: number] {
  const text = lines[line]!.slice(start).trim();
  if (!text.startsWith('"') || closingQuote(text, 0) !== -1) return [parseScalar(text, line), line];
  let last = line;
  while (last + 1 < end && lines[last + 1]!.trim() !== '' && !isNumbered(lines[last + 1]!)) last += 1;
  const whole = [text, ...lines.slice(line + 1, last + 1)].join('');
  return [parseScalar(whole, line), last];
}
