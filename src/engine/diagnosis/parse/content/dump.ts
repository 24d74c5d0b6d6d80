import { IS_LIST } from '../fields.ts';
import { isLarge } from '../score.ts';
import { isDict, isList, isWord, type Value } from '../value.ts';

/** The queue keys that are sorted sets. */
const IS_SET = /:(?:delayed|prioritized|priority|completed|failed|repeat|waiting-children|marker)$/;

/** A key's value, with the command that would return it. */
type Dumped = readonly [command: readonly string[], value: Value];

/** Finds the keys in a dump: `{"bull:mail:wait": ["18"]}`, or objects with `key`, `type` and `value`. */
export function parseDump(values: readonly Value[]): readonly Dumped[] {
  const [first] = values;
  if (isList(first)) return parseDump(first.items);
  return findKeys(first).length > 0 ? values.flatMap(findKeys) : [];
}

function findKeys(value: Value | undefined): readonly Dumped[] {
  if (!isDict(value)) return [];
  const { entries } = value;
  const [name, type, held] = ['key', 'type', 'value'].map((part) => entries.find(([key]) => key === part)?.[1]);
  if (isWord(name) && type && held) return [[commandFor(name.bytes, held), held]];
  if (!entries.some(([key]) => IS_SET.test(key) || IS_LIST.test(key))) return [];
  return entries.map(([key, one]) => {
    const inner = (isDict(one) && one.entries.find(([part]) => part === 'value')?.[1]) || one;
    return [commandFor(key, inner), inner];
  });
}

/** Returns the command that would produce this value. A number in place of a collection is its size. */
function commandFor(key: string, value: Value): readonly string[] {
  const isSet = IS_SET.test(key);
  if (isWord(value)) return [isSet ? 'ZCARD' : IS_LIST.test(key) ? 'LLEN' : 'GET', key];
  const isScored = isDict(value) || value.items.some((item) => !isWord(item) || isLarge(item));
  if (isSet) return ['ZRANGE', key, '0', '-1', ...(isScored ? ['WITHSCORES'] : [])];
  return isDict(value) ? ['HGETALL', key] : ['LRANGE', key, '0', '-1'];
}
