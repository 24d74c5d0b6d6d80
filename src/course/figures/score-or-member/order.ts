import type { Arg } from '#engine/replay/index.ts';
import { ascending, sort } from 'd3-array';
import { EVENTS, packed, type Event, type Packing } from './events.ts';

/** Every event in its set's order. Popped events are included, so that the others keep their positions. */
export function orderOf(packing: Packing): Event[] {
  return sort(EVENTS, (a: Event, b: Event) => {
    const [first, second] = [packed(a, packing), packed(b, packing)];
    return first[0] - second[0] || ascending(first[1], second[1]);
  });
}

/** A bound without the bracket that says whether it is inclusive. */
function valueOf(bound: Arg): string {
  return String(bound).replace(/^[[(]/, '');
}

/**
 * Where the ends of a range fall in that order, as the number of events before each.
 * Ends that fall in the same gap are moved apart, in the order in which they sort.
 * Undefined for a pop, and for a lexicographic range over unequal scores, which has no defined position.
 */
export function gapsOf([name, , min, max]: readonly Arg[], packing: Packing): readonly [number, number] | undefined {
  const isLex = name === 'ZRANGEBYLEX';
  if (min === undefined || max === undefined || isLex !== (packing === 'member')) return undefined;
  const before = (bound: Arg, includesEqual: boolean): number => {
    const text = valueOf(bound);
    return EVENTS.filter((event) => {
      const [score, member] = packed(event, packing);
      const order = isLex ? ascending(member, text) : score - Number(text);
      return order < 0 || (order === 0 && includesEqual);
    }).length;
  };
  const [start, end] = [before(min, false), before(max, !String(max).startsWith('('))];
  if (start !== end) return [start, end];
  const isBackwards = isLex ? valueOf(max) < valueOf(min) : Number(valueOf(max)) < Number(valueOf(min));
  return isBackwards ? [start + 0.14, end - 0.28] : [start - 0.2, end + 0.2];
}
