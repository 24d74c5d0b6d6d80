import type { ReactNode } from 'react';
import { Icon } from '../controls/Icon.tsx';
import { Button } from '../controls/index.ts';
import { Prose } from '../Prose.tsx';
import type { Challenges } from './use-challenges.ts';

interface ChallengeListProps {
  readonly challenges: Challenges;
  readonly isHidden: boolean;
  /** Resets the figure for a challenge that needs a fresh start. */
  readonly onRestart: () => void;
}

/** Puts the Options button's icon before its name, because on a phone that button has no label. */
function ChallengeText({ text }: { readonly text: string }): ReactNode {
  const at = text.indexOf('Options');
  if (at < 0) return <Prose text={text} />;
  return (
    <>
      <Prose text={text.slice(0, at)} />
      <Icon name="options" />
      &nbsp;
      <Prose text={text.slice(at)} />
    </>
  );
}

/** Shows one challenge: the one that the reader has just completed, or else the next. */
export function ChallengeList({ challenges, isHidden, onRestart }: ChallengeListProps): ReactNode {
  const { all, current, justCompleted, isLanding, needsReset } = challenges;
  if (all.length === 0) return null;
  const shown = justCompleted ?? current;
  const done = all.filter(({ isReached }) => isReached).length;
  return (
    <div className="card-challenges card-prompt" data-landing={isLanding || undefined} hidden={isHidden}>
      <ol aria-label="Challenges">
        {all.map(({ name, text, isReached }) => (
          <li key={name} data-goal={name} data-reached={isReached || undefined} hidden={name !== shown}>
            <span className="visually-hidden">{isReached ? 'Completed: ' : 'Challenge: '}</span>
            <ChallengeText text={text} />{' '}
            <Button data-inline hidden={!needsReset || isReached} onClick={onRestart}>
              Try it
            </Button>
          </li>
        ))}
      </ol>
      {shown === undefined && (
        <span data-tone="success">{all.length > 1 ? 'All challenges' : 'Challenge'} complete.</span>
      )}
      {all.length > 1 && <small>{`${done} of ${all.length}`}</small>}
    </div>
  );
}
