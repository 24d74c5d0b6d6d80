import { memo, type ReactNode } from 'react';
import { BODY, FACES, FLAP, LEGS, type JobState } from './job-shapes.ts';

/** The envelope and its face, filling the parent. Its state decides both its colour and its expression. */
export const JobBody = memo(function JobBody({ state }: { readonly state: JobState }): ReactNode {
  const [lines, shapes] = FACES[state];
  return (
    <svg className="cast-art" data-state={state} viewBox="-26 -50 52 50" aria-hidden="true">
      <path className="job-legs" d={LEGS} />
      <path className="cast-skin" d={BODY} />
      <path className="job-flap" d={FLAP} />
      <path d={lines} />
      <path className="cast-solid" d={shapes} />
    </svg>
  );
});
