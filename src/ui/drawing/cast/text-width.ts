/** Widths of Inter's semibold characters in em, by class. The first match wins. */
const WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ijlI ]/, 0.27],
  [/[!',.:;()t|fr]/, 0.37],
  [/[1-]/, 0.46],
  [/[acksxz]/, 0.56],
  [/[wmM]/, 0.88],
  [/[W@%…]/, 1],
  [/[A-Z]/, 0.72],
  [/[ehnouvy]/, 0.6],
  [/[\u0020-\u024F]/, 0.64],
];
const OTHER = 1.25;

/** Estimates the width of a label in px, because the server cannot measure text. @param size in px */
export function textWidth(text: string, size: number): number {
  let ems = 0;
  for (const character of text) ems += WIDTHS.find(([pattern]) => pattern.test(character))?.[1] ?? OTHER;
  return ems * size;
}

/** The font size of a drawing's labels, in px. */
export const labelSize = (isNarrow: boolean): number => (isNarrow ? 13 : 15);

/** Truncates text that is wider than `room` px, and adds an ellipsis. */
export function shorten(text: string, room: number, size: number): string {
  if (textWidth(text, size) <= room) return text;
  const characters = [...text];
  while (characters.length > 1 && textWidth(`${characters.join('')}…`, size) > room) characters.pop();
  return `${characters.join('')}…`;
}
