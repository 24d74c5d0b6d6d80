import { code } from '#lib/words.ts';
import type { Source } from '#workbench/analysis/ast/source.ts';
import { parentOf } from '#workbench/analysis/ast/tree.ts';
import { afterImports, insertBlock, waitFor, type Step } from '../edits.ts';
import { findMissingNames, isAssigned, type MissingName } from '../names.ts';
import { nameRedisClass } from '../redis.ts';
import { sampleValue } from '../sample.ts';
import { inferShape } from '../shape.ts';
import { WORK_MS } from '../templates.ts';

function declare({ name, uses }: MissingName, source: Source): { declaration: string; addition: string } {
  if (uses.some(isAssigned)) return { declaration: `let ${name};`, addition: `a declaration of ${code(name)}` };
  const shape = inferShape(uses);
  const keys = [...shape.properties.keys()];
  const isLogger =
    /log/i.test(name) && keys.length > 0 && keys.every((key) => /^(?:log|info|warn|error|debug)$/.test(key));
  const isChanged = uses.some(
    (use) => /^(?:Update|Assignment)Expression$/.test(parentOf(use)!.type) && parentOf(use)!.start === use.start,
  );
  const value = isLogger ? 'console' : isChanged ? '0' : sampleValue(name, shape, waitFor(source, WORK_MS));
  return {
    declaration: `${isChanged ? 'let' : 'const'} ${name} = ${value.replaceAll('new Redis(', `new ${nameRedisClass(source)}(`)};`,
    addition: `${isLogger || /=>|^class/.test(value) ? 'a stand-in' : 'a value'} for ${code(name)}`,
  };
}

/** Gives every other undeclared name a value that suits the way it is used. */
export const addStandIns: Step = (tabs) =>
  tabs.flatMap((source) => {
    const names = findMissingNames(source)
      // Outside a module, an assignment creates a global.
      .filter(({ role, uses }) => role === 'other' && (!source.isCommonJs || !uses.some(isAssigned)));
    const standIns = names.map((missing) => declare(missing, source));
    if (standIns.length === 0) return [];
    const comment =
      standIns.length === 1
        ? '// Added: a stand-in. Replace it with the real thing.'
        : '// Added: stand-ins. Replace them with the real things.';
    const block = [comment, ...standIns.map(({ declaration }) => declaration)].join('\n');
    const additions = standIns.map(({ addition }) => addition);
    const guesses = names.flatMap(({ name, uses }) => (uses.some(isAssigned) ? [] : name));
    return { ...insertBlock(source, afterImports(source), block, additions), guesses };
  });
