import { STARTER_IMPORT, stripRegions } from './example-source.ts';

const FILES = import.meta.glob<string>(
  ['/examples/*.js', '/examples/starter/src/{connection,queue-health,shutdown}.js'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);

export const EXAMPLE_NAMES = Object.keys(FILES).flatMap((path) => /^\/examples\/([^/]+)\.js$/.exec(path)?.[1] ?? []);

/** The file of the starter project that an example imports, such as `src/shutdown.js`. */
export const findStarterFile = (name: string): string | undefined =>
  STARTER_IMPORT.exec(FILES[`/examples/${name}.js`] ?? '')?.[1];

/** An example with its region markers. What it imports from the starter becomes its recipe, so that it runs alone. */
export function readMarkedExample(name: string): string | undefined {
  if (!EXAMPLE_NAMES.includes(name)) return undefined;
  return FILES[`/examples/${name}.js`]!.replace(STARTER_IMPORT, (_, file: string) => {
    const recipe = FILES[`/examples/starter/${file}`]!.replace(/^export /m, '');
    return `\n// #region recipe\n${recipe}// #endregion\n`;
  });
}

/** An example as readers copy and run it. */
export function readExample(name: string): string | undefined {
  const source = readMarkedExample(name);
  return source && stripRegions(source);
}
