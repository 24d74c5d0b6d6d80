import { useState } from 'react';
import { placeCallout, type Callout } from './callout.ts';
import type { Measures } from './measures.ts';
import type { HeldJob, Perch, TimedJob } from './types.ts';

/** Chooses the job whose score is shown. Returns its callout, and a function that records where the reader points. */
export function useCallout(
  jobs: readonly TimedJob[],
  perches: readonly Perch[],
  held: HeldJob | undefined,
  measures: Measures,
): [callout: Callout | undefined, point: (member: string, isPointed: boolean) => void] {
  const [pointed, setPointed] = useState<string>();
  // Claiming a job removes its handle, so no `pointerleave` or `blur` event follows.
  if (pointed && !jobs.some(({ member }) => member === pointed)) setPointed(undefined);
  const point = (member: string, isPointed: boolean): void =>
    setPointed((current) => (isPointed ? member : current === member ? undefined : current));

  const asked = held?.member ?? pointed;
  // On a phone, even a clear spot covers a pole or the now line, so the head's score isn't shown by default.
  const wanted = asked ?? (measures.isNarrow ? undefined : jobs[0]?.member);
  const perch = perches.find(({ job }) => job.member === wanted && job.score !== undefined);
  const callout = perch && placeCallout(perch, perches, measures, held?.hasMoved);
  return [asked || callout?.isClear ? callout : undefined, point];
}
