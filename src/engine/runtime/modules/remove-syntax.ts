/** Replaces module syntax, which a function's body can't have, with uses of the variables that the loader provides. */
import type { AnyNode, ExportDefaultDeclaration } from 'acorn';
import type { CodeEdits, Visitor } from '../code-edits.ts';
import { anonymousVariable, type Links } from './read-links.ts';

/** The variables through which compiled code reaches `import.meta` and `import()`. */
export const IMPORT_META = '$labMeta';
export const DYNAMIC_IMPORT = '$labDynamicImport';
/** The function to which compiled code gives a name and a getter for each of its exports. */
export const EXPORT = '$labExport';

interface SyntaxRemover {
  readonly visit: Visitor;
  /** The statements that set up the exports before any import loads. Complete once every node has been visited. */
  readonly prologue: readonly string[];
}

export const isImportMeta = (node: AnyNode): boolean => node.type === 'MetaProperty' && node.meta.name === 'import';

const isCalled = (node: AnyNode, parent: AnyNode): boolean =>
  (parent.type === 'CallExpression' && parent.callee === node) ||
  (parent.type === 'TaggedTemplateExpression' && parent.tag === node);

export function createSyntaxRemover(edits: CodeEdits, { exports, importedNames }: Links): SyntaxRemover {
  const prologue = [...exports].map(([name, local]) => `${EXPORT}(${JSON.stringify(name)},()=>${local});`);

  function declareDefault(node: ExportDefaultDeclaration): void {
    const declaration = node.declaration as AnyNode;
    const variable = anonymousVariable(node);
    edits.replace({ start: node.start, end: declaration.start }, ';');
    if (!variable) return;
    if (declaration.type !== 'FunctionDeclaration')
      return edits.wrap(declaration, `const{default:${variable}}={default:`, '};');
    // It stays a declaration, so that it is hoisted. The tree has no position for its `(`, so the head is rewritten.
    const { start, params, body } = declaration;
    const head = `${declaration.async ? 'async ' : ''}function${declaration.generator ? '*' : ''} ${variable}`;
    edits.replace({ start, end: (params[0] ?? body).start }, head + (params[0] ? '(' : '()'));
    prologue.push(`({}).constructor.defineProperty(${variable},'name',{value:'default'});`);
  }

  const visit: Visitor = (node, ancestors) => {
    if (node.type === 'ExportDefaultDeclaration') {
      declareDefault(node);
    } else if (node.type === 'ExportNamedDeclaration' || /^(?:Import|ExportAll)Declaration$/.test(node.type)) {
      edits.replace({ start: node.start, end: ('declaration' in node && node.declaration?.start) || node.end }, ';');
    } else if (node.type === 'Identifier' && importedNames.has(node.name)) {
      // Imports are found through `with`, which would otherwise pass its object as `this`.
      if (isCalled(node, ancestors.at(-2)!)) edits.wrap(node, '(0,', ')');
    } else if (node.type === 'SwitchCase' || node.type === 'StaticBlock') {
      // A statement that now begins with a bracket must not continue the one before it. In other blocks, a counter separates them.
      for (const child of 'body' in node ? node.body : node.consequent) edits.insert(child.start, ';');
    } else if (isImportMeta(node)) {
      edits.replace(node, IMPORT_META);
    } else if (node.type === 'ImportExpression') {
      edits.replace({ start: node.start, end: node.start + 'import'.length }, DYNAMIC_IMPORT);
    }
  };
  return { visit, prologue };
}
