import { greatest } from 'd3-array';
import { useLayoutEffect, useState } from 'react';
import { useChange, useIsUnderway } from '../../cast/index.ts';
import { useStage } from '../../stage-context.ts';

interface Step {
  /** The order in which to draw the jobs. */
  readonly order: readonly string[];
  /** The job that has just left its position to get there. */
  readonly mover?: string | undefined;
}

/** Moves the job that is furthest from its rank in `target` to that rank. */
export function stepTowards(order: readonly string[], target: readonly string[]): Step {
  const mover = greatest(target, (job) => Math.abs(order.indexOf(job) - target.indexOf(job)))!;
  return { order: order.filter((job) => job !== mover).toSpliced(target.indexOf(mover), 0, mover), mover };
}

/**
 * Keeps a fixed group of jobs in their earlier order until their plinths have changed height, and then sorts them one
 * job at a time, so that the cause is seen before its effect.
 */
export function useOvertaking(
  set: readonly { readonly member: string; readonly score: number }[],
): Step & { readonly isSettled: boolean } {
  const { landings } = useStage();
  const target = set.map(({ member }) => member);
  const change = useChange(null, set.map(({ member, score }) => [member, score]).join());
  const [step, setStep] = useState<Step & { readonly cause?: object | undefined }>({ order: target });
  const isSorted = step.order.every((job, rank) => job === target[rank]);
  if (!change && !isSorted) setStep({ order: target });
  useLayoutEffect(() => {
    if (isSorted) return;
    return landings.wait(undefined, () => setStep({ ...stepTowards(step.order, target), cause: change }));
    // oxlint-disable-next-line react/exhaustive-deps -- `change` stands for the target
  }, [change, step]);
  const isMoving = useIsUnderway(change && step.cause === change ? step : undefined);
  return { order: step.order, mover: isMoving ? step.mover : undefined, isSettled: isSorted && !isMoving };
}
