import { areFields, isLiveState } from '../fields.ts';
import { areMostly, isDict, isList, isNil, isWord, listOf, type Dict, type List, type Value } from '../value.ts';
import { findEmbedded } from './embedded.ts';
import { isHash, pairsIn } from './hash.ts';
import { isStream, withoutCursor } from './interpret.ts';
import { isEntry } from './scored.ts';

/** Property names that APIs and dumps wrap a reply in. */
const WRAPPERS = new Set(['result', 'data', 'value', 'elements']);

/** Groups parsed values into replies. Rows of pairs merge into one, while pipelines and job lists are split. */
export function groupReplies(parsed: readonly Value[]): readonly Value[] {
  const values = parsed.flatMap(splitRepeatedCounts);
  if (values.length > 1 && arePairs(values)) return [listOf(values)];
  const held = values.map((value) => findEmbedded(value));
  if (held.some(({ length }) => length > 0))
    return values.flatMap((value, at): readonly Value[] => (held[at]!.length > 0 ? held[at]! : [value]));
  const wrapped = values.map(withoutWrapper);
  if (wrapped.some((value, at) => value !== values[at])) return wrapped;
  return values.flatMap((value) => {
    if (!isList(value) || value.items.length === 0) return [value];
    const { items } = value;
    // An ioredis pipeline returns [error, reply] pairs.
    if (items.every(isPair) && items.every((pair) => isNil(pair.items[0]))) return items.map((pair) => pair.items[1]!);
    const isSeveral = !items.every(isWord) && !isStream(value) && withoutCursor(value, '') === value;
    if (!isSeveral || arePairs(items)) return [value];
    return items.filter(({ kind }) => kind !== 'gap');
  });
}

/** Splits sets of counts that have nothing between them, so that a repeated field doesn't silently replace the first. */
function splitRepeatedCounts(value: Value): readonly Value[] {
  if (!isDict(value)) return [value];
  const states = value.entries.map(([name]) => name).filter(isLiveState);
  if (new Set(states).size === states.length) return [value];
  const sets: Dict['entries'][number][][] = [[]];
  for (const entry of value.entries) {
    const [name] = entry;
    const mayBegin = isLiveState(name) || /^(?:queue|name)/i.test(name) || name === value.entries[0]![0];
    if (mayBegin && sets.at(-1)!.some(([other]) => other === name)) sets.push([]);
    sets.at(-1)!.push(entry);
  }
  return sets.map((entries) => ({ ...value, entries, line: entries[0]![1].line }));
}

const isPair = (item: Value): item is List => isList(item) && item.items.length === 2;

const arePairs = (items: readonly Value[]): boolean =>
  areMostly(items, isEntry) ||
  (areMostly(items, (item) => isPair(item) && !isNil(item.items[0])) && isHash(pairsIn(items)));

function withoutWrapper(value: Value): Value {
  if (!isDict(value)) return value;
  const isAlone = value.entries.length === 1;
  const wrapped = value.entries.find(
    ([key, held]) => WRAPPERS.has(key) && (!isWord(held) || (isAlone && key === 'result')),
  );
  return wrapped && !areFields(value.entries.map(([key]) => key)) ? wrapped[1] : value;
}
