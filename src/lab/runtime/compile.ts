import { parse, type AnyNode, type Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { transform, type Transform } from 'sucrase';
import type { ProgramFile } from './run-spec.ts';

/** The variables through which compiled code reaches its `Meter` and `import.meta`. */
export const METER = '$labMeter';
export const IMPORT_META = '$labMeta';

export interface CompiledProgram {
  /** The body of an async function, with the same line numbers as the source. */
  readonly body: string;
  readonly isModule: boolean;
}

/** @throws {SyntaxError} with the position in `loc.line` */
export function compile({ name, source }: ProgramFile): CompiledProgram {
  const text = source.replace(/^\uFEFF?#!.*/, '');
  const isModule = /\.m[jt]s$/.test(name) || /^\s*(?:import|export)[\s{*'"]|^await\s/m.test(text);
  const compileWith = (...transforms: Transform[]): CompiledProgram => {
    const { code } = transform(text, { transforms, disableESTransforms: true });
    return { body: instrument(isModule ? code : code.replace('"use strict";', '')), isModule };
  };
  try {
    if (!/\.[cm]?ts$/.test(name)) return compileWith('imports');
  } catch {
    // It may be TypeScript that was pasted into a .js tab.
  }
  return compileWith('typescript', 'imports');
}

function parseProgram(code: string): Program {
  return parse(code, {
    ecmaVersion: 'latest',
    locations: true,
    preserveParens: true,
    allowAwaitOutsideFunction: true,
    allowReturnOutsideFunction: true,
    allowImportExportEverywhere: true,
  });
}

const COMPILED_IMPORT = /^var [\w$]+ = (?:require\(['"][^'"]+['"]|_interopRequire\w+\([\w$]+)\);$/;

const isFunction = ({ type }: AnyNode): boolean => type.includes('Function');
const isLoop = ({ type }: AnyNode): boolean => /^(?:For|While|DoWhile)/.test(type);
const isDirective = (node: AnyNode): boolean => 'directive' in node;

/** Makes every loop iteration and call count a step, and every statement note its line. */
function instrument(code: string): string {
  const characters = code.split('');
  // Children are visited first, so a parent's text ends up around theirs.
  const wrap = ({ start, end }: AnyNode, before: string, after = ''): void => {
    characters[start] = before + characters[start];
    characters[end - 1] += after;
  };
  const program = parseProgram(code);
  fullAncestor(program, (node, _, ancestors) => {
    if (node.type === 'MetaProperty' && node.meta.name === 'import') {
      characters.fill('', node.start, node.end)[node.start] = IMPORT_META;
    } else if (node.type === 'Program' || node.type === 'BlockStatement') {
      const target = ancestors.some(isFunction) ? `${METER}.line` : `${METER}.line=${METER}.topLevelLine`;
      for (const child of node.body) if (!isDirective(child)) wrap(child, `;${target}=${child.loc!.start.line};`);
    } else if (isLoop(node) || isFunction(node)) {
      const { body } = node as { body: AnyNode };
      const step = `${METER}.step(${node.loc!.start.line})`;
      if (isLoop(node)) wrap(body, `{${step};`, '}');
      else if (body.type !== 'BlockStatement') wrap(body, `(${step},`, ')');
      else {
        const first = body.body.find((child) => !isDirective(child));
        if (first) wrap(first, `;${step};`);
      }
    }
  });
  // Sucrase leaves imports where they are, but they must be ready before the first statement.
  // A copy that fails is ignored, so that the original reports the error on its own line.
  const imports = program.body.filter(({ start, end }) => COMPILED_IMPORT.test(code.slice(start, end)));
  const hoisted = imports.map(({ start, end }) => `try{${code.slice(start, end)}}catch{}`).join('');
  const [first] = program.body;
  if (first && isDirective(first)) wrap(first, '', hoisted);
  return characters.join('');
}
