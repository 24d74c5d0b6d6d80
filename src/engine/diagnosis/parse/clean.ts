/** Removes what terminals, web pages and loggers add to copied text. */

const ESCAPE = '\u001B';
const BELL = '\u0007';
/** Terminal colour and title sequences, including partly copied ones, and a trailing `^M`. */
const COLOURS = new RegExp(
  String.raw`(?:${ESCAPE}|\u241B|\^\[)\[[0-9;?]*[A-Za-z]|\[(?:\d|[39]\d)m|\^M(?=\n|$)|${ESCAPE}\][^${BELL}${ESCAPE}]*${BELL}`,
  'g',
);
const INVISIBLE = /[\u200B\u2060\uFEFF]/g;
const SPACES = /[\u00A0\u2000-\u200A\u202F\u3000]/g;

/** A colour whose ESC is intact, lost, or spelt out as JSON, shells and syslog do. */
const ANY_COLOUR = new RegExp(
  String.raw`(?:[${ESCAPE}\u241B\uFFFD]|\^\[|\\{1,4}(?:u001b|x1b|033|e)|#033)\[[\d;]*[mK]|\[\d{1,2}(?:;\d{1,3}){0,9}m(?!s?\])`,
  'gi',
);
const ESCAPED_SPACE = /&nbsp;|\\{1,4}(?:u00a0|xc2\\xa0|xa0)/gi;

/** Removes invisible characters, and makes every space an ordinary one. */
export const normaliseSpaces = (text: string): string => text.replace(INVISIBLE, '').replace(SPACES, ' ');

/** Removes colours and invisible characters, and makes every space an ordinary one. */
export const cleanText = (text: string): string => normaliseSpaces(text).replace(COLOURS, '');

/** Also removes escaped colours and repeated spaces. Don't use it on a reply, where those may be part of a value. */
export const cleanLogText = (text: string): string =>
  cleanText(text.replace(ANY_COLOUR, '').replace(ESCAPED_SPACE, ' ')).replace(/ (?<=\S ) +/g, ' ');
