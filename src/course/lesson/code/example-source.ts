const REGION = /^( *)\/\/ #region ([\w-]+)\n(.*?)^ *\/\/ #endregion\n/gms;

/** Matches an example's import from the starter project, and captures the file's path. */
export const STARTER_IMPORT = /^import .* from '\.\/starter\/(.+)';\n/m;

export interface ExampleSource {
  /** The lines of the demo that a lesson shows. */
  readonly excerpt: string;
  readonly program: string;
  /** Code that readers can copy into production on its own; empty if there is none. */
  readonly recipe: string;
}

/**
 * Splits an example into its parts, all without region markers.
 * @throws {Error} if no lines are marked as shown
 */
export function parseExample(name: string, source: string): ExampleSource {
  const shown = findRegions(source, 'shown');
  if (shown.length === 0)
    throw new Error(`examples/${name}.js: mark the lines to show with "// #region shown" and "// #endregion".`);
  const recipe = findRegions(source, 'recipe').join('\n\n');
  return { excerpt: shown.join('\n\n// …\n\n'), program: stripRegions(source), recipe };
}

export const stripRegions = (source: string): string => source.replaceAll(REGION, '$3');

export function findRegions(source: string, kind: string): string[] {
  return [...source.matchAll(REGION)]
    .filter((match) => match[2] === kind)
    .map(([, indent = '', , lines = '']) => lines.replaceAll(new RegExp(`^${indent}`, 'gm'), '').trimEnd());
}
