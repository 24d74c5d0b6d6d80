/** Reduces a wrong pair to the smallest values that still go wrong. */
import { bisect } from './landmarks.ts';
import { clamp } from './ordering.ts';
import { withValues, type Candidate, type PairSpace } from './pair-space.ts';

type Test = (candidate: Candidate) => boolean;

const MAX_ROUNDS = 4;
const NUDGES = Array.from({ length: 16 }, (_, n) => [n + 1, -n - 1]).flat();

/** Shrinks a pair. A spill starts with a tie, but the inversion just after it is clearer, so that is preferred. */
export function shrink(space: PairSpace, found: Candidate): Candidate {
  const isInverted: Test = (candidate) => space.error(candidate) > 0;
  const smallest = shrinkWhile(space, found, (candidate) => space.error(candidate) >= 0);
  if (isInverted(smallest)) return smallest;
  const wider = space.axes.flatMap((axis, index) => {
    const [a, b] = [smallest.first[index]!, smallest.second[index]!];
    if (index <= found.key || a === b) return [];
    return [
      ...[a + 1, a - 1, b + axis.gap, b - axis.gap].map((n) => withValues(smallest, index, clamp(axis, n), b)),
      ...[b + 1, b - 1, a + axis.gap, a - axis.gap].map((n) => withValues(smallest, index, a, clamp(axis, n))),
    ];
  });
  const inverted = wider.find(isInverted);
  return inverted ? shrinkWhile(space, inverted, isInverted) : smallest;
}

/** Measures roughly how many digits a pair's values have beyond the smallest in their ranges. */
export function sizeOf({ axes }: PairSpace, { first, second }: Candidate): number {
  const distances = [first, second].flatMap((job) => axes.map((axis, index) => job[index]! - clamp(axis, 0)));
  return distances.reduce((sum, distance) => sum + Math.log10(1 + Math.abs(distance)), 0);
}

function shrinkWhile(space: PairSpace, found: Candidate, isWrong: Test): Candidate {
  let best = found;
  const { key } = found;

  function accept(candidate: Candidate): boolean {
    if (!isWrong(candidate)) return false;
    best = candidate;
    return true;
  }

  /** Also tries the neighbouring values of the deciding key, because rounding only ties some of them. */
  function acceptNearby(pair: Candidate): boolean {
    const [a, b] = [pair.first[key]!, pair.second[key]!];
    return accept(pair) || NUDGES.some((by) => accept(withValues(pair, key, a + by, b + by)));
  }

  /** Moves a value towards zero: to the first landmark that works, and then by bisection. */
  function lower(index: number, from: number, move: (value: number) => boolean): void {
    const smaller = space.axes[index]!.landmarks(best.first).all.filter((n) => Math.abs(n) < Math.abs(from));
    const passing = smaller.find(move) ?? from;
    const failing = smaller.findLast((n) => Math.abs(n) < Math.abs(passing) && n * passing >= 0);
    if (failing !== undefined) bisect(failing, passing, move);
  }

  for (let round = 0; round < MAX_ROUNDS; round++) {
    const before = best;
    for (const index of space.axes.keys()) {
      const [a, b] = [(): number => best.first[index]!, (): number => best.second[index]!];
      const set = (x: number, y: number): boolean =>
        (index < key ? acceptNearby : accept)(withValues(best, index, x, y));
      if (index === key) {
        bisect(a(), b(), (value) => set(a(), value));
        bisect(b(), a(), (value) => set(value, b()));
      } else if (a() !== b() && !set(a(), a())) set(b(), b());
      const step = b() - a();
      if (Math.abs(a()) <= Math.abs(b())) lower(index, a(), (value) => set(value, value + step));
      else lower(index, b(), (value) => set(value - step, value));
      if (index <= key || step === 0) continue;
      lower(index, a(), (value) => set(value, b()));
      lower(index, b(), (value) => set(a(), value));
    }
    if (best === before) break;
  }
  return best;
}
