/**
 * Undoes percent-encoding and removes appended parameters and punctuation from a link's payload.
 * Keeps a trailing `.,:*!`, which can be data in a version 1 playground link.
 */
export function cleanLink(text: string): string {
  const decoded = text.replace(/%(?:25)*([0-9a-f]{2})/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
  return decoded.split(/[^\w.,:*!@+-]/, 1)[0]!;
}
