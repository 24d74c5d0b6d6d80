/** Widths of Inter's semibold characters in em, by class. The first match wins. */
const WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ijlI.,:;'’!| ]/, 0.27],
  [/[frt1-]/, 0.4],
  [/[acekvsxyz]/, 0.565],
  [/[mwM…]/, 0.9],
  [/[W@%]/, 1.03],
  [/[A-Z<>+=]/, 0.72],
  [/[02-9]/, 0.65],
  [/[\u0020-\u024F]/, 0.61],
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

/** Cuts the end off a text that is wider than `room` px, and marks the cut. */
export function shorten(text: string, room: number, size: number): string {
  if (textWidth(text, size) <= room) return text;
  const characters = [...text];
  while (characters.length > 1 && textWidth(`${characters.join('')}…`, size) > room) characters.pop();
  return `${characters.join('')}…`;
}
