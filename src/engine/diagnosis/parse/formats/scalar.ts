import { toBytes } from '#engine/redis/index.ts';
import type { Command } from '../commands/command.ts';
import { isCount } from '../count.ts';
import { returnsScalar, shapeOf } from '../shape.ts';
import { closingQuote, isCutNumber, numberIn, quotedBytes } from '../text.ts';
import type { Reading, Value } from '../value.ts';
import type { FormatParser } from './format.ts';

const TYPED = /^\s*\((?:nil|integer|double|true|false|error|empty [a-z ]+)\)/;
/** An error from redis-cli, in any output mode, or from a client library. */
const ERROR =
  /^\s*(?:ERROR,"|error:"|\(error\) |[\w.:]*Error: |\{:error, .*: ")?((?:ERR|WRONGTYPE|NOAUTH|NOPERM|MOVED|LOADING|BUSY|CROSSSLOT|READONLY|OOM|Could not connect) .*?)"?\}*$/;

/** A value in a language's REPL: `b'17'`, `=> "17"`, `{:ok, 1532}`. */
const SHOWN = /^(?:=>? |\{:ok, |(?=[bu]?'))("[^]*"|[bu]?'[^']*'|[\w.+-]+)\}?$/;

const QUOTED = /^"[^"\\]*(?:\\.[^"\\]*)*"$/;
/** A number at the start of a line, unless it numbers an element, as in `1) "a"`. */
const LEADING_NUMBER = /^-?\d+(?!\d|[)#~] )/;

/** Whether a line starts with one of redis-cli's type labels, such as `(integer)`. */
export const isTypedScalar = (line: string): boolean => TYPED.test(line);
export const isQuoted = (text: string): boolean => QUOTED.test(text);

/** Parses a one-line reply that identifies itself: an error, a typed value or a REPL result. */
export const parseMarkedScalar: FormatParser = (lines, at, _end, command) => {
  const text = lines[at]!.trim();
  const [, error] = ERROR.exec(text.slice(0, 1000)) ?? [];
  if (error !== undefined) return oneLine({ kind: 'error', bytes: toBytes(error), line: at });
  if (TYPED.test(text)) return oneLine(parseScalar(text, at));
  const shown = command?.isRaw ? undefined : SHOWN.exec(text)?.[1];
  return shown === undefined ? undefined : oneLine(parseNullable(shown, at, command));
};

/** Parses the reply to a command that is known to return one value. */
export const parseExpectedScalar: FormatParser = (lines, at, _end, command) => {
  if (!command || !returnsScalar(command.words)) return undefined;
  const text = lines[at]!.trim();
  const beginsWithCount = shapeOf(command.words) === 'count' && (isCount(text) || LEADING_NUMBER.test(text));
  const isNumber = numberIn(text) !== undefined;
  if (command.isRaw || isNumber || beginsWithCount) return oneLine({ kind: 'text', bytes: toBytes(text), line: at });
  return QUOTED.test(text) ? oneLine(parseScalar(text, at)) : undefined;
};

/** Like {@link parseScalar}, but also accepts the spellings of nil used by --json, --csv and client libraries. */
export function parseNullable(text: string, line: number, command: Command | undefined): Value {
  const isNull = command?.isRaw === false && /^(?:null|NULL|nil|None)$/.test(text);
  return isNull ? { kind: 'nil', bytes: '', line } : parseScalar(text, line);
}

export const oneLine = (value: Value): Reading => ({ values: [value], end: value.line + 1 });

/** Parses one scalar: `"text"`, `b'text'`, `(integer) 1`, `(nil)`, `(error) ERR …` or `OK`. */
export function parseScalar(text: string, line: number): Value {
  const start = /^[bu]?'.*'$/.test(text) ? text.indexOf("'") : 0;
  if (text[start] === '"' || text[start] === "'") {
    const close = closingQuote(text, start);
    if (close === -1 && isCutNumber(text)) return { kind: 'gap', bytes: '', line };
    return { kind: 'text', bytes: quotedBytes(text, start, close === -1 ? text.length : close), line };
  }
  const [, type = '', rest = ''] = /^\(([a-z ]{3,20})\)(?: (.*))?$/.exec(text) ?? [];
  if (type === 'nil') return { kind: 'nil', bytes: '', line };
  if (type.startsWith('empty ')) return { kind: 'list', items: [], line };
  if (type === 'error') return { kind: 'error', bytes: toBytes(rest), line };
  const isTyped = type === 'integer' || type === 'double' || type === 'big number';
  return { kind: isTyped ? 'bare' : 'text', bytes: toBytes(isTyped ? rest : text), line };
}
