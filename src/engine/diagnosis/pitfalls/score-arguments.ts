import { pairs } from '#engine/redis/index.ts';

export interface ScoreArguments {
  /** In upper case. `ZINCRBY` counts as `INCR`. */
  readonly options: readonly string[];
  readonly entries: readonly (readonly [score: string, member: string])[];
}

/** Returns the scores of a `ZADD` or `ZINCRBY` as they were typed. Any other command has no entries. */
export function scoreArguments([verb = '', , ...args]: readonly string[]): ScoreArguments {
  const first = /^z(?:add|incrby)$/i.test(verb)
    ? args.findIndex((word) => !/^(?:nx|xx|gt|lt|ch|incr)$/i.test(word))
    : -1;
  if (first === -1) return { options: [], entries: [] };
  const options = /^zadd$/i.test(verb) ? args.slice(0, first).map((option) => option.toUpperCase()) : ['INCR'];
  return { options, entries: pairs(args.slice(first, args.length - ((args.length - first) % 2))) };
}
