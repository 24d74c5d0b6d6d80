import { countedPart } from './fields.ts';

/** A label that gives a log level or says when the counts were taken. */
const NOT_A_NAME = /^(?:trace|debug|info|log|warn|error|before|after|initial|final|start|end|old|new|now)$/i;
/** The label that `console.log(name, counts)` prints before an object. */
const LABELLED = /^\s*(\p{L}(?:[^{}"=:]|:(?! )){0,79}) \{(.*)$/u;
const FIRST_FIELD = /^\s*["']?([\w-]+)["']?:/;

/** Moves each queue’s name inside the counts that follow it. Returns the replacement lines by line index. */
export function rewriteLabelledCounts(lines: readonly string[]): ReadonlyMap<number, readonly string[]> {
  const found = lines.flatMap((line, at) => {
    const [, name, rest = ''] = LABELLED.exec(line) ?? [];
    const [, field = ''] = (name && FIRST_FIELD.exec(rest.trim() || (lines[at + 1] ?? ''))) || [];
    return name && countedPart(field) && !NOT_A_NAME.test(name) ? { at, name, rest } : [];
  });
  // A label that never varies could be `counts`, and one that is always a phrase could be `Stats for mail`.
  const names = new Set(found.map(({ name }) => name));
  if (names.size < 2 || found.every(({ name }) => name.includes(' '))) return new Map();
  return new Map(found.map(({ at, name, rest }) => [at, [`{"queue":${JSON.stringify(name)},${rest}`]]));
}
