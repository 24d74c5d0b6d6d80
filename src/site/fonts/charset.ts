/*
 * The characters in the subsetted fonts. Others fall back to a system font, so charset.test.ts rejects them in lessons.
 * To add one, list it here, run `node scripts/build/fonts.mjs` and commit the fonts.
 */

const BASIC_LATIN = Array.from({ length: 95 }, (_, at) => String.fromCodePoint(0x20 + at)).join('');

/** Characters in every style of Charter. */
export const PROSE = `${BASIC_LATIN}\u00A0–—’“”…·×÷±µ`;

/** Accented Latin letters, as ranges of code points. They are in separate files, which load only when a page uses one. */
export const ACCENTED: readonly (readonly [first: number, last: number])[] = [
  [0xc0, 0xd6],
  [0xd8, 0xf6],
  [0xf8, 0x24f],
  [0x1e00, 0x1eff],
];

/** Symbols missing from Charter, taken from the monospace font. */
export const SIGNS = '−≈≠≤≥∞←↑→↓';

/** Superscripts and the glyphs they are generated from. Charter has only three of its own. */
export const SUPERIORS: Readonly<Record<string, string>> = {
  '⁰': '0',
  '¹': '1',
  '²': '2',
  '³': '3',
  '⁴': '4',
  '⁵': '5',
  '⁶': '6',
  '⁷': '7',
  '⁸': '8',
  '⁹': '9',
  '⁻': '–',
  ⁿ: 'n',
};

/** Characters in the monospace font. */
export const MONO = PROSE + SIGNS;

/** For labels and controls. */
export const SANS = `${MONO}${Object.keys(SUPERIORS).join('')}‹›✓✗`;
