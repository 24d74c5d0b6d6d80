import { Parser, type AnyNode, type Options, type Program } from 'acorn';
import { allowRepeatedImports } from './syntax.ts';

export const MISSING_ASYNC =
  'await is only valid in async functions and at the top level of a module. Add async to the function that contains it.';

/** Acorn publishes no types for the methods that its plugins override. */
const Base = Parser as unknown as new (
  options: Options,
  input: string,
) => {
  parse(): Program;
  parseImport(node: AnyNode): AnyNode;
  declareName(...args: unknown[]): void;
  checkExport(): void;
};

/** Also accepts a name that is exported twice, because readers paste several files into one tab. */
class LenientParser extends allowRepeatedImports(Base) {
  override checkExport(): void {}
}

const OPTIONS: Options = {
  ecmaVersion: 'latest',
  locations: true,
  preserveParens: true,
  allowAwaitOutsideFunction: true,
  allowReturnOutsideFunction: true,
  allowImportExportEverywhere: true,
};

/**
 * Parses an ES module or a CommonJS file.
 * @throws {SyntaxError} with the position in `loc.line`
 */
export function parseProgram(code: string): Program {
  try {
    return new LenientParser(OPTIONS, code).parse();
  } catch (cause) {
    const error = cause as SyntaxError & { pos: number };
    const rest = code.slice(error.pos);
    if (/^await\b/.test(rest) || /\bawait$/.test(code.slice(0, error.pos).trimEnd())) error.message = MISSING_ASYNC;
    throw error;
  }
}
