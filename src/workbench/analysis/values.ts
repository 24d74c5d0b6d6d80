/** Follows expressions to the places in the file where their values are written. */
import { closest, isFunction, partsOf, perFile, unwrap, type SourceFile, type SyntaxNode } from './source-file.ts';

export interface Property {
  readonly name: string;
  readonly key: SyntaxNode;
  /** For a shorthand property, the key again. */
  readonly value: SyntaxNode;
}

/** The expression after the `=` that follows a definition. */
export function initialiserOf(definition: SyntaxNode): SyntaxNode | undefined {
  let next = definition.nextSibling;
  while (next && /^(?:TypeAnnotation|Optional|LogicOp)$/.test(next.name)) next = next.nextSibling;
  do next = next?.name === 'Equals' || next?.name.endsWith('Comment') ? next.nextSibling : null;
  while (next?.name.endsWith('Comment'));
  return next ?? undefined;
}

/** The definition of a variable, or of the class field or constructor parameter behind `this.name`. */
export function definitionOf(file: SourceFile, node: SyntaxNode): SyntaxNode | undefined {
  if (node.name !== 'MemberExpression') return file.findDefinition(file.text(node), node.from);
  const body = node.firstChild?.name === 'this' ? classOf(node) : undefined;
  if (!body) return undefined;
  const name = file.text(node.lastChild);
  const fields = body.getChildren('PropertyDeclaration').flatMap(partsOf);
  const constructor = body.getChildren('MethodDeclaration').find((method) => /^constructor\b/.test(file.text(method)));
  return [...fields, ...partsOf(constructor?.getChild('ParamList'))].find(
    (part) => part.name.endsWith('Definition') && file.text(part) === name,
  );
}

const classOf = (node: SyntaxNode): SyntaxNode | undefined => closest(node, ({ name }) => name === 'ClassBody');

/** Each file's resolved expressions. An entry is empty while it is being resolved, which ends cycles. */
const resolvedIn = perFile(() => new Map<string, SyntaxNode[]>());

/** The expressions that a node can evaluate to. What can't be followed is returned as it is. */
export function valuesOf(file: SourceFile, expression: SyntaxNode | null | undefined): SyntaxNode[] {
  if (!expression) return [];
  const node = unwrap(expression);
  const known = resolvedIn(file);
  const key = `${node.from}-${node.to}`;
  if (!known.has(key)) {
    known.set(key, []);
    const values = sourcesOf(file, node).flatMap((source) => valuesOf(file, source));
    known.set(key, values.length > 0 ? [...new Set(values)] : [node]);
  }
  return known.get(key)!;
}

function sourcesOf(file: SourceFile, node: SyntaxNode): SyntaxNode[] {
  const parts = partsOf(node);
  const [first, second, third] = parts;
  switch (node.name) {
    case 'VariableName':
    case 'PropertyDefinition':
      return assignedTo(file, node);
    case 'MemberExpression':
      if (first?.name === 'this') return assignedTo(file, node);
      if (third?.name !== 'PropertyName') return [];
      return valuesOf(file, first)
        .flatMap((object) => propertiesOf(file, object))
        .filter(({ name }) => name === file.text(third))
        .map(({ value }) => value);
    case 'ConditionalExpression':
      return parts.slice(1).filter(({ name }) => name !== 'LogicOp');
    case 'BinaryExpression':
      if (second?.name !== 'LogicOp' || !third) return [];
      return file.text(second) === '&&' ? [third] : [first!, third];
    case 'CallExpression':
      if (file.text(first) === 'Object.freeze') return partsOf(second);
      return resultsOf(file, first);
    default:
      return [];
  }
}

function assignedTo(file: SourceFile, node: SyntaxNode): SyntaxNode[] {
  const definition = definitionOf(file, node);
  const declaration = definition?.parent;
  if (declaration?.name === 'FunctionDeclaration') return [declaration];
  const initial = definition && declaration!.name.endsWith('Declaration') ? initialiserOf(definition) : undefined;
  if (initial && declaration?.firstChild?.name === 'const') return [initial];
  const homeOf = (name: SyntaxNode): number | undefined =>
    (node.name === 'MemberExpression' ? classOf(name) : definitionOf(file, name))?.from;
  const assigned = file
    .all('AssignmentExpression')
    .filter(({ firstChild }) => file.text(firstChild) === file.text(node) && homeOf(firstChild!) === homeOf(node))
    .map(({ lastChild }) => lastChild!);
  const values = [...(initial ? [initial] : []), ...assigned].filter(({ name }) => name !== 'null');
  // With several assignments, there is no telling which one is in effect.
  return values.length === 1 && declaration?.name !== 'ParamList' ? values : [];
}

/** The expressions that a function in this file returns. */
export function resultsOf(file: SourceFile, callee: SyntaxNode | undefined): SyntaxNode[] {
  return valuesOf(file, callee)
    .filter(isFunction)
    .flatMap((definition) => {
      const body = definition.lastChild!;
      if (body.name !== 'Block') return [body];
      return file
        .all('ReturnStatement')
        .filter((statement) => closest(statement, isFunction)?.from === definition.from)
        .flatMap((statement) => partsOf(statement).slice(1));
    });
}

/** An object literal's properties, including those that it spreads. Of two with one name, the later is kept. */
export function propertiesOf(file: SourceFile, object: SyntaxNode, seen = new Set<number>()): Property[] {
  if (object.name !== 'ObjectExpression' || seen.has(object.from)) return [];
  seen.add(object.from);
  const properties = object.getChildren('Property').flatMap((property): Property[] => {
    const parts = partsOf(property);
    const [key] = parts;
    if (key?.name === 'Spread') return valuesOf(file, parts[1]).flatMap((inner) => propertiesOf(file, inner, seen));
    if (property.firstChild?.name === '[' || !/^(?:PropertyDefinition|String)$/.test(key?.name ?? '')) return [];
    return [{ name: file.name(key), key: key!, value: parts.at(-1)! }];
  });
  return [...new Map(properties.map((property) => [property.name, property])).values()];
}

/** The items of an array literal, of `list.map(…)` or `Array.from(…)`, and those that are pushed onto a variable. */
export function itemsOf(file: SourceFile, list: SyntaxNode, seen = new Set<number>()): SyntaxNode[] {
  return valuesOf(file, list).flatMap((node) => {
    if (seen.has(node.from)) return [];
    seen.add(node.from);
    if (node.name === 'CallExpression') {
      const isMapped = /\.map$|^Array\.from$/.test(file.text(node.firstChild));
      return isMapped ? resultsOf(file, partsOf(node.lastChild).at(-1)) : [];
    }
    if (node.name !== 'ArrayExpression') return [];
    const pushed = file
      .all('CallExpression')
      .filter(({ firstChild: callee }) => file.text(callee?.lastChild) === 'push')
      .filter(({ firstChild: callee }) => valuesOf(file, callee!.firstChild).some(({ from }) => from === node.from))
      .flatMap(({ lastChild }) => partsOf(lastChild));
    return [...partsOf(node), ...pushed].flatMap((item) =>
      item.prevSibling?.name === 'Spread' ? itemsOf(file, item, seen) : [item],
    );
  });
}
