import { toBytes, toText } from '#engine/redis/index.ts';
import { isDict, isList, isNil, isWord, type Value } from '../value.ts';

/** Returns a word's bytes, or JSON for a collection, which is how a hash would store it. */
export const stringify = (value: Value): string => (isWord(value) ? value.bytes : toBytes(toJson(value)));

function toJson(value: Value): string {
  if (isDict(value)) {
    return `{${value.entries.map(([key, held]) => `${JSON.stringify(toText(key))}:${toJson(held)}`).join(',')}}`;
  }
  if (isList(value)) return `[${value.items.map(toJson).join(',')}]`;
  if (isNil(value)) return 'null';
  const isPlain = value.kind === 'bare' && /^(?:true|false|-?\d+(?:\.\d+)?(?:e[+-]?\d+)?)$/i.test(value.bytes);
  return isPlain ? value.bytes : JSON.stringify(toText(value.bytes));
}
