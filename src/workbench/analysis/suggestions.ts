/** What can be typed at a position: BullMQ's options and methods, and the file's own names. */
import { CLASS_NAMES } from './api-types.ts';
import { classes } from './api.ts';
import { classOf, guessClassOf } from './instances.ts';
import { SourceFile, type SyntaxNode } from './source-file.ts';
import { findCalls, findUses } from './uses.ts';
import { propertiesOf, valuesOf } from './values.ts';

export interface Suggestion {
  readonly label: string;
  readonly detail?: string;
  readonly info?: string;
}

export interface Suggestions {
  /** Where the word that is being typed starts. */
  readonly from: number;
  readonly options: readonly Suggestion[];
}

const NOTHING_TO_SUGGEST = /^(?:String|TemplateString|RegExp|LineComment|BlockComment|Number|VariableDefinition)$/;

/** @param isRequested the reader asked for suggestions, so there need not be a word to complete */
export function suggestAt(file: SourceFile, position: number, isRequested: boolean): Suggestions | undefined {
  let from = position;
  while (/[\w$]/.test(file.source[from - 1] ?? '')) from--;
  if (NOTHING_TO_SUGGEST.test(file.tree.resolveInner(position, -1).name)) return undefined;
  const before = tokenBefore(file, from);
  const isMember = before?.name === '.' || before?.name === '?.';
  if (from === position && !isMember && !isRequested) return undefined;
  const options = isMember
    ? suggestMembers(file, before.prevSibling)
    : (suggestOptions(file, from, position) ?? suggestNames(file, from, before));
  return options.length > 0 ? { from, options } : undefined;
}

function tokenBefore(file: SourceFile, position: number): SyntaxNode | undefined {
  const end = file.source.slice(0, position).trimEnd().length;
  if (end === 0) return undefined;
  const token = file.tree.resolveInner(end, -1);
  return token.name.endsWith('Comment') ? tokenBefore(file, token.from) : token;
}

function suggestMembers(file: SourceFile, receiver: SyntaxNode | null): Suggestion[] {
  if (!receiver) return [];
  const className = classOf(file, receiver) ?? guessClassOf(file, receiver);
  if (className)
    return Object.entries(classes[className].members).map(([label, { detail, doc }]) => ({ label, detail, info: doc }));
  return valuesOf(file, receiver).flatMap((value) => propertiesOf(file, value).map(({ name }) => ({ label: name })));
}

/** The object in which a key can start at a position. */
function objectAt(file: SourceFile, from: number): SyntaxNode | undefined {
  const before = tokenBefore(file, from);
  return /^[{,]$/.test(before?.name ?? '') ? (before?.parent ?? undefined) : undefined;
}

function suggestOptions(typed: SourceFile, from: number, to: number): Suggestion[] | undefined {
  // An object that is not closed yet is parsed as a destructuring pattern.
  const isOpen = objectAt(typed, from)?.name === 'ObjectPattern';
  const file = isOpen ? new SourceFile(`${typed.source.slice(0, to)}_: 0 }${typed.source.slice(to)}`) : typed;
  const object = objectAt(file, from);
  if (object?.name !== 'ObjectExpression') return undefined;
  const shape = findUses(file, findCalls(file)).find((use) => use.shape && use.node.from === object.from)?.shape;
  if (!shape) return undefined;
  const present = propertiesOf(file, object).filter(({ key }) => key.from !== from);
  return Object.entries(shape)
    .filter(([label]) => !present.some(({ name }) => name === label))
    .map(([label, { detail, doc }]) => ({ label, detail, info: doc }));
}

function suggestNames(file: SourceFile, from: number, before: SyntaxNode | undefined): Suggestion[] {
  const names = new Set([...file.namesAt(from), ...(before?.name === 'new' ? CLASS_NAMES : [])]);
  return [...names].map((label) => ({ label }));
}
