/** Reduces TypeScript's nodes to JavaScript's, so that the rest of the analysis only has to know one language. */
import type { AnyNode, Identifier, Literal } from 'acorn';

/** What the TypeScript plugin adds to Acorn's nodes. */
interface TypedNode {
  readonly type: string;
  readonly start: number;
  readonly name?: string;
  readonly declare?: boolean;
  readonly importKind?: 'type' | 'value';
  readonly exportKind?: 'type' | 'value';
  readonly declaration?: TypedNode | null;
  readonly value?: TypedNode | null;
  readonly expression?: TypedNode;
  readonly parameter?: TypedNode;
  readonly id?: TypedNode;
  readonly moduleReference?: TypedNode;
  readonly typeAnnotation?: TypedNode;
  readonly typeName?: TypedNode;
}

interface EnumDeclaration {
  readonly type: 'TSEnumDeclaration';
  readonly id: Identifier;
  readonly members: readonly { readonly id: Identifier | Literal; readonly initializer?: AnyNode }[];
}

const WRAPPER = /^TS(?:(?:As|Satisfies|NonNull|Instantiation)Expression|TypeAssertion|ParameterProperty)$/;
const TYPE = /^TS(?!EnumDeclaration|ExportAssignment)/;

const isNode = (value: unknown): value is TypedNode => typeof value === 'object' && value !== null && 'type' in value;

export const isTypeImport = (node: object): boolean => (node as TypedNode).importKind === 'type';

export const asEnum = (node: { type: string }): EnumDeclaration | undefined =>
  node.type === 'TSEnumDeclaration' ? (node as EnumDeclaration) : undefined;

function isTypeOnly(node: TypedNode): boolean {
  if (node.declare || isTypeImport(node) || node.exportKind === 'type') return true;
  // An overload or an abstract method has a signature in place of its function.
  const inner = node.type === 'MethodDefinition' ? node.value : node.declaration;
  return TYPE.test((inner ?? node).type);
}

function toJavaScript(node: unknown): unknown {
  if (!isNode(node)) return node;
  if (WRAPPER.test(node.type)) return toJavaScript(node.expression ?? node.parameter);
  if (node.moduleReference?.type === 'TSExternalModuleReference') {
    const specifiers = [{ ...node.id, type: 'ImportNamespaceSpecifier', local: node.id }];
    return Object.assign(node, { type: 'ImportDeclaration', specifiers, source: node.moduleReference.expression });
  }
  // A name's range includes its annotation.
  return node.type === 'Identifier' && node.typeAnnotation
    ? Object.assign(node, { end: node.start + node.name!.length })
    : node;
}

const isCode = (value: unknown): boolean => !isNode(value) || !isTypeOnly(value);

/** Removes the casts and the declarations of types from a node's children, and returns the children that are code. */
export function eraseTypes(node: AnyNode): AnyNode[] {
  const declaration = asEnum(node);
  if (declaration) return [declaration.id];
  const fields = node as unknown as Record<string, unknown>;
  for (const [key, value] of Object.entries(fields))
    fields[key] = Array.isArray(value) ? value.map(toJavaScript).filter(isCode) : toJavaScript(value);
  return [...new Set(Object.values(fields).flat())].filter((value) => isNode(value) && isCode(value)) as AnyNode[];
}

/** The `Queue` in `queue: Queue<Data>`, given the variable or the class field. */
export const typeNameOf = (definition: object): string | undefined =>
  (definition as TypedNode).typeAnnotation?.typeAnnotation?.typeName?.name;

/** The values of enum members, by names such as `Step.Initial`. */
export function readEnums(nodes: readonly AnyNode[]): Map<string, string | number> {
  const values = new Map<string, string | number>();
  for (const { id: title, members } of nodes.flatMap((node) => asEnum(node) ?? [])) {
    let next = 0;
    for (const { id, initializer } of members) {
      const written = initializer?.type === 'Literal' ? initializer.value : undefined;
      if (typeof written === 'number') next = written;
      values.set(`${title.name}.${'name' in id ? id.name : id.value}`, typeof written === 'string' ? written : next++);
    }
  }
  return values;
}
