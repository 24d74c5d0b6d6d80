/** What can be typed at a position: BullMQ's options and methods, and the file's own names. */
import { tokTypes, type AnyNode, type Token } from 'acorn';
import { CLASS_NAMES } from './api-types.ts';
import { classes } from './api.ts';
import { chainOf } from './ast/scopes.ts';
import { bindingOf, parseSource, sourceOf } from './ast/source.ts';
import { parentOf } from './ast/tree.ts';
import { propertiesOf, valuesOf } from './ast/values.ts';
import { classOf, guessClassOf } from './instances.ts';
import { findCalls, findUses } from './uses.ts';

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

const DECLARES_NAME = /\b(?:const|let|var|function|class) +$/;

/** @param isRequested the reader asked for suggestions, so there need not be a word to complete */
export function suggestAt(text: string, position: number, isRequested: boolean): Suggestions | undefined {
  let from = position;
  while (/[\w$]/.test(text[from - 1] ?? '')) from--;
  if (DECLARES_NAME.test(text.slice(0, from))) return undefined;
  // With one more letter, the word is a name even if it is empty or a keyword so far.
  const source = `${text.slice(0, position)}_${text.slice(position)}`;
  let isName = false;
  const onToken = ({ type, start }: Token): void => {
    if (start === from) isName = type === tokTypes.name;
  };
  const { nodes, program } = parseSource({ name: '', source }, { isTolerant: true, onToken });
  const node = nodes.findLast(({ start, end }) => start <= from && position < end) ?? program;
  if (!isName || bindingOf(node)?.id === node) return undefined;
  const parent = parentOf(node);
  const isMember = parent?.type === 'MemberExpression' && parent.property === node && !parent.computed;
  if (from === position && !isMember && !isRequested) return undefined;
  const options = isMember ? suggestMembers(parent.object) : (suggestOptions(node) ?? suggestNames(node));
  return options.length > 0 ? { from, options } : undefined;
}

function suggestMembers(receiver: AnyNode): Suggestion[] {
  const className = classOf(receiver) ?? guessClassOf(receiver);
  if (className)
    return Object.entries(classes[className].members).map(([label, { detail, doc }]) => ({ label, detail, info: doc }));
  return valuesOf(receiver).flatMap((value) => propertiesOf(value).map(({ name }) => ({ label: name })));
}

function suggestOptions(word: AnyNode): Suggestion[] | undefined {
  const property = parentOf(word);
  if (property?.type !== 'Property' || property.start !== word.start) return undefined;
  const object = parentOf(property)!;
  const shape = findUses(findCalls(sourceOf(word))).find((use) => use.shape && use.node === object)?.shape;
  if (!shape) return undefined;
  const present = propertiesOf(object);
  return Object.entries(shape)
    .filter(([label]) => !present.some(({ name }) => name === label))
    .map(([label, { detail, doc }]) => ({ label, detail, info: doc }));
}

function suggestNames(node: AnyNode): Suggestion[] {
  const { scopes, typeImports } = sourceOf(node);
  const variables = chainOf(scopes.get(node)).flatMap(({ names }) => Array.from(names.keys()));
  const parent = parentOf(node);
  const classNames = parent?.type === 'NewExpression' && parent.callee === node ? CLASS_NAMES : [];
  return [...new Set([...variables, ...typeImports.keys(), ...classNames])].map((label) => ({ label }));
}
