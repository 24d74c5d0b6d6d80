import { nameOf } from '../content/hash.ts';
import { isNumeric } from '../score.ts';
import { isList, isWord, type Value } from '../value.ts';

/** Collection types, as opposed to scalar wrappers such as `float(1.5)` and `Decimal('1')`. */
const COLLECTION_TYPE = /array|list|tuple|set|dict|map|deque|hash|%|&|struct/i;

/** A bracket that has not been closed yet. */
export interface Bracket {
  readonly bracket: string;
  readonly type: string;
  readonly line: number;
  readonly items: Value[];
  readonly entries: [key: string, value: Value][];
  key: string | undefined;
  /** Whether the last token was a comma or the opening bracket. */
  isFresh: boolean;
  hasComma: boolean;
}

export const openBracket = (bracket: string, type: string, line: number): Bracket => ({
  bracket,
  type,
  line,
  items: [],
  entries: [],
  key: undefined,
  isFresh: true,
  hasComma: false,
});

/** PHP prints keys as `["a"]`. */
export function keyOf(value: Value): string {
  if (isWord(value)) return nameOf(value);
  const [first] = isList(value) ? value.items : [];
  return first ? keyOf(first) : '';
}

export function closeBracket({ bracket, type, line, items, entries, hasComma }: Bracket): Value {
  // PHP prints lists as maps keyed by index.
  if (entries.length > 0 && entries.every(([key], at) => key === String(at)))
    return { kind: 'list', items: entries.map(([, value]) => value), line };
  if (entries.length > 0 || (bracket === '{' && items.length === 0)) return { kind: 'dict', entries, line };
  const [first, second] = items;
  if (first && items.length === 1 && bracket === '(' && type !== '' && !COLLECTION_TYPE.test(type)) return first;
  if (!isWord(first) || !second) return { kind: 'list', items, line };
  // Elixir's {:ok, reply}.
  if (bracket === '{' && first.bytes === ':ok') return second;
  // go-redis prints {score member}, and the member may contain spaces.
  if (bracket === '{' && !hasComma && isNumeric(first)) {
    const member = items.slice(1).map((word) => (isWord(word) ? word.bytes : ''));
    return { kind: 'list', items: [{ kind: 'text', bytes: member.join(' '), line }, first], line };
  }
  return { kind: 'list', items, line };
}
