import type { ReactNode } from 'react';
import { Character, type CharacterProps } from './Character.tsx';
import type { JobState } from './job-shapes.ts';
import { JobBody } from './JobBody.tsx';

const drawBody = (state: JobState): ReactNode => <JobBody state={state} />;

/** A job with its labels, standing at a point. Screen readers get it from a `KeyList` instead. */
export function Job(props: CharacterProps): ReactNode {
  return <Character {...props} drawBody={drawBody} />;
}
