/** Divides code into strings, comments, regular expressions and the rest, which each have their own rules. */
import { parser } from '@lezer/javascript';
import type { ProgramFile } from '#engine/runtime/index.ts';
import type { SyntaxNode } from './owners.ts';

export interface Range {
  readonly from: number;
  readonly to: number;
}

export interface Edit extends Range {
  readonly text: string;
}

/** What lies between the strings. `unreadable` has a syntax error, so it may be pasted text rather than code. */
export interface Span extends Range {
  readonly kind: 'comment' | 'pattern' | 'code' | 'unreadable';
}

export interface ParsedCode {
  readonly source: string;
  /** The source, with spaces in place of its comments. */
  readonly code: string;
  /** In order, including those inside a template. */
  readonly strings: readonly SyntaxNode[];
  /** The nodes that can read a value by its name. */
  readonly reads: readonly SyntaxNode[];
  readonly spans: readonly Span[];
}

const READS = new Set(['VariableName', 'MemberExpression', 'CallExpression', 'PatternProperty', 'ImportDeclaration']);
const REGEXP_CALL = /(?<=\bRegExp\(\s*(?:String\.raw)?)/y;
/** A pasted setting whose value starts with a slash is not a regular expression. */
const SETTING_VALUE = /(?<=^(?:export )?[A-Z][A-Z\d_]*=)/my;

/** Parses JavaScript, TypeScript or JSON, even with syntax errors. */
export function parseCode({ name: fileName, source }: ProgramFile): ParsedCode {
  const strings: SyntaxNode[] = [];
  const reads: SyntaxNode[] = [];
  const spans: Span[] = [];
  const blanks: Edit[] = [];
  /** Where the latest span or string ends. */
  let end = 0;
  let hasError = false;
  const skipTo = (from: number, to: number): void => {
    if (from > end) spans.push({ kind: hasError ? 'unreadable' : 'code', from: end, to: from });
    end = Math.max(end, to);
    hasError = false;
  };
  const addComment = (from: number, to: number): void => {
    const isLine = source[from + 1] === '/';
    const last = spans.at(-1);
    // The lines of a private key can be separate comments.
    const continues = isLine && last?.kind === 'comment' && last.to === end && source.slice(end, from).trim() === '';
    if (continues) end = to;
    else skipTo(from, to);
    const isClosed = !isLine && source.endsWith('*/', to);
    spans.push({ kind: 'comment', from: continues ? spans.pop()!.from : from + 2, to: isClosed ? to - 2 : to });
    blanks.push({ from, to, text: ' '.repeat(to - from) });
  };
  parser
    .configure({ dialect: 'ts', top: fileName.endsWith('.json') ? 'SingleExpression' : 'Script' })
    .parse(source)
    .iterate({
      enter(cursor) {
        const { name, from, to } = cursor;
        const isString = name === 'String' || name === 'TemplateString';
        REGEXP_CALL.lastIndex = from;
        SETTING_VALUE.lastIndex = from;
        if ((name === 'RegExp' && !SETTING_VALUE.test(source)) || (isString && REGEXP_CALL.test(source))) {
          skipTo(from, to);
          spans.push({ kind: 'pattern', from, to });
          return false;
        }
        if (READS.has(name)) reads.push(cursor.node);
        else if (isString) {
          skipTo(from, to);
          strings.push(cursor.node);
        } else if (name.endsWith('Comment')) {
          // A URL that was pasted without quotes is not a comment.
          if (/^[a-z]:\/\/\S/.test(source.slice(from - 2, from + 3)) && from >= end) hasError = true;
          else addComment(from, to);
        } else hasError ||= cursor.type.isError;
        return true;
      },
    });
  skipTo(source.length, source.length);
  return { source, code: applyEdits(source, blanks), strings, reads, spans };
}

/** @param edits in order, and not overlapping */
export function applyEdits(source: string, edits: readonly Edit[]): string {
  let result = '';
  let end = 0;
  for (const { from, to, text } of edits) {
    result += source.slice(end, from) + text;
    end = to;
  }
  return result + source.slice(end);
}
