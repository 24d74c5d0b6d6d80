const FILES = import.meta.glob<string>('/examples/*.js', { query: '?raw', import: 'default', eager: true });

export const EXAMPLE_NAMES = Object.keys(FILES).map((path) => path.slice('/examples/'.length, -'.js'.length));

/** A program from `examples/` without its region markers. */
export function readExample(name: string): string | undefined {
  return FILES[`/examples/${name}.js`]?.replaceAll(/^ *\/\/ #(end)?region.*\n/gm, '');
}
