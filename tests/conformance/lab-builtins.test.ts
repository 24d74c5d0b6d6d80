/** The lab supplies Node's built-ins by hand, so an upgrade of bullmq or ioredis can start to use one that it lacks. */
import { createRequire, isBuiltin } from 'node:module';
import { parse } from 'acorn';
import { ancestor } from 'acorn-walk';
import { expect, test } from 'vitest';
import { createLibraryModules } from '#engine/runtime/libraries.ts';
import { createGlobals } from '#engine/runtime/node/globals.ts';
import { createBuiltins } from '#engine/runtime/node/builtins.ts';
import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { VirtualProcess } from '#engine/runtime/virtual-process.ts';
import { buildLibraries } from '#site/build/bundle-libraries.ts';

/** What the libraries mention, but cannot reach in the lab. */
const UNREACHABLE = {
  'has a fallback': ['buffer.Blob', 'diagnostics_channel', 'events.addAbortListener', 'process.getBuiltinModule'],
  'only names a method that nothing calls': ['events.EventEmitter.captureRejectionSymbol'],
  'needs Redis Cluster': ['dns.lookup', 'dns.resolveSrv'],
  'needs Node before version 7': ['util.inherits'],
  'reads a crontab file': ['fs.readFileSync', 'fs/promises'],
};

/** Node's own globals, and the module that has each. The browser supplies the rest. */
const GLOBALS = { process: ['process'], Buffer: ['buffer', 'Buffer'], console: ['console'] };

/** The helpers with which esbuild and TypeScript import a CommonJS module. */
const INTEROP = /^__(?:toESM|importStar|importDefault)\d*$/;

/** Records the path that each variable of a declaration stands for. */
function bind(pattern, path, variables) {
  if (pattern.type === 'Identifier') variables.set(pattern.name, path);
  if (pattern.type !== 'ObjectPattern') return;
  for (const { key, value } of pattern.properties) if (key) bind(value, path && [...path, key.name], variables);
}

/** Lists the modules and members that a bundle mentions, such as `util.types.isNativeError`, following variables. */
function listUses(source) {
  const tree = parse(source, { ecmaVersion: 'latest' });
  const scopes = new Map();

  function pathOf(node, ancestors) {
    if (node?.type === 'Identifier') {
      const scope = ancestors.findLast((outer) => scopes.get(outer)?.has(node.name));
      return scope ? scopes.get(scope).get(node.name) : Object.hasOwn(GLOBALS, node.name) && GLOBALS[node.name];
    }
    if (node?.type === 'MemberExpression' && !node.computed) {
      const path = pathOf(node.object, ancestors);
      if (/^global(?:This)?$/.test(node.object.name)) return pathOf(node.property, []);
      return path && (node.property.name === 'default' ? path : [...path, node.property.name]);
    }
    if (node?.type !== 'CallExpression') return undefined;
    const [first] = node.arguments;
    if (INTEROP.test(node.callee.name ?? node.callee.property?.name)) return pathOf(first, ancestors);
    const name = node.callee.name === 'require' && String(first.value).replace(/^node:|\/$/g, '');
    return name && isBuiltin(name) && [name];
  }

  ancestor(tree, {
    VariableDeclarator({ id, init }, _state, ancestors) {
      const scope = ancestors.findLast(({ type }) => type === 'BlockStatement' || type === 'Program');
      bind(id, pathOf(init, ancestors), scopes.get(scope) ?? scopes.set(scope, new Map()).get(scope));
    },
  });
  const paths = [...scopes.values()].flatMap((variables) => [...variables.values()]);
  const add = (node, _state, ancestors) => paths.push(pathOf(node, ancestors));
  ancestor(tree, { MemberExpression: add, CallExpression: add });
  return paths.filter(Boolean);
}

const require = createRequire(import.meta.url);

/** The parts of Node that a bundle mentions and the lab lacks. */
function listMissing(source) {
  const world = { spec: DEFAULT_SETTINGS, scheduler: { now: 0 } };
  const process = new VirtualProcess(world, { file: { name: 'app.js' }, random: Math.random, skew: 0 }, 1);
  const modules = createLibraryModules(() => process, createBuiltins(process, createGlobals(process)));
  const missing = listUses(source).flatMap(([name, ...members]) => {
    let [inNode, inLab] = [require(name), modules[name]];
    if (!inLab) return [name];
    for (const [index, member] of members.entries()) {
      // An environment variable is data, and a member that Node lacks is being tested for.
      if (member === 'env' || inNode[member] === undefined) break;
      [inNode, inLab] = [inNode[member], inLab[member]];
      if (inLab === undefined) return [[name, ...members.slice(0, index + 1)].join('.')];
    }
    return [];
  });
  return [...new Set(missing)].toSorted();
}

test('the lab supplies every part of Node that the bundled libraries can reach', () => {
  expect(
    listMissing(buildLibraries({ minify: false }).source),
    'Add it to src/engine/runtime/node/, or to UNREACHABLE if no program in the lab can make the library use it',
  ).toEqual(Object.values(UNREACHABLE).flat().toSorted());
});

test.each([
  ['var util = require("node:util"); (0, util.types.isPromise)(1);', 'util.types.isPromise'],
  ['var util = __toESM(require("util")); util.default.parseEnv("");', 'util.parseEnv'],
  ['const { types: { isProxy } } = require("util");', 'util.types.isProxy'],
  ['function load() { return require("os").loadavg(); }', 'os.loadavg'],
  ['require("node:zlib");', 'zlib'],
  ['globalThis.process.cpuUsage();', 'process.cpuUsage'],
])('finds the missing part of Node in %s', (source, part) => {
  expect(listMissing(source)).toEqual([part]);
});
