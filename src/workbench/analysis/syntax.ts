import { parseSource } from './ast/source.ts';

export interface SyntaxProblem {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

function isParsable(source: string): boolean {
  try {
    parseSource({ name: '', source });
    return true;
  } catch {
    return false;
  }
}

/**
 * The first syntax error in a file. The editor's parser is stricter than the lab, so the
 * compiler that runs programs has the last word. It is large, and loads only when there is a doubt.
 */
export async function findSyntaxError(source: string): Promise<SyntaxProblem | undefined> {
  if (isParsable(source)) return undefined;
  const { transform } = await import('sucrase');
  const errors = [[], ['typescript' as const]].map((transforms) => {
    try {
      transform(source, { transforms, disableESTransforms: true });
      return undefined;
    } catch (error) {
      return error instanceof SyntaxError && 'pos' in error ? { at: Number(error.pos), error } : undefined;
    }
  });
  const [asJavaScript, asTypeScript] = errors;
  if (!asJavaScript || !asTypeScript) return undefined;
  // The language that gets further is the one that the file is written in.
  const { at, error } = asJavaScript.at > asTypeScript.at ? asJavaScript : asTypeScript;
  // The compiler rejects decorators in some valid places. The run explains that they are not supported.
  if (/^@[a-z]/i.test(source.slice(at))) return undefined;
  // An error at the end of the file goes on the last character, where it can be seen.
  const from = Math.max(0, Math.min(at, source.trimEnd().length - 1));
  const length = /^[\w$]+/.exec(source.slice(from))?.[0].length ?? 1;
  return { from, to: from + length, text: `Syntax error: ${error.message.replace(/ \(\d+:\d+\)$/, '')}` };
}
