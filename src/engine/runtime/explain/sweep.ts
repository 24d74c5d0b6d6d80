import { overlaps, type Interval } from './wait.ts';

/** A stretch in which nothing starts or ends. */
export interface Step<T> extends Interval {
  readonly started: readonly T[];
  readonly ended: readonly T[];
}

/** Cuts a period wherever one of the intervals starts or ends. */
export function* sweep<T extends Interval>(intervals: readonly T[], period: Interval): Generator<Step<T>> {
  const inside = intervals.filter((interval) => interval.from < interval.to && overlaps(interval, period));
  const starts = inside.toSorted((a, b) => a.from - b.from);
  const ends = inside.toSorted((a, b) => a.to - b.to);
  let [nextStart, nextEnd] = [0, 0];
  for (let { from } = period; from < period.to;) {
    const [firstStart, firstEnd] = [nextStart, nextEnd];
    while ((starts[nextStart]?.from ?? Infinity) <= from) nextStart += 1;
    while ((ends[nextEnd]?.to ?? Infinity) <= from) nextEnd += 1;
    const to = Math.min(starts[nextStart]?.from ?? Infinity, ends[nextEnd]?.to ?? Infinity, period.to);
    yield { from, to, started: starts.slice(firstStart, nextStart), ended: ends.slice(firstEnd, nextEnd) };
    from = to;
  }
}
