import { areFields } from '../fields.ts';
import { isLarge, isNumeric } from '../score.ts';
import { isList, isNil, isWord, type Value } from '../value.ts';

export type Pair = readonly [name: string, value: Value];

const FIELD_NAME = /^[a-zA-Z_][\w.-]*$/;
const TIME_FIELD = /^(?:ts|timestamp|created|updated)$|_(?:at|date|time)$|[a-z](?:At|On|Date|Time)$/;

/** Reads `[[name, value], …]`, ignoring omitted pairs. Returns nothing if the items have any other structure. */
export function nestedPairs(items: readonly Value[]): readonly Pair[] {
  const pairs: Pair[] = [];
  for (const item of items) {
    const [name, value] = isList(item) && item.items.length === 2 ? item.items : [];
    if (isWord(name) && !isNil(name) && value) pairs.push([name.bytes, value]);
    else if (item.kind !== 'gap') return [];
  }
  return pairs;
}

/** Whether pairs are a hash's fields and values, which clients print just like members and scores. */
export function isHash(pairs: readonly Pair[]): boolean {
  const names = pairs.map(([name]) => name);
  if (areFields(names)) return true;
  if (!names.every((name) => FIELD_NAME.test(name))) return false;
  const large = pairs.filter(([, value]) => isLarge(value));
  if (large.length > 0 && large.every(([name]) => TIME_FIELD.test(name))) return true;
  const numbers = pairs.filter(([, value]) => isNumeric(value));
  const hasText = pairs.some(([, value]) => value.kind !== 'gap' && !isNumeric(value));
  // A little text among times is more likely to be a damaged score.
  const areTimes = large.length === numbers.length && large.length > pairs.length / 2;
  return hasText && numbers.length > 0 && !areTimes;
}
