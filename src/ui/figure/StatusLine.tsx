import type { ReplayView } from '#engine/replay/index.ts';
import { withBase } from '#lib/base-path.ts';
import type { ReactNode } from 'react';
import { Button } from '../controls/index.ts';
import { Prose } from '../Prose.tsx';
import { ChallengeList } from './ChallengeList.tsx';
import type { Advice } from './types.ts';
import type { Challenges } from './use-challenges.ts';
import type { GuessState, OpenGuess } from './use-guess.ts';

interface StatusLineProps {
  readonly view: ReplayView<unknown>;
  readonly sentence: string;
  readonly advice?: Advice | undefined;
  readonly busyText?: string | undefined;
  readonly prompt: string | undefined;
  /** Whether a prompt follows the challenge that is shown. */
  readonly isPromptNext?: boolean;
  readonly guess?: GuessState;
  readonly challenges?: Challenges | undefined;
  readonly onRestart?: () => void;
  /** Set when there is nothing left to do. */
  readonly onStartAgain?: (() => void) | undefined;
  /** Why the controls are unavailable, if they are. */
  readonly lock: string | undefined;
  /** Holds back the prompt and the verdict until playback has reached its outcome. */
  readonly isMidway: boolean;
}

/** What just happened, and exactly one prompt: a guess, the opening instruction or the next challenge. */
export function StatusLine({
  view,
  sentence,
  advice,
  busyText = 'Replaying the steps…',
  prompt,
  isPromptNext = false,
  guess,
  challenges,
  onRestart,
  onStartAgain,
  lock,
  isMidway,
}: StatusLineProps): ReactNode {
  const { problem, isBusy, announcement } = view;
  const { open, verdict } = guess ?? {};
  const hidesChallenges = Boolean(problem || open || prompt || isMidway);
  // A card has only one link that starts again.
  const challengeRestarts = !hidesChallenges && challenges?.needsReset && challenges.shown === challenges.current;
  return (
    <div className="card-status">
      {isBusy ? (
        <p className="figure-busy">{busyText}</p>
      ) : problem ? (
        <p key={announcement.turn} className="figure-note" role="alert">
          {problem}
        </p>
      ) : open && !isMidway ? (
        <GuessPrompt {...open} />
      ) : (
        <>
          <p>
            {verdict && !isMidway && (
              <b className="card-verdict" data-tone={verdict.isRight ? 'success' : 'lost'}>
                {verdict.text}{' '}
              </b>
            )}
            <Prose text={sentence} />
            {advice && (
              <>
                {' '}
                <a href={withBase(advice.href)}>{advice.text}</a>
              </>
            )}
            {onStartAgain && !challengeRestarts && (
              <>
                {' '}
                <Button data-inline onClick={onStartAgain}>
                  Start again
                </Button>
              </>
            )}
          </p>
          {lock && <p className="card-lock">{lock}</p>}
          {prompt && !isMidway && (
            <p className="card-prompt">
              <Prose text={prompt} />
            </p>
          )}
        </>
      )}
      {challenges && onRestart && (
        <ChallengeList
          challenges={challenges}
          onRestart={onRestart}
          isHidden={hidesChallenges}
          isPromptNext={isPromptNext}
        />
      )}
    </div>
  );
}

function GuessPrompt({ question, answers, answer }: OpenGuess): ReactNode {
  return (
    <>
      <p className="card-prompt">
        <Prose text={question} />
      </p>
      <div className="card-answers" role="group" aria-label="Your guess">
        {Object.entries(answers).map(([value, label]) => (
          <Button key={value} onClick={() => answer(value)}>
            <Prose text={label} />
          </Button>
        ))}
      </div>
    </>
  );
}
