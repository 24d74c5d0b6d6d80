/** Tells generated keys from words and ids by their characters alone. */

/** The 260 most common pairs of letters in English and in code. They are 96% of the pairs in words, and 38% of all. */
const COMMON_PAIR = new RegExp(
  String.raw`a[bcdgiklmnprstuvwy]|b[aeilorsu]|c[acehiklorstu]|d[adeilorsu]|e[a-gil-y]|f[aefiloruy]|g[aeghilnorsu]|
  h[aeiort]|i[a-gl-prstvxz]|je|k[eis]|l[adeilostuy]|m[abeimopsu]|n[ac-giklnos-v]|o[a-dfgik-pr-w]|p[aehilopr-u]|qu|
  r[ac-gik-or-vy]|s[acefhiklopstuy]|t[acehilor-uy]|u[a-egilmnprst]|v[aeio]|w[aehinors]|x[eipt]|y[enps]|ze`.replaceAll(
    /\s/g,
    '',
  ),
  'i',
);
/** Pairs that say nothing: two digits, a separator, or the start of a word in camel case. */
const NEUTRAL_PAIR = /^(?:\d\d|[-_.:/]|.[-_.:/]|[a-z][A-Z][a-z]|[A-Z]{2}[a-z]{2})/;
/** In a random text, a capital is rarely followed by two small letters, let alone every time. */
const CAMEL_CASE = /^[a-z]*(?:[A-Z][a-z]{2,}|By|Id|To|[Vv]?\d|[-_])+$/;
/** A name such as `ECDHE-RSA-AES128-GCM` is made of short pieces. */
const LONG_PIECE = /[^-_.:]{10}/;

const WORD = /^(?:[A-Z]?[a-z]{2,}(?:[A-Z][a-z]{2,})*|[A-Z]+|[a-z]|v?\d\d?|oauth2|2fa)$/;
const DATE_FORMAT = /^[YMDHSTZydhms_:./-]+$/;

/** The prefixes that services give their keys. */
const SERVICE_PREFIX =
  /^(?:[srp]k_(?:live|test)_|whsec_|sk-(?:proj-|ant-)?|gh[pousr]_|github_pat_|glpat-|xox[a-z]-|xapp-|SG\.|A[KS]IA|AIza)/;
/** Words in front of a generated part, as in `order-…`. */
const WORD_PREFIX = /^(?:[a-z]{2,12}[_-]){1,3}/;

/** A URL or JSON, whose parts are judged one by one. */
const STRUCTURED = /^[\w+.-]+:\/\/|^[[{]+\\?"/;

const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i;
/** A MongoDB ObjectId, a ULID, or the id of one of Stripe's objects. */
const GENERATED_ID =
  /(?:^|[_-])(?:[56][\da-f]{23}|0[0-7][\dA-HJKMNP-TV-Z]{24})$|^(?:acct|ch|cus|evt|in|order|pi|pm|price|sub|txn|user)_/;

/** Whether a text of at least 16 characters without spaces looks generated, rather than made of words. */
export function looksGenerated(whole: string): boolean {
  // The start of a very long text is evidence enough.
  const text = whole.slice(0, 200);
  if (text.length < 16 || !LONG_PIECE.test(text) || DATE_FORMAT.test(text)) return false;
  if (/^(?=.*[a-f])(?=.*\d)[\da-f]+$/i.test(text)) return true;
  return !(/[A-Z].*[A-Z]/.test(text) && CAMEL_CASE.test(text)) && hasRarePairs(text);
}

function hasRarePairs(text: string): boolean {
  let common = 0;
  let rare = 0;
  for (let at = 0; at < text.length - 1; at += 1) {
    if (NEUTRAL_PAIR.test(text.slice(at, at + 4))) continue;
    const pair = text.slice(at, at + 2);
    if (COMMON_PAIR.test(pair) && !/[a-z][A-Z]/.test(pair)) common += 1;
    else rare += 1;
  }
  // A few abbreviations and numbers don't make a name a key, however short it is.
  return rare >= 7 && rare >= 0.4 * (rare + common);
}

/** Whether any part of a text may be a key. This includes ids and unusual words, so it is for values whose name or place is suspect. */
export const hasGeneratedPart = (text: string): boolean =>
  (text.match(/\S{16,}/g) ?? []).some(
    (token) =>
      isKey(token) ||
      looksGenerated(token) ||
      isGeneratedPassword(token) ||
      hasJumbledCase(token) ||
      token.split(/[\W_]/).some(isUnlikeWords),
  );

/** Splits a name in any case into its words and numbers. */
export const wordsOf = (name: string): string[] => name.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g) ?? [];

/** Recognises base 64 and generated passwords, whose case changes every letter or two. */
function hasJumbledCase(token: string): boolean {
  if (!/[a-z]/.test(token) || !/[a-z\d][A-Z]/.test(token)) return false;
  const words = wordsOf(token);
  const changes = token.match(/[a-z\d][A-Z](?![a-z]{2})/g)?.length ?? 0;
  return words.join('').length < 3 * words.length || 6 * changes >= token.length - 6;
}

/** Words have about five letters, and over a third of those are vowels. */
function isUnlikeWords(piece: string): boolean {
  const { length } = piece;
  if (/^\d*$/.test(piece)) return length >= 20;
  const words = wordsOf(piece);
  if (length < 16) return length >= 10 && length < 2.6 * words.length;
  if (length < 3.4 * words.length || /\d\D+\d/.test(piece) || words.some((word) => word.length >= 24)) return true;
  return (piece.match(/[aeiouy]/gi)?.length ?? 0) < 0.27 * length;
}

export const isGeneratedId = (word: string): boolean => GENERATED_ID.test(word);

/** Whether a word is a generated key, whatever holds it. */
export function isKey(word: string): boolean {
  if (hasServicePrefix(word) || UUID.test(word)) return true;
  // Code that generates ids often lists the characters that it picks from.
  const isAlphabet = /abcdef|012345|234567|bcdfgh/i.test(word) && new Set(word).size === word.length;
  if (isAlphabet || isGeneratedId(word)) return false;
  const body = withoutLeadingWords(word);
  // Hyphens and underscores can break a key into pieces that are as short as words.
  return looksGenerated(body) || (/[_-]/.test(body) && hasJumbledCase(body) && hasRarePairs(body.slice(0, 200)));
}

export const withoutLeadingWords = (word: string): string => word.replace(WORD_PREFIX, '');

/** Whether a text without spaces is from a password generator, whose punctuation leaves no long word to judge. */
export function isGeneratedPassword(text: string): boolean {
  if (!/^[!-~]{16,}$/.test(text) || STRUCTURED.test(text)) return false;
  // A generator mixes kinds of character, and seldom repeats one.
  const start = text.slice(0, 24);
  const kinds = [/[a-z]/, /[A-Z]/, /\d/].filter((kind) => kind.test(text)).length;
  if (kinds < 2 || new Set(start).size < 0.6 * start.length || !hasRarePairs(text.slice(0, 200))) return false;
  // Names, paths, Redis keys and base 64 have punctuation too, so theirs alone is not enough.
  return /[^\w/.:+=-]|=[^=]/.test(text) || (/^[\w-]*\.[\w.-]*$/.test(text) && hasJumbledCase(text));
}

/** Whether a word starts as a well-known service's keys do, and doesn't go on like a name, as `sk-daily-report` does. */
export function hasServicePrefix(word: string): boolean {
  const prefix = SERVICE_PREFIX.exec(word)?.[0];
  if (!prefix || word.length < 16) return false;
  return /_(?:live|test)_$/.test(prefix) || /[\dA-Z]{2}|[a-z]\d|[a-z]{20}/.test(word.slice(prefix.length));
}

/** Returns the start of a key that only says which service it is for, such as `sk_live_`, or ''. */
export const prefixOf = (key: string): string => (hasServicePrefix(key) ? SERVICE_PREFIX.exec(key)![0] : '');

export const withoutPrefix = (key: string): string => key.slice(prefixOf(key).length);

/** Whether a text is only words, as in `logins`, `Reset tokens` or `auth-jobs-v2`. */
export function isPlainWords(text: string): boolean {
  const pieces = text.split(/[-_:. /]+/).filter(Boolean);
  return text.length < 100 && pieces.every((piece) => WORD.test(piece)) && /[a-z]/i.test(text) && !looksGenerated(text);
}

/** Whether a secret can't be in other text by coincidence, as a word or two could, or a number that may be a duration. */
export function isDistinctive(secret: string): boolean {
  if (secret.length >= 16 || /.(?:pass|secret)|(?:password|secret)..|changeme/i.test(secret)) return true;
  return !isPlainWords(secret) && !/^\d{0,7}$|^\d+000$/.test(secret);
}
