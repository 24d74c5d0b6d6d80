import { Crowd } from '#ui/drawing/cast/index.ts';
import { Label, useStage, type Point } from '#ui/drawing/index.ts';
import type { PromotionMeasures } from '#ui/drawing/scenes/promotion/index.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';

/** Numbers of jobs. Those that are `removed` include those that are `pushed`, and those that are `due` come next. */
type Counts = Readonly<Record<'pushed' | 'removed' | 'due' | 'total', number>>;

const JOBS_PER_ENVELOPE = 50;
const ROWS = 2;

/** A large backlog as a crowd, which takes the same way down as named jobs do. */
export function Backlog({
  pushed,
  removed,
  due,
  total,
  measures,
}: Counts & { readonly measures: PromotionMeasures }): ReactNode {
  const { width } = useStage();
  const { slots, axis, underside, list } = measures;
  const columns = total / JOBS_PER_ENVELOPE / ROWS;
  const size = Math.min((slots(1) - slots(0)) / columns - 1.5, 22);
  const envelopes = (jobs: number): number => Math.round(jobs / JOBS_PER_ENVELOPE);
  function pointOf(index: number): Point {
    const ground =
      index < envelopes(pushed) ? list.floor : index < envelopes(removed) ? underside + ROWS * size + 4 : axis - 1;
    return { x: slots((Math.floor(index / ROWS) + 0.5) / columns), y: ground - 1 - (index % ROWS) * size };
  }
  const ready = envelopes(removed + due);
  return (
    <>
      <Crowd key={ready} points={range(ready).map(pointOf)} state="ready" size={size} glides />
      <Crowd points={range(ready, envelopes(total)).map(pointOf)} state="waiting" size={size} />
      <Label x={width / 2} y={(axis + underside) / 2 - 9} anchor="middle">
        one envelope is {JOBS_PER_ENVELOPE} jobs
      </Label>
    </>
  );
}
