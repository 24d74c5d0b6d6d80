/** The largest input that the inspector reads. `fileBytes` allows for UTF-16. */
export const LIMITS = { characters: 25_000_000, lines: 500_000, fileBytes: 50_000_000 } as const;

/** Returns a message for the reader if the text is too large to parse. */
export function checkSize(text: string): string | undefined {
  if (text.length > LIMITS.characters) return overLimit('characters');
  const lineBreak = /\r\n?|\n/g;
  for (let lines = 1; lineBreak.test(text) && lineBreak.lastIndex < text.length; lines += 1) {
    if (lines === LIMITS.lines) return overLimit('lines');
  }
  return undefined;
}

function overLimit(unit: 'characters' | 'lines'): string {
  return `The input is over the limit of ${LIMITS[unit].toLocaleString('en')} ${unit}. Use a shorter extract or take a snapshot.`;
}
