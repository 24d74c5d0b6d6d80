const REGION = /^( *)\/\/ #region shown\n(.*?)^ *\/\/ #endregion\n/gms;

/**
 * Splits an example into the lines a lesson shows and the whole program, both without region markers.
 * @throws {Error} if no lines are marked
 */
export function parseExample(name: string, source: string): { readonly excerpt: string; readonly program: string } {
  const regions = Array.from(source.matchAll(REGION), ([, indent = '', lines = '']) =>
    lines.replaceAll(new RegExp(`^${indent}`, 'gm'), '').trimEnd(),
  );
  if (regions.length === 0)
    throw new Error(`examples/${name}.js: mark the lines to show with "// #region shown" and "// #endregion".`);
  return { excerpt: regions.join('\n\n// …\n\n'), program: source.replaceAll(REGION, '$2') };
}
