/** Writes the first characters in which two names differ, such as `a < z`. `first` must sort before `second`. */
export function compareNames(first: string, second: string): string {
  const [a, b] = [[...first], [...second]];
  const at = b.findIndex((character, index) => character !== a[index]);
  const excerpt = (name: readonly string[]): string =>
    (at > 2 ? '…' : '') + name.slice(at > 2 ? at - 1 : 0, at + 1).join('');
  return `${excerpt(a)} < ${excerpt(b)}`;
}
