/** Finds the variables, properties and settings that a program passes as a password, whatever they are called. */
import { createOwnerFinder, WHOLE_MODULE, type SyntaxNode } from './owners.ts';
import type { ParsedCode } from './parse.ts';
import { isPasswordName } from './recognise.ts';

/** A value that the code reads by one name, and gives to others. */
interface Reference {
  readonly name: string;
  readonly owners: readonly string[];
  /** Set if the owner is only another name for it, as in an import or a destructuring pattern. */
  readonly isRenamed?: boolean;
}

type FindOwners = (node: SyntaxNode) => readonly string[];

const SETTING_NAME = /^[A-Z][A-Z\d_]*$/;

/** The names in all of a program's files. Scopes are ignored, so a name counts wherever it appears. */
export function findPasswordNames(files: readonly ParsedCode[]): Set<string> {
  const references = files.flatMap(({ reads, code }) => {
    const findOwners = createOwnerFinder(code);
    return reads.flatMap((node) => readReferences(node, code, findOwners));
  });
  const givenTo = (receivers: readonly string[]): Reference[] => {
    const names = new Set(receivers);
    return references.filter(({ owners }) => owners.some((owner) => names.has(owner)));
  };
  const passwords = [...new Set(references.flatMap(({ owners }) => owners))].filter(isPasswordName);
  const passed = givenTo(passwords).map(({ name }) => name);
  // A variable that is passed as a password often gets its value from a setting or another tab.
  const sources = givenTo(passed).filter(({ name, isRenamed }) => isRenamed ?? SETTING_NAME.test(name));
  return new Set([...passed, ...sources.map(({ name }) => name)]);
}

function readReferences(node: SyntaxNode, code: string, findOwners: FindOwners): Reference[] {
  const textOf = (part: SyntaxNode | null | undefined): string =>
    part ? code.slice(part.from, part.to).replaceAll(/^["'`#]|["'`]$/g, '') : '';
  const rename = (name: string, to: SyntaxNode | null): Reference[] =>
    to ? [{ name, owners: [textOf(to)], isRenamed: true }] : [];
  if (node.name === 'PatternProperty') return rename(textOf(node.firstChild), node.getChild('VariableDefinition'));
  if (node.name === 'ImportDeclaration') return rename(WHOLE_MODULE, node.getChild('VariableDefinition'));
  if (/^(?:Import|Export)Group$/.test(node.parent?.name ?? ''))
    return node.nextSibling?.name === 'as' ? rename(textOf(node), node.nextSibling.nextSibling) : [];
  const name = textOf(findName(node));
  if (!name || isContainer(node)) return [];
  const owners = findOwners(node);
  if (node.firstChild?.name === 'VariableName' && textOf(node.firstChild) === 'require')
    return [{ name: WHOLE_MODULE, owners, isRenamed: true }];
  // A setting such as `redis.key` is stored under its last part.
  return [...new Set([name, name.split(/[.:]/).at(-1)!])].map((each) => ({ name: each, owners }));
}

/** The part of an expression that names its value, such as `KEY` in `env.KEY`, `env['KEY']` and `config.get('KEY')`. */
function findName(node: SyntaxNode): SyntaxNode | null | undefined {
  if (node.name === 'CallExpression') return node.getChild('ArgList')?.getChild('String');
  if (node.name !== 'MemberExpression') return node;
  // The name of a method says nothing about its result if it takes an argument.
  if (isCallee(node) && node.parent!.lastChild!.to - node.parent!.lastChild!.from > '()'.length) return undefined;
  return node.getChild('PropertyName') ?? node.getChild('PrivatePropertyName') ?? node.getChild('String');
}

const isCallee = ({ parent, from }: SyntaxNode): boolean => parent?.name === 'CallExpression' && parent.from === from;

/** Whether only one property of this value is read. `key.trim()` and `keys[0]` read the value itself. */
const isContainer = ({ parent, from }: SyntaxNode): boolean =>
  parent?.name === 'MemberExpression' && parent.from === from && !isCallee(parent) && !parent.getChild('Number');
