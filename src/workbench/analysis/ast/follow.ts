/** Follows variables, class fields and properties to the places where their values are written. */
import type { AnyNode, ClassBody, MemberExpression } from 'acorn';
import { group } from 'd3-array';
import { memoise } from './memoise.ts';
import { bindingOf, nodesOfType, sourceOf, type Source } from './source.ts';
import { ancestorsOf, isFunction, keyOf, parentOf, type FunctionNode } from './tree.ts';

/** Gives the expressions that a node can evaluate to. What can't be followed is returned as it is. */
export type Follow = (node: AnyNode) => AnyNode[];

export interface Property {
  readonly name: string;
  readonly key: AnyNode;
  readonly value: AnyNode;
}

const isField = (node: AnyNode): node is MemberExpression & { object: { type: 'ThisExpression' } } =>
  node.type === 'MemberExpression' && node.object.type === 'ThisExpression';

const classBodyOf = (node: AnyNode): ClassBody | undefined =>
  ancestorsOf(node).find((ancestor) => ancestor.type === 'ClassBody');

/** The uses of `this.name` in a file, by class and then by name. */
const fieldUsesIn = memoise((source: Source) => {
  const byClass = group(nodesOfType(source, 'MemberExpression').filter(isField), classBodyOf);
  return new Map([...byClass].map(([body, uses]) => [body, group(uses, keyOf)]));
});

const isValue = (node: AnyNode | undefined): node is AnyNode =>
  node !== undefined && (node.type !== 'Literal' || node.raw !== 'null');

const withoutDefault = (parameter: AnyNode): AnyNode =>
  parameter.type === 'AssignmentPattern' ? parameter.left : parameter;

/** The name in a variable's declaration, or the class field or constructor parameter behind `this.name`. */
export function definitionOf(node: AnyNode): AnyNode | undefined {
  if (!isField(node)) return bindingOf(node)?.id;
  const name = keyOf(node);
  const members = (name && classBodyOf(node)?.body) || [];
  const parameters = members.flatMap((member) =>
    member.type === 'MethodDefinition' && member.kind === 'constructor' ? member.value.params.map(withoutDefault) : [],
  );
  return (
    members.find((member) => member.type === 'PropertyDefinition' && keyOf(member) === name) ??
    parameters.find((parameter) => parameter.type === 'Identifier' && parameter.name === name)
  );
}

/** The value that a variable or `this.name` is declared with. */
export function initialiserOf(node: AnyNode): AnyNode | undefined {
  const definition = definitionOf(node);
  if (definition?.type === 'PropertyDefinition') return definition.value ?? undefined;
  const parent = definition && parentOf(definition);
  if (parent?.type === 'FunctionDeclaration' && parent.id === definition) return parent;
  return parent?.type === 'VariableDeclarator' ? (parent.init ?? undefined) : undefined;
}

/** The values that are assigned to any of these uses of a name, other than null. */
const assignedTo = memoise((uses: readonly AnyNode[]) =>
  uses.flatMap((use) => {
    const parent = parentOf(use);
    return parent?.type === 'AssignmentExpression' && parent.left === use && isValue(parent.right) ? parent.right : [];
  }),
);

function usesOf(node: AnyNode): readonly AnyNode[] | undefined {
  const source = sourceOf(node);
  if (node.type === 'Identifier') return bindingOf(node)?.references ?? source.undeclared.get(node.name);
  return fieldUsesIn(source).get(classBodyOf(node))?.get(keyOf(node));
}

/** The function of which a name is a parameter. */
export function ownerOfParameter(node: AnyNode): FunctionNode | undefined {
  const id = bindingOf(node)?.id;
  const owner = id && ancestorsOf(id).find(isFunction);
  return owner?.params.some((parameter) => withoutDefault(parameter) === id) ? owner : undefined;
}

/** An object literal's properties, including those that it spreads. Of two with one name, the later is kept. */
export function readProperties(object: AnyNode, follow: Follow, seen = new Set<AnyNode>()): Property[] {
  if (object.type !== 'ObjectExpression' || seen.has(object)) return [];
  seen.add(object);
  const properties = object.properties.flatMap((part): Property[] => {
    if (part.type === 'SpreadElement')
      return follow(part.argument).flatMap((inner) => readProperties(inner, follow, seen));
    const name = keyOf(part);
    return name ? [{ name, key: part.key, value: part.value }] : [];
  });
  return [...new Map(properties.map((property) => [property.name, property])).values()];
}

/** The values of one property of an expression, as they are written in the object literals. */
export const readProperty = (object: AnyNode, key: string | undefined, follow: Follow): AnyNode[] =>
  follow(object).flatMap((value) => readProperties(value, follow).find(({ name }) => name === key)?.value ?? []);

function sourcesOf(node: AnyNode, follow: Follow): AnyNode[] {
  if (node.type === 'MemberExpression' && !isField(node)) return readProperty(node.object, keyOf(node), follow);
  if ((node.type !== 'Identifier' && !isField(node)) || ownerOfParameter(node)) return [];
  const [first, second] = assignedTo(usesOf(node) ?? []);
  const values = [initialiserOf(node), first, second].filter(isValue);
  // With several assignments, there is no telling which one is in effect.
  return values.length === 1 ? values : [];
}

/** @param rules give the expressions that a node takes its value from, or undefined to leave it to the rules above */
export function createFollower(rules: (node: AnyNode) => AnyNode[] | undefined): Follow {
  // An edit to one tab can change the values in another, so results last only as long as the list of tabs.
  const knownIn = memoise((_tabs: readonly Source[]) => new Map<AnyNode, AnyNode[]>());
  return function follow(node) {
    const known = knownIn(sourceOf(node).tabs);
    if (!known.has(node)) {
      // An entry is empty while it is being followed, which ends cycles.
      known.set(node, []);
      const values = (rules(node) ?? sourcesOf(node, follow)).flatMap((source) => follow(source));
      known.set(node, values.length > 0 ? [...new Set(values)] : [node]);
    }
    return known.get(node)!;
  };
}
