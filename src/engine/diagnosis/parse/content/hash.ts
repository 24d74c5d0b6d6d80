import { areFields } from '../fields.ts';
import { isLarge, isNumeric } from '../score.ts';
import { isList, type Value } from '../value.ts';
import { stringify } from './stringify.ts';

type Pair = readonly [name: string, value: Value];

/** The number of pairs examined. */
const SAMPLE = 100;
const GAP: Value = { kind: 'gap', bytes: '', line: 0 };
const FIELD_NAME = /^[a-zA-Z_][\w.-]*$/;
const TIME_FIELD = /^(?:ts|timestamp|created|updated)$|_(?:at|date|time)$|[a-z](?:At|On|Date|Time)$/;

/** Reads `[[name, value], …]` or alternating names and values. A missing value is a gap. */
export function pairsIn(items: readonly Value[]): readonly Pair[] {
  if (items.some(isList) && items.every((item) => isList(item) || item.kind === 'gap'))
    return items.filter(isList).flatMap((pair) => alternating(pair.items.slice(0, 2)));
  return alternating(items);
}

function alternating(items: readonly Value[]): readonly Pair[] {
  return items.flatMap((name, at): Pair[] =>
    at % 2 === 0 && name.kind !== 'gap' ? [[nameOf(name), items[at + 1] ?? GAP]] : [],
  );
}

/** Ruby and Elixir print a symbol with a leading colon. */
export const nameOf = (name: Value): string => (name.kind === 'bare' ? name.bytes.replace(/^:/, '') : stringify(name));

/** Whether pairs are a hash's fields and values, which clients print just like members and scores. */
export function isHash(all: readonly Pair[]): boolean {
  const pairs = all.slice(0, SAMPLE);
  const names = pairs.map(([name]) => name);
  if (areFields(names)) return true;
  if (!names.every((name) => FIELD_NAME.test(name))) return false;
  const large = pairs.filter(([, value]) => isLarge(value));
  if (large.length > 0 && large.every(([name]) => TIME_FIELD.test(name))) return true;
  const numbers = pairs.filter(([, value]) => isNumeric(value));
  const hasText = pairs.some(([, value]) => stringify(value) !== '' && !isNumeric(value));
  // A little text among times is more likely to be a damaged score.
  const areTimes = large.length === numbers.length && large.length > pairs.length / 2;
  return hasText && numbers.length > 0 && !areTimes;
}
