import { parser } from '@lezer/javascript';

type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

/** The packages that the checker offers and that can connect to Redis, between quotes. */
const PACKAGE = /^["'`](?:ioredis|bullmq)(?:\/.*)?["'`]$/;
/** Their exports that can't connect. */
const HARMLESS = /^(?:Command|Pipeline)$|Error$/;
const BEFORE_LOAD = /(?<!\btypeof\s+)\b(?:import|require)\s*\(\s*$/;
/** These operators use a class without creating an instance. */
const BEFORE_TEST = /\b(?:instanceof|typeof)\s+$/;
/** What can lie between a loaded module and the variable that holds it. */
const WRAPPER = /^(?:Await|Member|Parenthesized)Expression$/;
/** The braces of an import or an export, which only pass a name on. */
const NAME_LIST = /^(?:Import|Export)Group$/;

/**
 * Whether code uses a client class as a value, and so could connect to a database other than the one it is given.
 * @param skipFrom the offset of a top-level statement that doesn't count
 */
export function hasOwnClient(source: string, skipFrom: number): boolean {
  const definitions: SyntaxNode[] = [];
  const imported = new Set<string>();
  const used = new Set<string>();
  let isUsedDirectly = false;
  const textOf = ({ from, to }: SyntaxNode): string => source.slice(from, to);
  const textBefore = ({ from }: SyntaxNode): string => source.slice(Math.max(0, from - 100), from);

  function addImport(specifier: SyntaxNode): void {
    const { parent } = specifier;
    const isStatic = parent!.name === 'ImportDeclaration';
    if (!isStatic && !BEFORE_LOAD.test(textBefore(specifier))) return;
    const declaration = isStatic ? parent! : findHolder(specifier);
    if (!declaration) isUsedDirectly = true;
    else for (const node of definitions) if (node.from >= declaration.from) imported.add(textOf(node));
  }

  parser
    .configure({ dialect: 'ts' })
    .parse(source)
    .iterate({
      enter({ name, node, from }) {
        if (name === 'ImportType' || (from === skipFrom && node.parent)) return false;
        if (name === 'VariableDefinition') definitions.push(node);
        else if (isRead(node) && !BEFORE_TEST.test(textBefore(node))) used.add(textOf(node));
        else if (name.endsWith('String') && PACKAGE.test(textOf(node))) addImport(node);
        return true;
      },
    });
  return isUsedDirectly || [...imported.intersection(used)].some((name) => !HARMLESS.test(name));
}

/** A shorthand property, as in `{ Redis }`, reads a variable too. */
const isRead = ({ name, parent, nextSibling }: SyntaxNode): boolean =>
  name === 'VariableName' ? !NAME_LIST.test(parent!.name) : name === 'PropertyDefinition' && !nextSibling;

/** Returns the declaration that only stores what `import()` or `require()` loads, if there is one. */
function findHolder({ parent }: SyntaxNode): SyntaxNode | undefined {
  let holder = (parent!.name === 'ArgList' ? parent!.parent : parent)!.parent!;
  while (WRAPPER.test(holder.name)) holder = holder.parent!;
  return holder.name === 'VariableDeclaration' ? holder : undefined;
}
