import type { ReactNode } from 'react';
import { Character, type CharacterProps } from './Character.tsx';
import { JobBody } from './JobBody.tsx';

/** A job with its labels, standing at a point. Screen readers get it from a `KeyList` instead. */
export function Job(props: CharacterProps): ReactNode {
  return <Character {...props} drawBody={(state) => <JobBody state={state} />} />;
}
