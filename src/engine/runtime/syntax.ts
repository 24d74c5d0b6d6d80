/** What the compiler and the editor's analyser both need to know about Acorn's parser and its trees. */
import type { AnyNode, Function as FunctionBase, Identifier } from 'acorn';

export type FunctionNode = Extract<AnyNode, FunctionBase>;

export const isFunction = (node: AnyNode | undefined): node is FunctionNode => !!node?.type.includes('Function');

/** Acorn publishes no types for the methods that its plugins override. */
// oxlint-disable-next-line no-explicit-any -- TypeScript requires this signature of a mixin's base
type ParserClass = new (...args: any[]) => {
  parseImport(node: AnyNode): AnyNode;
  declareName(...args: unknown[]): void;
};

/** Makes a parser accept a name that is imported twice, as it often is when several snippets are pasted together. */
export function allowRepeatedImports<Base extends ParserClass>(Parser: Base): Base {
  return class extends Parser {
    #isInImport = false;

    override parseImport(node: AnyNode): AnyNode {
      this.#isInImport = true;
      const declaration = super.parseImport(node);
      this.#isInImport = false;
      return declaration;
    }

    override declareName(...args: unknown[]): void {
      if (!this.#isInImport) super.declareName(...args);
    }
  };
}

/** The variables that a pattern declares. Half-typed code can have one without a name, which is left out. */
export function namesIn(pattern: AnyNode | null | undefined): Identifier[] {
  switch (pattern?.type) {
    case 'Identifier':
      return pattern.name ? [pattern] : [];
    case 'ObjectPattern':
      return pattern.properties.flatMap((part) => namesIn(part.type === 'Property' ? part.value : part));
    case 'ArrayPattern':
      return pattern.elements.flatMap(namesIn);
    case 'AssignmentPattern':
      return namesIn(pattern.left);
    case 'RestElement':
      return namesIn(pattern.argument);
    default:
      return [];
  }
}
