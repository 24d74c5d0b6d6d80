/** Replaces the secrets in code, and leaves every other character as it is. */
import type { ProgramFile } from '#engine/runtime/index.ts';
import { followsIdName } from './keys.ts';
import { findOwners, type SyntaxNode } from './owners.ts';
import { applyEdits, parseCode, type Edit, type ParsedCode, type Range } from './parse.ts';
import type { Cleaned, Removal } from './placeholders.ts';
import { isIdName, isSecretInCode, isSecretName } from './recognise.ts';
import type { TextCleaner } from './text.ts';

interface Literal {
  readonly node: SyntaxNode;
  /** The text between its quotes, which a template has in several runs around its interpolations. */
  readonly runs: readonly Range[];
  /** The name that makes it a secret. */
  readonly name: string | undefined;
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

/** Tells the cleaner about each string that a file names as a secret or as an id. */
export function scanCode(file: ProgramFile, cleaner: TextCleaner): ScannedCode {
  const parsed = parseCode(file);
  const { source, code } = parsed;
  const literals = parsed.strings.map((node) => {
    const runs = findRuns(node, source);
    const value = runs.map(({ from, to }) => source.slice(from, to)).join('');
    const { names: owners, compared, isPart } = findOwners(node, code);
    const names = compared ? [compared] : owners;
    const isLabel = (isPart || runs.length > 1) && LABEL.test(value);
    const name = isLabel ? undefined : names.find((owner) => isSecretInCode(owner, value));
    if (name && runs.length === 1) replaceValue(value, name, cleaner);
    if (name && compared) cleaner.compared.add(value);
    if (!name && value.length >= 16 && (names.some(isIdName) || followsIdName(code, node.from + 1)))
      cleaner.keepId(value);
    return { node, runs, name, isCompared: compared !== undefined && isSecretName(compared) };
  });
  return { ...parsed, literals };
}

function replaceValue(value: string, name: string, { placeholders }: TextCleaner): string {
  const [scheme] = AUTH_SCHEME.exec(value)!;
  return scheme + placeholders.replace(value.slice(scheme.length), { kind: 'value', name });
}

export function cleanCode({ source, code, literals, spans }: ScannedCode, cleaner: TextCleaner): Cleaned {
  const edits: Edit[] = [];
  const removals: Removal[] = [];
  const cleanRuns = (runs: readonly Range[], kind: 'string' | 'comment' | 'pattern' | 'code' = 'string'): void => {
    const text = runs.map(({ from, to }) => source.slice(from, to)).join(HOLE);
    const cleaned = cleaner[kind](text);
    if (cleaned.source === text) return;
    const texts = runs.length > 1 ? cleaned.source.split(HOLE) : [cleaned.source];
    edits.push(...runs.map((run, index) => ({ ...run, text: texts[index] ?? '' })));
    removals.push(...cleaned.removals);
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
    const name = literal.name ?? findRepeatedSecret(literal, source, cleaner);
    if (name === undefined && isNested) cleanRuns(runs);
    else if (name === undefined) joined.push(...runs);
    else
      for (const run of runs) {
        const secret = source.slice(run.from, run.to);
        const text = runs.length > 1 && LABEL.test(secret) ? secret : replaceValue(secret, name, cleaner);
        edits.push({ ...run, text });
        if (text !== secret) removals.push({ kind: 'value', name });
      }
  }
  cleanRuns(joined);
  for (const span of spans) cleanRuns([span], span.kind === 'unreadable' ? 'string' : span.kind);
  return { source: applyEdits(source, edits), removals };
}

/** A string that equals a secret must go on equalling it. A plain word may be a coincidence, unless the code compares it. */
function findRepeatedSecret({ runs, isCompared }: Literal, source: string, cleaner: TextCleaner): string | undefined {
  const value = source.slice(runs[0]!.from, runs[0]!.to);
  const removal = runs.length === 1 ? cleaner.placeholders.removalOf(value) : undefined;
  if (removal?.kind !== 'value') return undefined;
  const isDistinctive = value.length >= 6 && /[^a-z]/.test(value);
  return isDistinctive || isCompared || cleaner.compared.has(value) ? removal.name : undefined;
}

function findRuns(node: SyntaxNode, source: string): Range[] {
  const isClosed = node.to - node.from > 1 && source[node.to - 1] === source[node.from];
  const holes = node.getChildren('Interpolation');
  return [node.from + 1, ...holes.map(({ to }) => to)].map((from, index) => ({
    from,
    to: holes[index]?.from ?? Math.max(from, isClosed ? node.to - 1 : node.to),
  }));
}
