import { countedPart } from './fields.ts';

/** The label that `console.log(name, counts)` prints before an object, unless it is a log level. */
const LABELLED = /^\s*(?!(?:trace|debug|info|log|warn|error) \{)(\p{L}(?:[^{}"=:]|:(?! )){0,79}) \{(.*)$/iu;
const FIRST_FIELD = /^\s*["']?([\w-]+)["']?:/;

/** Moves each queue’s name inside the counts that follow it. Returns the replacement lines by line index. */
export function rewriteLabelledCounts(lines: readonly string[]): ReadonlyMap<number, readonly string[]> {
  const found = lines.flatMap((line, at) => {
    const [, name, rest = ''] = LABELLED.exec(line) ?? [];
    const [, field = ''] = (name && FIRST_FIELD.exec(rest.trim() || (lines[at + 1] ?? ''))) || [];
    return name && countedPart(field) ? { at, name, rest } : [];
  });
  // A label that never varies could be `counts`, and one that is always a phrase could be `Stats for mail`.
  const names = new Set(found.map(({ name }) => name));
  if (names.size < 2 || found.every(({ name }) => name.includes(' '))) return new Map();
  return new Map(found.map(({ at, name, rest }) => [at, [`{"queue":${JSON.stringify(name)},${rest}`]]));
}
