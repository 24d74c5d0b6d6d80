/** Finds generated keys in the text of a string or a comment, whatever holds them. */
import { withoutPlaceholders, type Cleaned, type Placeholders, type Removal } from './placeholders.ts';
import { isIdName } from './recognise.ts';
import { hasServicePrefix, isKey, looksGenerated, withoutPrefix } from './shapes.ts';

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
/** The name in front of a value, as in `"id": "`, `?id=`, `commit ` or `getJob('`. */
const NAME_BEFORE = /(?<=([\w-]{1,50})[\\"'`\]]{0,3}\s{0,9}(?:[:(/\s]|[!=]{1,3}|(?<=evalsha["']),)[\s\\"'`]{0,20})/iy;

/** Whether the text just before a position names an id. */
export function followsIdName(text: string, position: number): boolean {
  NAME_BEFORE.lastIndex = position;
  return isIdName(NAME_BEFORE.exec(text)?.[1] ?? '');
}

/** The words of an id that could be mistaken for keys, here or wherever else the program repeats them. */
export const listIdWords = (id: string): string[] =>
  [BASE_64, WORD].flatMap((pattern) => id.match(pattern) ?? []).map(withoutPrefix);

function isBase64Key(run: string): boolean {
  // A path such as `users/507f1f77bcf86cd799439011/avatar` has whole words or ids between its slashes.
  const isPath = run.includes('/') && (!/[A-Z]/.test(run) || /(?:^|\/)(?:[a-z]{5,}|api|v\d)(?:\/|$)/.test(run));
  return /[+/]/.test(run) && !isPath && looksGenerated(run) && isKey(run);
}

/** @param ids words that stay, from {@link listIdWords} */
export function replaceKeys(text: string, placeholders: Placeholders, ids: ReadonlySet<string>): Cleaned {
  const removals: Removal[] = [];
  // Most strings are too short to hold a key, and this saves three searches of each.
  if (!/[\w+/.-]{16}|\d[/:]/.test(text)) return { source: text, removals };
  const replace = (key: string): string => {
    const placeholder = placeholders.replace(key, { kind: 'key' });
    if (placeholder !== key) removals.push(placeholders.removalOf(key)!);
    return placeholder;
  };
  const replaceIf =
    (isCandidate: (word: string) => boolean) =>
    (word: string, position: number, whole: string): string => {
      if (!isCandidate(withoutPlaceholders(word))) return word;
      const isId = !hasServicePrefix(word) && (ids.has(withoutPrefix(word)) || followsIdName(whole, position));
      return isId ? word : replace(word);
    };
  const source = text
    .replaceAll(KNOWN_FORM, replace)
    .replaceAll(BASE_64, replaceIf(isBase64Key))
    .replaceAll(WORD, replaceIf(isKey));
  return { source, removals };
}
