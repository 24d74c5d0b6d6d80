import { toBytes } from '#engine/redis/index.ts';
import { COUNT } from '../count.ts';
import { countedPart } from '../fields.ts';
import { isNoise } from '../noise.ts';
import { closingQuote, isCutNumber, quotedBytes, unescapedBytes } from '../text.ts';
import { isWord, MAX_DEPTH, type Reading, type Value } from '../value.ts';
import { closeBracket, keyOf, openBracket, type Bracket } from './literal-bracket.ts';

/** A label before a value: `delayed:`, `const jobs =`, `=>`, or log text before a JSON object or string array. */
const LABEL =
  /^\s*(?:[^"'[{(]{0,80}?(?:=>|[=:]) +|[^"{]{1,200}(?<=[\w:=]\s*)(?=\{".*\}(?:\W{0,20}|[^"{}[\]]{0,200})$)|[\w.: -]{1,80} (?=[[(]+ ?b?["']))?/;
/** A property that was copied without the job, or the list of dependencies, around it. */
const FRAGMENT =
  /^\s*["']?(?:opt(?:ion)?s["']?: *\{|(?:processed["']?: *\{|unprocessed["']?: *\[) *(?:$|[\]}]|["'][^"':]*:))/;
const PROPERTY = /^\s*["']?\w+["']?:/;
/** A type name before a bracket: `Map(1) {`, `array:1 [`, `Array (`, `%{`, `[Object: null prototype] {`. */
const TYPE =
  /(?:<ref \*\d+> *)?(?:\[Object: null prototype\]|[%&]|[%#&]?[A-Za-z_][\w.\\]*(?:\(\d+\)|:\d+)?(?:<[\w *]+>)?) *(?=[[{(])/y;
const OBJECT = new RegExp(String.raw`^(?:${TYPE.source})?\{`);
/** Tokens without data: `... 900 more items`, `string(5)`, a trailing `Array`, the `b` before a quote. */
const FILLER = /(?:\.{3}|…)(?:\s*\d+ more \w+)?|string\(\d+\) (?=")|Array\s*$|[bBuU](?=["'])/y;
const PHP_ENTRY = /^\s*\[([^\]]*)\] => (.*)$/;
/** The placeholders that console.log prints for values it does not expand. */
const OPAQUE = /\[(?:Object|Array|Function|AsyncFunction|Circular|Getter|Setter|class|Symbol)\b[^\]]*\]/y;
const ARROW = /=>|=|:(?=[\s"'[{(]|$)/y;
const ARROW_BEHIND_QUOTE = /\s*(?:=>|:)/y;
/** An unquoted key. Go prints no space after the colon. */
const KEY = /[A-Za-z_$][\w$-]*:(?!:)/y;
const BARE = /:?[^\s,;[\]{}()"'=:]+(?::+[^\s,;[\]{}()"'=:]+)*/y;
/** A job count, whose commas and spaces don't end it. */
const BARE_COUNT = new RegExp(String.raw`${COUNT}(?![:.]\w)`, 'y');
const NIL = new Set(['null', 'nil', 'None', 'NULL', 'undefined']);
/** --quoted-json escapes everything twice except quotes, which then appear to end the string. */
const QUOTED_JSON = /(?<!\\)(?:\\{4})*\\\\(?:"(?=[^\s,:\]}])|x[0-9a-f]{2})/;
const QUOTE_IN_QUOTED_JSON = /(?<!\\)((?:\\{4})*\\\\)"/g;
/** A short line that opens an object of job counts, with no other object inside or around it. */
const FLAT_COUNTS = /^(?!.{500})[^{}]*(?<!": ?)\{(?=[^{}]*\b(?:wait(?:ing)?|active)["']?: *\d)[^{}]*(?:\}[^{}]*)?$/i;
/** The most lines that one wrapped string may span. */
const MAX_WRAPPED_LINES = 50;

/** Leniently parses arrays and objects from JSON, JavaScript, Python, Ruby, Elixir, Go or PHP, even if truncated. */
export function parseLiteral(lines: readonly string[], at: number, end: number): Reading | undefined {
  if (FRAGMENT.test(lines[at]!)) return new LiteralParser(lines, at, end).readProperties();
  return beginsLiteral(lines[at]!) ? new LiteralParser(lines, at, end).read(labelOf(lines[at]!).length) : undefined;
}

const labelOf = (text: string): string => LABEL.exec(text)?.[0] ?? '';

/** Whether an object, with or without a type name, directly follows whatever is recognised as the line's label. */
export const hasReadableLabel = (text: string): boolean => OBJECT.test(text.slice(labelOf(text).length));

/** Matches an opening such as `[` or `Array (`, or the middle of an array: `"a",`. */
function beginsLiteral(text: string): boolean {
  const label = labelOf(text);
  const rest = text.slice(label.length, label.length + 200);
  // Rule out parentheses in prose, and log tags such as `[worker-3] job 17 done`.
  if (/^(?:\w+ \([a-z]|\[[\d./:-]*[a-z][\w./:-]*\] +[a-z\d])/i.test(rest)) return false;
  // In `Waiting (12,400)`, the parentheses hold a count.
  if (countedPart(/^\W*([\w -]+?):? *\(\d/.exec(text.slice(0, 200))?.[1] ?? '')) return false;
  // A function call in source code is not a type name.
  if (/^(?:[a-z]\w*\.[a-z]\w*|print\w*)\(|^\w+\(.*\);$/.test(rest)) return false;
  TYPE.lastIndex = 0;
  return (
    /^(?:[[{]|\((?=\s*(?:["'\d[{(b]|$))|Array\s*$)/.test(rest) ||
    TYPE.test(rest) ||
    /^\s*(?:"[^]*"|'[^]*')\s*[,\]}]\s*$/.test(text)
  );
}

class LiteralParser {
  readonly #lines: readonly string[];
  readonly #end: number;
  readonly #root: Bracket;
  #open: Bracket;
  #outer: Bracket[] = [];
  #line: number;
  #text = '';
  #at = 0;
  /** The number of open brackets beyond {@link MAX_DEPTH}. */
  #ignored = 0;
  #isQuotedJson = false;
  #beginsInside = false;
  #isCut = false;
  /** The object whose opening brace was not pasted. */
  #implied: Bracket | undefined;

  constructor(lines: readonly string[], at: number, end: number) {
    this.#lines = lines;
    this.#end = end;
    this.#line = at;
    this.#root = openBracket('', '', at);
    this.#open = this.#root;
  }

  readProperties(): Reading {
    this.#enter('{', '');
    this.#implied = this.#open;
    return this.read(0);
  }

  read(start: number): Reading {
    this.#goTo(this.#line, start);
    for (let next: number | undefined = this.#line; next !== undefined; next = this.#nextLine()) {
      if (next !== this.#line) this.#goTo(next, 0);
      this.#readLine();
    }
    while (this.#open !== this.#root) this.#close();
    const { items, line } = this.#root;
    const isOne = this.#beginsInside || items.some(isWord);
    return {
      values: isOne ? [{ kind: 'list', items, line }] : items,
      end: this.#line + 1,
      cut: this.#isCut ? 'end' : undefined,
    };
  }

  #goTo(line: number, at: number): void {
    const text = this.#lines[line]!;
    this.#line = line;
    this.#at = at;
    this.#isQuotedJson = text.includes(String.raw`\\`) && /^[^'"]*"/.test(text) && QUOTED_JSON.test(text);
    this.#text = this.#isQuotedJson ? text.replaceAll(QUOTE_IN_QUOTED_JSON, String.raw`$1\"`) : text;
  }

  /** Continues while a bracket is open or the next line starts another value without a label. */
  #nextLine(): number | undefined {
    let next = this.#line + 1;
    while (next < this.#end && this.#lines[next]!.trim() === '') next += 1;
    if (next >= this.#end || (this.#open === this.#root && isNoise(this.#lines[next]!))) return undefined;
    if (this.#lines[next]!.startsWith('```') || this.#isCutBefore(next)) return undefined;
    if (this.#open === this.#implied)
      return /,\s*$/.test(this.#text) && PROPERTY.test(this.#lines[next]!) ? next : undefined;
    if (this.#open !== this.#root || /^\s*[\]})]/.test(this.#lines[next]!)) return next;
    // Stop before a labelled value so that it is parsed separately. Otherwise, its label would be read as a key.
    return beginsLiteral(this.#lines[next]!) && labelOf(this.#lines[next]!).trim() === '' ? next : undefined;
  }

  /** Whether a line starts new counts while earlier ones are still open, as it does when a pager has cut them short. */
  #isCutBefore(next: number): boolean {
    if (this.#outer.length !== 1 || this.#open.bracket !== '{' || /^\s/.test(this.#lines[next]!)) return false;
    return FLAT_COUNTS.test(this.#lines[next]!) && FLAT_COUNTS.test(this.#lines[this.#open.line]!);
  }

  #readLine(): void {
    const [, key, value] = (this.#open.bracket === '(' && PHP_ENTRY.exec(this.#text)) || [];
    if (key !== undefined && value !== undefined) {
      this.#open.key = toBytes(key);
      if (!value.endsWith('Array')) this.#add({ kind: 'text', bytes: toBytes(value), line: this.#line });
      return;
    }
    while (this.#at < this.#text.length && !this.#isAtRemark()) this.#readToken();
  }

  /** Whether the rest of the line is log text: `added {"id":"17"} to mail`. */
  #isAtRemark(): boolean {
    const last = this.#open === this.#root ? this.#root.items.at(-1) : undefined;
    return last !== undefined && !isWord(last) && /^ [a-z][^"'[{(]*$/i.test(this.#text.slice(this.#at, this.#at + 200));
  }

  #readToken(): void {
    const char = this.#text[this.#at]!;
    if (char === ' ' || char === '\t') this.#at += 1;
    else if (char === '"' || char === "'") this.#readQuoted();
    else if (char === ',' || char === ';') {
      this.#at += 1;
      this.#open.isFresh = this.#open.hasComma = true;
    } else if (char === '[' || char === '{' || char === '(') {
      if (this.#take(TYPE)) return;
      const opaque = this.#take(OPAQUE);
      if (opaque) this.#add({ kind: 'bare', bytes: toBytes(opaque), line: this.#line });
      else this.#enter(char, '');
    } else if (char === ']' || char === '}' || char === ')') {
      this.#at += 1;
      this.#leave();
    } else this.#readBare();
  }

  #readBare(): void {
    const isNumber = this.#text[this.#at]! >= '0' && this.#text[this.#at]! <= '9';
    if (!isNumber && this.#readSign()) return;
    const word = (countedPart(this.#open.key ?? '') && this.#take(BARE_COUNT)) || this.#take(BARE);
    if (!word) this.#at += 1;
    else this.#add({ kind: NIL.has(word) ? 'nil' : 'bare', bytes: toBytes(word), line: this.#line });
  }

  /** Consumes a key, type name, filler or arrow, and returns whether it found one. */
  #readSign(): boolean {
    const { bracket, type: holder, entries, isFresh, key } = this.#open;
    const isMap = bracket === '{' || (bracket !== '' && /^map/i.test(holder));
    const found = isMap && key === undefined && (isFresh || entries.length > 0) ? this.#take(KEY) : undefined;
    if (found !== undefined) {
      this.#open.key = found.slice(0, -1);
      return true;
    }
    const filling = this.#take(FILLER);
    this.#isCut ||= /^(?:\.{3}|…)/.test(filling ?? '');
    if (filling !== undefined) return true;
    const type = this.#take(TYPE);
    if (type !== undefined) this.#enter(this.#text[this.#at]!, type);
    else if (this.#take(ARROW) !== undefined) this.#makeKey();
    else return false;
    return true;
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const [found] = pattern.exec(this.#text) ?? [];
    if (found !== undefined) this.#at = pattern.lastIndex;
    return found;
  }

  #readQuoted(): void {
    const close = closingQuote(this.#text, this.#at);
    if (close === -1) this.#readBroken();
    else {
      this.#addText(quotedBytes(this.#text, this.#at, close), this.#line);
      this.#at = close + 1;
    }
    if (this.#take(ARROW_BEHIND_QUOTE)) this.#makeKey();
  }

  /** Reads a string with no closing quote on its line, because it was wrapped or truncated. */
  #readBroken(): void {
    const line = this.#line;
    const quote = this.#text[this.#at]!;
    const most = Math.min(this.#end, line + MAX_WRAPPED_LINES);
    let text = this.#text.slice(this.#at);
    let close = -1;
    const parts = [text];
    for (let next = line + 1; close === -1 && next < most && !this.#isCutBefore(next); next += 1) {
      text = quote + this.#lines[next]!;
      close = closingQuote(text, 0);
      parts.push(text.slice(1));
      if (close === -1) continue;
      this.#line = next;
      this.#text = this.#lines[next]!;
    }
    if (close === -1 && isCutNumber(parts[0]!)) {
      this.#add({ kind: 'gap', bytes: '', line });
      this.#isCut = true;
    } else {
      const whole = close === -1 ? parts[0]! : parts.join('').slice(0, close - text.length);
      this.#addText(quotedBytes(whole, 0, whole.length), line);
    }
    this.#at = close === -1 ? this.#text.length : close;
  }

  /** Turns the last item into the key of the next value. */
  #makeKey(): void {
    const last = this.#open.items.pop();
    if (last) this.#open.key = keyOf(last);
  }

  #addText(bytes: string, line: number): void {
    this.#add({ kind: 'text', bytes: this.#isQuotedJson ? unescapedBytes(bytes) : bytes, line });
  }

  #add(value: Value): void {
    const open = this.#open;
    if (open.key === undefined) open.items.push(value);
    else open.entries.push([open.key, value]);
    open.key = undefined;
    open.isFresh = false;
  }

  #enter(bracket: string, type: string): void {
    this.#at += 1;
    if (this.#outer.length === MAX_DEPTH) {
      this.#ignored += 1;
      return;
    }
    this.#outer.push(this.#open);
    this.#open = openBracket(bracket, type, this.#line);
  }

  #leave(): void {
    if (this.#ignored > 0) this.#ignored -= 1;
    else if (this.#open === this.#root) this.#beginsInside = true;
    else this.#close();
  }

  #close(): void {
    const value = closeBracket(this.#open);
    this.#open = this.#outer.pop()!;
    this.#add(value);
  }
}
