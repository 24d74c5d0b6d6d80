import { usePlayback, type Playback, type Recording } from '#ui/figure/use-playback.ts';
import { useMemo, useState } from 'react';
import type { Outcome, Picture } from './levels/outcome.ts';

export interface Pictures {
  readonly playback: Playback<Picture>;
  readonly pops: number;
  /** Undefined once there is nothing left to pop. */
  readonly pop: (() => void) | undefined;
  readonly rewind: () => void;
}

/** How long each moment is shown, in ms. */
const PACE = { excerpt: 620, clock: 600 };

/** Steps through an outcome's pictures. A new outcome starts again from its first. */
export function usePictures(outcome: Outcome): Pictures {
  const [position, setPosition] = useState({ outcome, pops: 0 });
  const pops = position.outcome === outcome ? position.pops : 0;
  const recording = useMemo((): Recording<Picture> => {
    const { pictures, excerpt = [] } = outcome;
    const [before, frame] = [pictures[pops - 1], pictures[pops]!];
    // On the timeline, the clock has to reach a job before it is popped.
    const approach = before?.scene === 'timeline' ? [{ ...before, ms: PACE.clock }] : [];
    const moments = before ? approach : excerpt.map((picture) => ({ ...picture, ms: PACE.excerpt }));
    return { frame, moments, isProcess: true, isWatched: pops > 0 };
  }, [outcome, pops]);
  return {
    playback: usePlayback(recording),
    pops,
    pop: pops + 1 < outcome.pictures.length ? () => setPosition({ outcome, pops: pops + 1 }) : undefined,
    rewind: () => setPosition({ outcome, pops: 0 }),
  };
}
