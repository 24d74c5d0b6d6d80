/** Replaces the secrets in code, and leaves every other character as it is. */
import { hasCredential } from '#engine/diagnosis/index.ts';
import { PLACEHOLDER } from '#lib/url-login.ts';
import { followsIdName } from './keys.ts';
import { findOwners, type SyntaxNode } from './owners.ts';
import { applyEdits, type Edit, type ParsedCode, type Range } from './parse.ts';
import type { Cleaned, Write } from './placeholders.ts';
import { isIdName, isSecretInCode, isSecretName } from './recognise.ts';
import type { TextScanner } from './text.ts';

interface Literal {
  readonly node: SyntaxNode;
  /** The text between its quotes, which a template has in several runs around its interpolations. */
  readonly runs: readonly Range[];
  /** Whether the name that holds it makes it a secret. */
  readonly isNamed: boolean;
  /** Whether it is compared with something that has a secret's name. */
  readonly isCompared: boolean;
}

export interface ScannedCode extends ParsedCode {
  readonly literals: readonly Literal[];
}

/** Text that only labels or separates the parts of a value, such as `Bearer ` or `worker-`. */
const LABEL = /^[\W_]*(?:[a-z]+[\W_]+)*$/i;
/** It stays in front of a token, because code adds and removes it. */
const AUTH_SCHEME = /^(?:bearer|basic|token) (?=\S)|^/i;
const JOINS = /^\s*\+(?:[^;,+]+\+)?\s*$/;
/** Stands in for an interpolation, so that a template can be cleaned as one text. */
const HOLE = '${_}';
/** The text of a comment's line, without its indent and its markers. */
const COMMENT_LINE = /^([\t /*]*)(.*)$/gm;

/** Tells the scanner about each string that a file names as a secret or as an id. */
export function scanCode(parsed: ParsedCode, scanner: TextScanner): ScannedCode {
  const { source, code } = parsed;
  const literals = parsed.strings.map((node) => {
    const runs = findRuns(node, source);
    const value = runs.map(({ from, to }) => source.slice(from, to)).join('');
    const { names: owners, compared, isPart } = findOwners(node, code);
    const names = (compared ? [compared] : owners).map((name) => scanner.roleOf(name));
    const isLabel = (isPart || runs.length > 1) && LABEL.test(value);
    const isNamed = !isLabel && names.some((owner) => isSecretInCode(owner, value));
    if (isNamed && runs.length === 1) markValue(value, scanner);
    if (isNamed && compared) scanner.compared.add(value);
    if (!isNamed && value.length >= 8 && (names.some(isIdName) || followsIdName(code, node.from + 1)))
      scanner.keepId(value);
    return { node, runs, isNamed, isCompared: compared !== undefined && isSecretName(names[0]!) };
  });
  return { ...parsed, literals };
}

function markValue(value: string, { markers }: TextScanner): string {
  const [scheme] = AUTH_SCHEME.exec(value)!;
  return scheme + markers.mark(value.slice(scheme.length));
}

export function cleanCode({ source, code, literals, spans }: ScannedCode, scanner: TextScanner, write: Write): Cleaned {
  const edits: Edit[] = [];
  let hasSuspectComment = false;
  const cleanRuns = (runs: readonly Range[], kind: 'string' | 'comment' | 'pattern' | 'code' = 'string'): void => {
    const text = runs.map(({ from, to }) => source.slice(from, to)).join(HOLE);
    const marked = scanner[kind](text);
    const cleaned = kind === 'comment' ? dropSuspectLines(marked, scanner) : marked;
    hasSuspectComment ||= cleaned !== marked;
    if (cleaned === text) return;
    const texts = runs.length > 1 ? cleaned.split(HOLE) : [cleaned];
    edits.push(...runs.map((run, index) => ({ ...run, text: texts[index] ?? '' })));
  };

  let end = 0;
  /** Strings that are joined with `+`, and may make up one URL. */
  let joined: Range[] = [];
  for (const literal of literals) {
    const { node, runs } = literal;
    const isNested = node.from < end;
    if (!isNested && !JOINS.test(code.slice(end, node.from))) {
      cleanRuns(joined);
      joined = [];
    }
    end = Math.max(end, node.to);
    if (literal.isNamed || repeatsSecret(literal, source, scanner))
      for (const run of runs) {
        const secret = source.slice(run.from, run.to);
        if (runs.length === 1 || !LABEL.test(secret)) edits.push({ ...run, text: markValue(secret, scanner) });
      }
    else if (isNested) cleanRuns(runs);
    else joined.push(...runs);
  }
  cleanRuns(joined);
  for (const span of spans) cleanRuns([span], span.kind === 'unreadable' ? 'string' : span.kind);

  const written = edits
    .toSorted((a, b) => a.from - b.from)
    .map((edit) => ({ ...edit, text: write(edit.text, (secret) => findLine(source, secret, edit.from)) }));
  return {
    source: applyEdits(source, written),
    dropped: hasSuspectComment ? ['comments that look like credentials'] : [],
  };
}

/**
 * A comment can't change the run, so a suspect line goes whole. It is also judged as it was written, because a marker
 * can hide the word that gives the rest away.
 */
const dropSuspectLines = (marked: string, { markers }: TextScanner): string =>
  marked.replaceAll(COMMENT_LINE, (line, start: string, words: string) =>
    hasCredential(markers.resolve(words, ({ text }) => text)) || hasCredential(words)
      ? start + PLACEHOLDER + line.slice(line.trimEnd().length)
      : line,
  );

const findLine = (source: string, text: string, from: number): number =>
  source.slice(0, source.indexOf(text, from)).split(/\r\n?|\n/).length;

/** A string that equals a secret must go on equalling it. A plain word may be a coincidence, unless the code compares it. */
function repeatsSecret({ runs, isCompared }: Literal, source: string, scanner: TextScanner): boolean {
  const value = source.slice(runs[0]!.from, runs[0]!.to);
  if (runs.length > 1 || !scanner.markers.isKnown(value)) return false;
  const isDistinctive = value.length >= 6 && /[^a-z]/.test(value);
  return isDistinctive || isCompared || scanner.compared.has(value);
}

function findRuns(node: SyntaxNode, source: string): Range[] {
  const isClosed = node.to - node.from > 1 && source[node.to - 1] === source[node.from];
  const holes = node.getChildren('Interpolation');
  return [node.from + 1, ...holes.map(({ to }) => to)].map((from, index) => ({
    from,
    to: holes[index]?.from ?? Math.max(from, isClosed ? node.to - 1 : node.to),
  }));
}
