import type { ScoredMember } from '#engine/redis/index.ts';
import { useChange, useIsUnderway } from '#ui/drawing/cast/index.ts';
import { useState } from 'react';

interface Order {
  /** The order in which the jobs are drawn. */
  readonly order: readonly string[];
  /** Whether it is out of date, because the job has yet to reach the height of its new score. */
  readonly isRising: boolean;
  /** Whether the jobs are on their way to their new ranks. */
  readonly isPassing: boolean;
}

/** Splits a change into its cause and its effect: a score changes first, and then the order does. */
export function useOrder(jobs: readonly ScoredMember[], isInstant: boolean): Order {
  const ranked = jobs.map(({ member }) => member);
  const [order, setOrder] = useState(ranked);
  const isWaiting = useIsUnderway(useChange(null, ranked.join())) && !isInstant;
  const isRising = order.join() !== ranked.join();
  if (isRising && !isWaiting) setOrder(ranked);
  const isPassing = useIsUnderway(useChange(null, order.join())) && !isInstant;
  return { order, isRising, isPassing };
}
