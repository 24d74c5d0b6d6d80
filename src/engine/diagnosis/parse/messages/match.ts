import { MESSAGE_IDS, MESSAGES, type MessageId } from '../../messages/table.ts';

export interface Match {
  readonly id: MessageId;
  /** The pattern that matched, as a shared copy writes it. */
  readonly wording: string;
}

interface Matcher extends Match {
  readonly rank: number;
  /** The pattern's longest literal part. */
  readonly keyword: string;
  readonly regexes: readonly RegExp[];
}

const PLACEHOLDERS: Readonly<Record<string, string>> = {
  '…': '.{0,160}?',
  '#': '(?:\\d{1,5}|#)',
  "'": '\\\\{0,3}[\'"`‘’“”]?',
};
/** Codes that are also English words, as in “moved 5 jobs at 12:30”. */
const WORD_CODE = /^(?:MOVED|ASK|UNKILLABLE)\b/;
/** One of Redis's codes on its own. Unlike `ECONNRESET`, it could be a name such as `noAuth` or `noscript`. */
const LONE_CODE = /^(?!E)[A-Z]+$/;
const ESCAPED_BREAK = /\\{1,4}[nrt]/g;

const escapeRegex = (text: string): string => text.replace(/[.*+?$()[\]{}|\\]/g, '\\$&');

function compile(pattern: string): Pick<Matcher, 'keyword' | 'regexes'> {
  const text = pattern.replace(/ …$/, '');
  const source = escapeRegex(text).replace(/[…#']/g, (placeholder) => PLACEHOLDERS[placeholder]!);
  // A lone code must not be part of an id or key, such as `retry-ECONNRESET`.
  const [before, after] = /^\w+$/.test(text)
    ? ['(?<!\\w[-:/.]?)', '(?![-:/.]?\\w)']
    : [/^\w/.test(text) ? '\\b' : '', /[\w']$/.test(text) ? '(?!\\w)' : ''];
  return {
    keyword: text
      .split(/[…#'^]/)
      .reduce((longest, part) => (part.length > longest.length ? part : longest))
      .toLowerCase(),
    regexes: inAnyCase(text, before + source + after),
  };
}

/** Ignores letter case, but accepts an ambiguous code in another case only where an error would start. */
function inAnyCase(pattern: string, source: string): RegExp[] {
  if (WORD_CODE.test(pattern)) return [new RegExp(source), new RegExp(`error[:)] ${source}`, 'i')];
  if (LONE_CODE.test(pattern)) return [new RegExp(source), new RegExp(`(?:^|[:)] )${source}(?= \\w|$)`, 'i')];
  return [new RegExp(source, 'i')];
}

const MATCHERS: readonly Matcher[] = MESSAGE_IDS.flatMap((id) =>
  MESSAGES[id].patterns.map((pattern) => ({ id, wording: pattern.replace('^', ''), ...compile(pattern) })),
).map((matcher, rank) => ({ ...matcher, rank }));

/**
 * Matchers are indexed by the first characters of their keyword, so one pass over a text finds the few to try.
 * A single regular expression of all the keywords takes about 1.7 times as long on a large log.
 */
const HASHED_LENGTH = 4;
const HASH_MASK = 0xffff;
/** Shifts a character into a rolling hash of the last four. The low bits of a letter are the same in either case. */
const roll = (hash: number, code: number): number => ((hash << 4) | (code & 15)) & HASH_MASK;

const INDEX = Array.from<Map<string, Matcher[]> | undefined>({ length: HASH_MASK + 1 });
for (const matcher of MATCHERS) {
  let hash = 0;
  for (let at = 0; at < HASHED_LENGTH; at += 1) hash = roll(hash, matcher.keyword.charCodeAt(at));
  const bucket = (INDEX[hash] ??= new Map());
  bucket.set(matcher.keyword, [...(bucket.get(matcher.keyword) ?? []), matcher]);
}

function hasKeywordAt(text: string, start: number, keyword: string): boolean {
  for (let at = keyword.length - 1; at >= 0; at -= 1)
    if ((text.charCodeAt(start + at) | 32) !== (keyword.charCodeAt(at) | 32)) return false;
  return true;
}

/** The matchers whose keyword is in the text, grouped by keyword. */
function findCandidates(text: string): readonly (readonly Matcher[])[] {
  const groups: Matcher[][] = [];
  for (let at = 0, hash = 0; at < text.length; at += 1) {
    hash = roll(hash, text.charCodeAt(at));
    const bucket = INDEX[hash];
    if (!bucket) continue;
    for (const group of bucket.values())
      if (hasKeywordAt(text, at + 1 - HASHED_LENGTH, group[0]!.keyword) && !groups.includes(group)) groups.push(group);
  }
  return groups;
}

/** A quick test that rules out most text. */
export const mayContainMessage = (text: string): boolean => findCandidates(text).length > 0;

/** Finds the first pattern in the table that matches one line or string. */
export function matchPattern(text: string): Match | undefined {
  const line = text.replace(ESCAPED_BREAK, ' ').trimStart();
  let best: Matcher | undefined;
  for (const group of findCandidates(line)) {
    const limit = best?.rank ?? Infinity;
    best = group.find(({ rank, regexes }) => rank < limit && regexes.some((regex) => regex.test(line))) ?? best;
  }
  return best && { id: best.id, wording: best.wording };
}

export const matchMessage = (text: string): MessageId | undefined => matchPattern(text)?.id;
