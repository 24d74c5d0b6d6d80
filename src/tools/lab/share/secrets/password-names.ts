/** Finds the variables, properties and settings that a program passes as a password, whatever they are called. */
import { createOwnerFinder, type SyntaxNode } from './owners.ts';
import type { ParsedCode } from './parse.ts';
import { isPasswordName } from './recognise.ts';

/** A value that the code reads by one name, and gives to others. */
interface Reference {
  readonly name: string;
  readonly owners: readonly string[];
}

const SETTING_NAME = /^[A-Z][A-Z\d_]*$/;

/** The names in all of a program's files. Scopes are ignored, so a name counts wherever it appears. */
export function findPasswordNames(files: readonly ParsedCode[]): Set<string> {
  const references = files.flatMap(({ reads, code }) => {
    const findOwners = createOwnerFinder(code);
    return reads.flatMap((node) => readReferences(node, code, findOwners));
  });
  const givenTo = (receivers: ReadonlySet<string>): string[] =>
    references.filter(({ owners }) => owners.some((owner) => receivers.has(owner))).map(({ name }) => name);
  const passwords = [...new Set(references.flatMap(({ owners }) => owners))].filter(isPasswordName);
  const passed = new Set(givenTo(new Set(passwords)));
  // A variable that is passed as a password often gets its value from a setting.
  return new Set([...passed, ...givenTo(passed).filter((name) => SETTING_NAME.test(name))]);
}

function readReferences(
  node: SyntaxNode,
  code: string,
  findOwners: (node: SyntaxNode) => readonly string[],
): Reference[] {
  const textOf = (part: SyntaxNode | null | undefined): string =>
    part ? code.slice(part.from, part.to).replaceAll(/^["'`#]|["'`]$/g, '') : '';
  // As in `const { REDIS_KEY: password } = process.env` and `import { REDIS_KEY as password }`.
  if (node.name === 'PatternProperty')
    return [{ name: textOf(node.firstChild), owners: [textOf(node.getChild('VariableDefinition'))] }];
  if (/^(?:Import|Export)Group$/.test(node.parent?.name ?? ''))
    return node.nextSibling?.name === 'as'
      ? [{ name: textOf(node), owners: [textOf(node.nextSibling.nextSibling)] }]
      : [];
  const name = textOf(findName(node));
  if (!name || isContainer(node)) return [];
  const owners = findOwners(node);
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
