/** Build-time only: provides `virtual:lab-missing`. */
import { DEFAULT_SETTINGS } from '../run-spec.ts';
import { VirtualProcess, type World } from '../virtual-process.ts';
import { createBuiltins } from './builtins.ts';
import { createGlobals } from './globals.ts';

/** What these hold depends on the machine that runs the build, and must not be published. */
const MACHINE_SPECIFIC = /^process\.(?:env|argv|execArgv|versions|stdout|stderr)$/;

const isObject = (value: unknown): value is Record<string, unknown> => Object(value) === value;

function compare(path: string, inNode: unknown, inLab: unknown, depth: number): string[] {
  if (depth === 0 || !isObject(inNode) || !isObject(inLab) || MACHINE_SPECIFIC.test(path)) return [];
  const missing: string[] = [];
  // Some methods, such as those of `performance`, are inherited.
  for (const name in inNode) {
    if (name.startsWith('_')) continue;
    if (name in inLab) missing.push(...compare(`${path}.${name}`, inNode[name], inLab[name], depth - 1));
    else missing.push(`${path}.${name}`);
  }
  return missing;
}

/** Lists what the running Node has in the lab's built-in modules and the lab doesn't, such as `util.types.isProxy`. */
export function listMissingBuiltins(): string[] {
  const world = { spec: DEFAULT_SETTINGS, scheduler: { now: 0 } } as unknown as World;
  const machine = { file: { name: 'app.js', source: '' }, random: Math.random, skew: 0, offlineUntil: 0 };
  const virtual = new VirtualProcess(world, machine, 1);
  // The module loader supplies `node:module`.
  const modules = { ...createBuiltins(virtual, createGlobals(virtual)), module: { createRequire: undefined } };
  return Object.entries(modules).flatMap(([name, inLab]) => compare(name, process.getBuiltinModule(name), inLab, 2));
}
