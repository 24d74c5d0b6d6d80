/** Removes comments while the line breaks that end them are still there. */
import { detectLanguage, type Language } from './language.ts';

/** Removes a `//` comment, but keeps Python's floor division. Returns undefined if it could be either. */
export function removeSlashComment(line: string, language: Language | undefined): string | undefined {
  const [statement = '', rest] = line.split(/\/\/(.*)/);
  if (rest === undefined || language === 'Python' || language === 'Lua') return line;
  if (language) return statement;
  // Nobody divides by `0`, and `1-10` describes a range.
  if (/^ ?(?:0(?![.x])|\d+(?:-|\.\.)\d+$)/.test(rest)) return undefined;
  const hasWords = /\w \p{L}/u.test(rest);
  if (/^ ?(?:[\d(]|$)/.test(rest)) return hasWords ? undefined : line;
  return hasWords && !/ [-+*/%] /.test(rest) ? statement : undefined;
}

/** Joins code into one line without its comments. A `//` that may be a division stays, so that the parser can ask. */
export function joinLines(code: string): string {
  const lines = code
    .replaceAll(/\/\*[^]*?\*\//g, '')
    .split(/[\n\r\u2028\u2029]/)
    // A `#` after a dot starts the name of a private field, and a last `\` continues a line of Python.
    .map((line) =>
      line
        .replace(/(?:(?<!\.)#|(?:^|\s)-- |^\s*--|; *\/\/|\\\s*$).*/, '')
        .replaceAll(/\s+/g, ' ')
        .trim(),
    )
    .filter((line) => line !== '');
  if (lines.length === 1) return lines[0]!;
  // The words of a comment must not decide the language, unless there is nothing else to go by.
  const statements = lines.map((line) => line.split('//', 1)[0]!).filter((line) => line !== '');
  // A final `;` rules out Python, and the other languages that use one all have JavaScript's comments.
  const hasSemicolon = /^(?:(?!\/\/|#).)*; *(?:\/\/.*)?$/.test(
    code
      .trim()
      .split(/[\n\r]/)
      .at(-1)!,
  );
  const guess = hasSemicolon ? 'JavaScript' : lines.join().includes('self.') ? 'Python' : undefined;
  const language = detectLanguage(statements.join(' ')) ?? guess;
  const isComment = (line: string): boolean => language !== 'Python' && /^\/\/ ?[^\d( ]/.test(line);
  return lines
    .filter((line) => !isComment(line))
    .map((line) => (removeSlashComment(line, language) ?? line).trim())
    .join(' ')
    .trim();
}
