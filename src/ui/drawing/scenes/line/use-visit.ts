import { use, useEffect, useState } from 'react';
import { useChange, usePace } from '../../cast/index.ts';
import { SpeedContext } from '../../motion.ts';
import { POP_MS } from './choreography.ts';

/** How long a job stays with the worker after it has landed, in ms. */
const STAY_MS = 480;

/** The job that was just taken, for as long as it is visiting the worker on its way to the finished jobs. */
export function useVisit(taken: readonly string[]): string | undefined {
  const change = useChange(taken.length, String(taken.length));
  const ms = ((POP_MS + STAY_MS) * usePace()) / use(SpeedContext);
  const [ended, setEnded] = useState<object>();
  const visit = change?.earlier === taken.length - 1 && change !== ended ? change : undefined;
  useEffect(() => {
    if (!visit) return;
    const timer = setTimeout(() => setEnded(visit), ms);
    return () => clearTimeout(timer);
    // oxlint-disable-next-line react/exhaustive-deps -- the pace of a later moment must not restart the visit
  }, [visit]);
  return visit && taken.at(-1);
}
