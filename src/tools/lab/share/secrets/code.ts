import { parser } from '@lezer/javascript';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { findCompared, findOwners, type SyntaxNode } from './owners.ts';
import type { Cleaned, Placeholders, Removal } from './placeholders.ts';
import { isSecret, isSecretName } from './recognise.ts';
import { cleanText } from './text.ts';

interface Range {
  readonly from: number;
  readonly to: number;
}

interface Literal {
  readonly node: SyntaxNode;
  /** The text between its quotes, which a template has in several runs around its interpolations. */
  readonly runs: readonly Range[];
  /** The name that makes it a secret. */
  readonly name: string | undefined;
}

export interface ParsedCode {
  readonly source: string;
  /** The source, with spaces in place of its comments. */
  readonly code: string;
  readonly literals: readonly Literal[];
}

/** Text that only labels or separates the parts of a value, such as `Bearer ` or `worker-`. */
const LABEL = /^[\W_]*(?:[a-z]+[\W_]+)*$/i;
const JOINS = /^\s*\+(?:[^;,+]+\+)?\s*$/;
/** Stands in for an interpolation, so that a template can be cleaned as one text. */
const HOLE = '${_}';

/** Parses JavaScript, TypeScript or JSON, even with syntax errors, and gives each secret string its placeholder. */
export function findSecrets({ name: fileName, source }: ProgramFile, placeholders: Placeholders): ParsedCode {
  const nodes: SyntaxNode[] = [];
  const comments: (Range & { text: string })[] = [];
  parser
    .configure({ dialect: 'ts', top: fileName.endsWith('.json') ? 'SingleExpression' : 'Script' })
    .parse(source)
    .iterate({
      enter({ name, node, from, to }) {
        if (name === 'String' || name === 'TemplateString') nodes.push(node);
        if (name.endsWith('Comment')) comments.push({ from, to, text: ' '.repeat(to - from) });
      },
    });
  const code = applyEdits(source, comments);
  const literals = nodes.map((node) => {
    const runs = findRuns(node, source);
    const value = runs.map(({ from, to }) => source.slice(from, to)).join('');
    const { names, isPart } = findOwners(node, code);
    const isLabel = (isPart || runs.length > 1) && LABEL.test(value);
    const name = isLabel ? undefined : names.find((owner) => isSecret(owner, value));
    if (name && runs.length === 1) placeholders.replace(value, name);
    return { node, runs, name };
  });
  return { source, code, literals };
}

/** Replaces the secrets in code, and leaves every other character as it is. */
export function cleanCode({ source, code, literals }: ParsedCode, placeholders: Placeholders): Cleaned {
  const edits: (Range & { text: string })[] = [];
  const removals: Removal[] = [];
  const cleanRuns = (runs: readonly Range[]): void => {
    const text = runs.map(({ from, to }) => source.slice(from, to)).join(HOLE);
    const cleaned = cleanText(text, placeholders);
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
    // Comments are between the strings, and so is a line of settings that was pasted as code.
    if (!isNested) cleanRuns([{ from: end, to: node.from }]);
    end = Math.max(end, node.to);
    const name = literal.name ?? findRepeatedSecret(literal, code, placeholders);
    if (name === undefined && isNested) cleanRuns(runs);
    else if (name === undefined) joined.push(...runs);
    else
      for (const run of runs) {
        const secret = source.slice(run.from, run.to);
        const text = runs.length > 1 && LABEL.test(secret) ? secret : placeholders.replace(secret, name);
        edits.push({ ...run, text });
        if (text !== secret) removals.push({ kind: 'value', name });
      }
  }
  cleanRuns(joined);
  cleanRuns([{ from: end, to: source.length }]);
  return { source: applyEdits(source, edits), removals };
}

/** Another copy of a secret would give it away, and would no longer equal it. A plain word may be a coincidence. */
function findRepeatedSecret({ node, runs }: Literal, code: string, placeholders: Placeholders): string | undefined {
  const value = code.slice(runs[0]!.from, runs[0]!.to);
  const name = runs.length === 1 ? placeholders.nameOf(value) : undefined;
  if (name === undefined) return undefined;
  const isDistinctive = value.length >= 6 && /[^a-z]/.test(value);
  return isDistinctive || isSecretName(findCompared(node, code) ?? '') ? name : undefined;
}

function findRuns(node: SyntaxNode, source: string): Range[] {
  const isClosed = node.to - node.from > 1 && source[node.to - 1] === source[node.from];
  const holes = node.getChildren('Interpolation');
  return [node.from + 1, ...holes.map(({ to }) => to)].map((from, index) => ({
    from,
    to: holes[index]?.from ?? Math.max(from, isClosed ? node.to - 1 : node.to),
  }));
}

/** @param edits must not overlap */
function applyEdits(source: string, edits: readonly (Range & { text: string })[]): string {
  let result = '';
  let end = 0;
  for (const { from, to, text } of edits.toSorted((a, b) => a.from - b.from)) {
    result += source.slice(end, from) + text;
    end = to;
  }
  return result + source.slice(end);
}
