/** Finds generated keys in the text of a string or a comment, whatever holds them. */
import { withoutStandIns, type Markers } from './markers.ts';
import { isIdName } from './recognise.ts';
import { hasServicePrefix, isGeneratedPassword, isKey, looksGenerated, withoutLeadingWords } from './shapes.ts';

/** An escape, such as `\n` or `%20`, is matched on its own, so that no word starts inside it. */
const ESCAPE = String.raw`\\(?:u\{?[\da-fA-F]{4,5}|x[\da-fA-F]{2}|.)|%[\dA-F]{2}`;

/** Keys that span several words, or that their place gives away. */
const KNOWN_FORM = new RegExp(
  [
    String.raw`(?<![\w-])eyJ[\w-]{8,}\.[\w-]{3,}\.[\w-]*`,
    String.raw`\bSG\.[\w-]{6,}\.[\w-]{6,}`,
    String.raw`(?<=hooks\.slack\.com/\w{1,20}/)[\w/]{16,}`,
    String.raw`(?<=/api/webhooks/\d{1,25}/)[\w-]{8,}`,
    String.raw`(?<=(?:\b|bot)\d{8,12}:)AA[\w-]{16,}`,
    String.raw`(?<=telegram\.org/bot\d{1,12}:)[\w-]{8,}`,
  ].join('|'),
  'g',
);
/** Base 64 can contain slashes, but a run of them that starts in a host or a path is only a path. */
const BASE_64 = new RegExp(String.raw`${ESCAPE}|(?<![\w+/.-]|:(?=//))[A-Za-z\d+/]{20,}={0,2}(?![\w.-])`, 'g');
const WORD = new RegExp(String.raw`${ESCAPE}|[\w+-]{16,}`, 'g');
/** All of a string, or all of the text between a template's interpolations. */
const WHOLE_STRING = /(?<=^|\$\{_\})(?:(?!\$\{_\})\S){16,128}(?=$|\$\{_\})/g;
/** A string inside JSON, or inside code that was commented out. */
const QUOTED = /(?<=(?:^|[\s:=,([])\\?["'])(?:(?!\$\{_\})[^\s"'\\]){16,128}(?=\\?["'])/g;
/** The name in front of a value, as in `"id": "`, `?id=`, `commit ` or `getJob('`. */
const NAME_BEFORE = /(?<=([\w-]{1,50})[\\"'`\]]{0,3}\s{0,9}(?:[:(/\s]|[!=]{1,3}|(?<=evalsha["']),)[\s\\"'`]{0,20})/iy;

/** Whether the text just before a position names an id. */
export function followsIdName(text: string, position: number): boolean {
  NAME_BEFORE.lastIndex = position;
  return isIdName(NAME_BEFORE.exec(text)?.[1] ?? '');
}

/** The words of an id that could be mistaken for keys, here or wherever else the program repeats them. */
export const listIdWords = (id: string): string[] =>
  [BASE_64, WORD].flatMap((pattern) => id.match(pattern) ?? []).map(withoutLeadingWords);

function isBase64Key(run: string): boolean {
  // A path such as `users/507f1f77bcf86cd799439011/avatar` has whole words or ids between its slashes.
  const isPath = run.includes('/') && (!/[A-Z]/.test(run) || /(?:^|\/)(?:[a-z]{5,}|api|v\d)(?:\/|$)/.test(run));
  return /[+/]/.test(run) && !isPath && looksGenerated(run) && isKey(run);
}

/** @param ids words that stay, from {@link listIdWords} */
export function markKeys(text: string, markers: Markers, ids: ReadonlySet<string>): string {
  // Most strings are too short to hold a key, and this saves four searches of each.
  if (!/\S{16}|\d[/:]/.test(text)) return text;
  const markIf =
    (isCandidate: (word: string) => boolean) =>
    (word: string, position: number, whole: string): string => {
      if (!isCandidate(withoutStandIns(word))) return word;
      const isId = !hasServicePrefix(word) && (ids.has(withoutLeadingWords(word)) || followsIdName(whole, position));
      return isId ? word : markers.mark(word);
    };
  const markPassword = (value: string): string =>
    isGeneratedPassword(withoutStandIns(value)) ? markers.mark(value) : value;
  return text
    .replaceAll(WHOLE_STRING, markPassword)
    .replaceAll(QUOTED, markPassword)
    .replaceAll(KNOWN_FORM, (key) => markers.mark(key))
    .replaceAll(BASE_64, markIf(isBase64Key))
    .replaceAll(WORD, markIf(isKey));
}
