/** Splits a line as a shell does. `rest` starts at the first operator or comment, and `isOpen` marks an unclosed quote. */
export function shellWords(line: string): {
  readonly words: string[];
  readonly rest: string;
  readonly isOpen: boolean;
} {
  const words: string[] = [];
  let word: string | undefined;
  let quote = '';
  let at = 0;
  for (; at < line.length; at += 1) {
    const char = line[at]!;
    const isEscape = char === '\\' && quote !== "'" && at + 1 < line.length;
    if (isEscape && (quote === '' || /["\\$`]/.test(line[at + 1]!))) word = (word ?? '') + line[(at += 1)]!;
    else if (quote !== '') {
      if (char === quote) quote = '';
      else word += char;
    } else if (char === '"' || char === "'") {
      quote = char;
      word ??= '';
    } else if (/[|;&<>`)]/.test(char) || (word === undefined && line.startsWith('# ', at))) break;
    else if (!/\s/.test(char)) word = (word ?? '') + char;
    else if (word !== undefined) {
      words.push(word);
      word = undefined;
    }
  }
  // The 2 in `2>&1` is not an argument.
  const isDescriptor = line[at] === '>' && /^\d$/.test(word ?? '');
  if (word !== undefined && !isDescriptor) words.push(word);
  return { words, rest: line.slice(at), isOpen: quote !== '' };
}
