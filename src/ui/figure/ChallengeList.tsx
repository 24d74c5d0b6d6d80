import type { ReactNode } from 'react';
import { Prose } from '../Prose.tsx';
import type { Challenges } from './use-challenges.ts';

interface ChallengeListProps {
  readonly challenges: Challenges;
  readonly isHidden: boolean;
}

/** A tick for each completed challenge, followed by the text of the next one. */
export function ChallengeList({ challenges: { all, current }, isHidden }: ChallengeListProps): ReactNode {
  if (all.length === 0) return null;
  const completed = all.filter(({ isReached }) => isReached);
  const open = all.filter(({ isReached }) => !isReached);
  const firstLabel = all.length > 1 ? `Challenge 1 of ${all.length}: ` : 'Challenge: ';
  return (
    <div className="card-challenges card-prompt" hidden={isHidden}>
      <ol aria-label="Challenges">
        {completed.map(({ name, text }) => (
          <li key={name} data-goal={name} data-reached>
            <span className="visually-hidden">
              Completed: <Prose text={text} />
            </span>
          </li>
        ))}
        {open.map(({ name, text }) => (
          <li key={name} data-goal={name} hidden={name !== current}>
            {completed.length > 0 ? (
              <>
                <b data-tone="success">
                  {completed.length} of {all.length} done.
                </b>{' '}
                Next:{' '}
              </>
            ) : (
              firstLabel
            )}
            <span>
              <Prose text={text} />
            </span>
          </li>
        ))}
      </ol>
      {open.length === 0 && (
        <span data-tone="success">{all.length > 1 ? 'All challenges' : 'Challenge'} complete.</span>
      )}
    </div>
  );
}
