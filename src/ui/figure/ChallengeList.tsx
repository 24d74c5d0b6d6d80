import { useLayoutEffect, useRef, type MouseEvent, type ReactNode } from 'react';
import { Button } from '../controls/index.ts';
import { Prose } from '../Prose.tsx';
import { afterRestart, type Challenges } from './use-challenges.ts';

interface ChallengeListProps {
  readonly challenges: Challenges;
  readonly isHidden: boolean;
  /** Whether “Next” leads to a prompt instead of a challenge. */
  readonly isPromptNext: boolean;
  /** Resets the figure for a challenge that needs a fresh start. */
  readonly onRestart: () => void;
}

/** Shows the word “challenges” after the count, unless that would make the row taller. */
function showUnlessTaller(noun: HTMLElement): void {
  const row = noun.closest<HTMLElement>('.card-challenges')!;
  noun.hidden = true;
  const height = row.offsetHeight;
  noun.hidden = false;
  noun.hidden = row.offsetHeight > height;
}

/** Shows one challenge: the one that the reader has just completed, or else the next. */
export function ChallengeList({ challenges, isHidden, isPromptNext, onRestart }: ChallengeListProps): ReactNode {
  const { all, current, shown, isLanding, needsReset } = challenges;
  const noun = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    if (isHidden || !noun.current) return;
    const fit = (): void => showUnlessTaller(noun.current!);
    fit();
    addEventListener('resize', fit);
    return () => removeEventListener('resize', fit);
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- they change the text that is measured
  }, [isHidden, shown, current, needsReset]);
  if (all.length === 0) return null;
  function showNext({ currentTarget }: MouseEvent): void {
    // This button is about to be hidden.
    currentTarget.closest('figure')?.querySelector<HTMLElement>('[data-main]')?.focus({ preventScroll: true });
    challenges.showNext();
  }
  const done = all.filter(({ isReached }) => isReached).length;
  return (
    <div className="card-challenges card-prompt" data-landing={isLanding || undefined} hidden={isHidden}>
      <ol aria-label="Challenges">
        {all.map(({ name, text, isReached }) => (
          <li key={name} data-goal={name} data-reached={isReached || undefined} hidden={name !== shown}>
            <span className="visually-hidden">{isReached ? 'Completed: ' : 'Challenge: '}</span>
            {needsReset && name === current ? (
              <>
                <Button data-inline onClick={onRestart}>
                  Start again
                </Button>
                <Prose text={afterRestart(text)} />
              </>
            ) : (
              <Prose text={text} />
            )}{' '}
            {isReached && name === shown && (isPromptNext || current !== undefined) && (
              <Button data-inline aria-label={isPromptNext ? 'Next step' : 'Next challenge'} onClick={showNext}>
                Next
              </Button>
            )}
          </li>
        ))}
      </ol>
      {shown === undefined && (
        <span data-tone="success">{all.length > 1 ? 'All challenges' : 'Challenge'} complete.</span>
      )}
      {all.length > 1 && (
        <small>
          {`${done} of ${all.length}`}{' '}
          {shown !== undefined && (
            <span ref={noun} hidden>
              challenges
            </span>
          )}
        </small>
      )}
    </div>
  );
}
