export type Alias = (name: string) => string;

const COUNTER_ID = /^(?:0|[1-9]\d*)$/;

/** Numbers names in the order that they are first seen: `label-1`, `label-2`. */
export function sequentialAliases(label: string): Alias {
  const aliases = new Map<string, string>();
  return (name) => {
    if (!aliases.has(name)) aliases.set(name, `${label}-${aliases.size + 1}`);
    return aliases.get(name)!;
  };
}

interface Relations {
  /** Numeric ids get numeric aliases in the same numeric order, which the starvation rule compares. */
  readonly keepNumbers: boolean;
  /** Aliases keep their order relative to ids that start with `repeat:`. */
  readonly hasScheduledJobs: boolean;
}

/** Gives ids aliases in the same lexicographic order, which Redis uses to break ties. */
export function orderedAliases(
  ids: Iterable<string>,
  { keepNumbers, hasScheduledJobs }: Relations,
): ReadonlyMap<string, string> {
  const sorted = [...ids].toSorted();
  const width = String(sorted.length).length;
  const numbers = keepNumbers ? sorted.filter((id) => COUNTER_ID.test(id)) : [];
  const lengths = [...new Set(numbers.map(({ length }) => length))].toSorted((a, b) => a - b);
  const lastNumber = numbers.at(-1);
  return new Map(
    sorted.map((id, at) => {
      const rank = String(at + 1).padStart(width, '0');
      if (lastNumber === undefined || id > lastNumber)
        return [id, `${hasScheduledJobs && id > 'repeat:' ? 'task' : 'job'}-${rank}`];
      // The rank decides the lexicographic order, and trailing zeros make a longer number larger.
      return [id, `1${rank}${COUNTER_ID.test(id) ? '0'.repeat(lengths.indexOf(id.length)) : '-job'}`];
    }),
  );
}
