import { globSync, readFileSync } from 'node:fs';
import compatData from '@mdn/browser-compat-data' with { type: 'json' };
import ts from 'typescript';
import { expect, test } from 'vitest';

const [, chrome, firefox, safari] = /Chrome and Edge (\d+), Firefox (\d+), Safari (\d+)/
  .exec(readFileSync('docs/browsers.md', 'utf8'))
  .map(Number);
const OLDEST = { chrome, edge: chrome, firefox, safari, safari_ios: safari };

/** APIs that the source only uses after checking that they exist, and the files that do so. */
const DETECTED = {
  'TouchEvent.touches': ['src/workbench/timeline/use-zoom.ts'],
  'TouchList.length': ['src/workbench/timeline/use-zoom.ts'],
};

/** Code that runs only under Node. */
const NOT_SHIPPED = /\.test\.|\/(?:testing|fixtures)\/|^src\/site\/build\/|\/integration\.ts$/;

const isMissingFrom = ([browser, version], { __compat }) =>
  ![__compat.support[browser]]
    .flat()
    .filter((entry) => !entry.prefix && !entry.alternative_name && !entry.flags)
    .filter((entry) => !(parseFloat(entry.version_removed) <= version))
    .some((entry) => parseFloat(`${entry.version_added}`.replace('≤', '')) <= version);

/** By name, such as `Map.groupBy` or `Window.requestIdleCallback`: the supported browsers that lack the API. */
const MISSING = new Map(
  [compatData.api, compatData.javascript.builtins, compatData.javascript.builtins.Intl]
    .flatMap((group) => Object.entries(group))
    .filter(([, api]) => api['__compat'])
    .flatMap(([owner, api]) => [
      [`Window.${owner}`, api],
      ...Object.entries(api).map(([member, feature]) => [`${owner}.${member.replace(/_static$/, '')}`, feature]),
    ])
    .filter(([, feature]) => feature['__compat'])
    .map(([name, feature]) => [name, Object.entries(OLDEST).filter((oldest) => isMissingFrom(oldest, feature))])
    .filter(([, browsers]) => browsers.length > 0),
);
const MEMBERS = new Set([...MISSING.keys()].map((name) => name.split('.')[1]));

/** The names that the compatibility data may use for the type on which TypeScript's library declares something. */
function ownersOf(declaration, receiver) {
  const { parent } = declaration;
  const name = (ts.isTypeLiteralNode(parent) ? parent.parent.name : parent.name)?.text;
  if (!name) return ['Window'];
  return [
    name.replace(/^Readonly|Constructor$|(?<=Iterator)Object$/g, ''),
    receiver,
    receiver?.endsWith('Element') && 'Element',
  ];
}

/** Lists the uses of missing APIs in sources, which are given by file name. */
function findMissingApis(sources) {
  const { options } = ts.getParsedCommandLineOfConfigFile('tsconfig.json', { allowJs: true }, ts.sys);
  const host = ts.createCompilerHost(options);
  host.readFile = (file) => sources.get(file) ?? ts.sys.readFile(file);
  const program = ts.createProgram([...sources.keys()], options, host);
  const checker = program.getTypeChecker();
  const found = new Set();
  const visit = (file, node) => {
    ts.forEachChild(node, (child) => void (ts.isTypeNode(child) || visit(file, child)));
    if (!ts.isIdentifier(node) || !MEMBERS.has(node.text)) return;
    const declarations = checker.getSymbolAtLocation(node)?.declarations ?? [];
    const declaration = declarations.find((each) => program.isSourceFileDefaultLibrary(each.getSourceFile()));
    if (!declaration) return;
    const receiver = node.parent.expression && checker.getTypeAtLocation(node.parent.expression).symbol?.name;
    const api = ownersOf(declaration, receiver)
      .map((owner) => `${owner}.${node.text}`)
      .find((name) => MISSING.has(name));
    if (api && !DETECTED[api]?.includes(file))
      found.add(`${file}: ${api} is missing from ${MISSING.get(api)[0].join(' ')}`);
  };
  for (const file of sources.keys()) visit(file, program.getSourceFile(file));
  return [...found];
}

function readShippedCode(file) {
  const text = readFileSync(file, 'utf8');
  if (!file.endsWith('.astro')) return [file, text];
  return [`${file}.ts`, [...text.matchAll(/<script[^>]*(?<!\/)>(.*?)<\/script>/gs)].map(([, code]) => code).join('\n')];
}

test('the site uses no API that its oldest supported browsers lack', { timeout: 180_000 }, () => {
  const files = globSync('src/**/*.{ts,tsx,js,astro}').filter((file) => !NOT_SHIPPED.test(file));
  expect(findMissingApis(new Map(files.map(readShippedCode)))).toEqual([]);
});

test('finds missing static methods, instance methods and globals, and accepts supported ones', () => {
  const source = `
    Map.groupBy([], String); Promise.withResolvers(); URL.parse(''); AbortSignal.any([]);
    new Set().values().map(String); document.body.checkVisibility(); document.startViewTransition();
    requestIdleCallback(() => {}); new Highlight();
    [].map(String).toSorted(); new Set().intersection(new Set()); structuredClone({ groupBy: 1 }.groupBy);`;
  expect(findMissingApis(new Map([['sample.ts', source]])).map((line) => line.split(' ')[1])).toEqual([
    'Map.groupBy',
    'Promise.withResolvers',
    'URL.parse',
    'AbortSignal.any',
    'Iterator.map',
    'Element.checkVisibility',
    'Document.startViewTransition',
    'Window.requestIdleCallback',
    'Window.Highlight',
  ]);
});
