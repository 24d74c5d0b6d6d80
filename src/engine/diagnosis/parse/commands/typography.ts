/** Undoes what word processors, chats and web pages do to a command. */
import { normaliseSpaces } from '../clean.ts';

/** Text in straight quotes and a trailing comment, whose characters are deliberate. */
const LITERAL = /"(?:\\[^]|[^"\\])*(?:"|$)|'(?:\\'|[^'])*(?:'|$)| # .*/;
/** A word in curly quotes, which may contain straight ones. */
const CURLY = /(?<!\S)(?:[“”„][^]*?(?:[“”"](?!\S)|$)|[‘‚][^]*?(?:[‘’'](?!\S)|$))/;
/** A dash at the start of a number or an option, or as a bound of its own. */
const DASH = /(?<=\s\(?)[‐‑–—−](?:[a-z]+|(?=[\d\s]|$))/;
const TOKEN = new RegExp(`(${LITERAL.source})|(${CURLY.source})|(${DASH.source})|[^ -~]`, 'g');

/** Restores plain quotes, hyphens and spaces, except inside straight quotes. */
export function plainTypography(command: string): string {
  return command.replace(TOKEN, (token: string, literal?: string, curly?: string, dash?: string) => {
    if (literal) return token;
    // An apostrophe inside a word is part of the text.
    if (curly) return token.replaceAll(/[“”„]/g, '"').replaceAll(/(?<!\p{L})[‘’‚]|[‘’](?!\p{L})/gu, "'");
    if (dash) return (/^.(?!inf)[a-z]{2}/.test(token) ? '--' : '-') + token.slice(1);
    return normaliseSpaces(token);
  });
}
