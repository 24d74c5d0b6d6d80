/** The number of insertions, deletions, replacements and swaps that turn one word into the other. */
function distance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i++) {
    const [above, row] = [rows[i - 1]!, [i]];
    for (let j = 1; j <= b.length; j++) {
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const replaced = above[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      row.push(Math.min(above[j]! + 1, row[j - 1]! + 1, replaced, isSwap ? rows[i - 2]![j - 2]! + 1 : Infinity));
    }
    rows.push(row);
  }
  return rows[a.length]![b.length]!;
}

const simplify = (name: string): string => name.toLowerCase().replaceAll(/[_-]/g, '');

/** The name that a word is probably a misspelling of. */
export function findNearest(word: string, names: readonly string[]): string | undefined {
  const typed = simplify(word);
  const limit = Math.max(1, Math.floor(typed.length / 4));
  const isExtension = (name: string): boolean =>
    Math.min(name.length, typed.length) >= 5 &&
    Math.abs(name.length - typed.length) <= 3 &&
    (name.startsWith(typed) || typed.startsWith(name));
  return names
    .map((name) => ({ name, edits: distance(typed, simplify(name)) }))
    .filter(({ name, edits }) => edits <= limit || isExtension(simplify(name)))
    .toSorted((a, b) => a.edits - b.edits)[0]?.name;
}
