import type { Effect } from '#engine/redis/index.ts';
import type { Request } from './gate.ts';

/** The keys that one command read and changed. */
export interface Footprint {
  readonly reads: readonly string[];
  readonly writes: readonly string[];
}

/** Deterministic commands whose only key is their first argument. */
const SINGLE_KEY =
  /^(?:Z(?:ADD|CARD|COUNT|INCRBY|POPM..|RANK|REM\w*|(?:REV)?RANGE(?:BY\w+)?|SCORE)|H(?!RAND)\w+|GET|SET(?:NX)?|(?:IN|DE)CR(?:BY)?|[LR](?:PUSH|POP)|L(?:INDEX|LEN|RANGE|REM)|S(?:ADD|ISMEMBER|REM)|P?(?:EXPIRE|TTL))$/i;
const ALL_KEYS = /^(?:DEL|EXISTS|MGET|UNLINK)$/i;

/** Undefined if the command may depend on anything, as EXEC does through its watched keys. */
export function footprintOf({ name, words, reply }: Request, effects: readonly Effect[]): Footprint | undefined {
  if (name === 'WATCH') return { reads: words.slice(1), writes: [] };
  if (effects.length === 0 || reply === undefined || name === 'EXEC' || name === 'EVALSHA') return undefined;
  const footprint = { reads: [] as string[], writes: [] as string[] };
  for (const {
    words: [command = '', ...args],
    hasChanged,
  } of effects) {
    const keys = SINGLE_KEY.test(command) ? args.slice(0, 1) : ALL_KEYS.test(command) ? args : undefined;
    if (!keys) return undefined;
    footprint[hasChanged ? 'writes' : 'reads'].push(...keys);
  }
  return footprint;
}

/** Whether two commands have the same results in either order, because neither changes a key that the other uses. */
export function isIndependent(a: Footprint | undefined, b: Footprint | undefined): boolean {
  return a !== undefined && b !== undefined && !isDisturbing(a, b) && !isDisturbing(b, a);
}

const isDisturbing = ({ writes }: Footprint, other: Footprint): boolean =>
  writes.some((key) => other.reads.includes(key) || other.writes.includes(key));
