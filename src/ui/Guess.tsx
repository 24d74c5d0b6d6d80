import type { ActionArgs, Frame, Guess, Replay, ReplayView } from '#replay/index.ts';
import { useState, type ReactNode } from 'react';
import { Button } from './controls/index.ts';

interface UseGuess {
  /** Answers; undefined when nothing is asked, or no longer. */
  readonly answer: ((answer: string) => void) | undefined;
  readonly question: string | undefined;
  /** Whether the guess was right, as long as what came of it is on show. */
  readonly verdict: string | undefined;
  /** Counts the guesses, and those that were right. */
  readonly turn: number;
  readonly right: number;
}

/** Asks before the first action, and lets the simulator answer. */
export function useGuess<State, Actions extends ActionArgs<Actions>>(
  guess: Guess<State> | undefined,
  replay: Replay<State, Actions>,
  { position, frame }: ReplayView<State>,
): UseGuess {
  const [verdict, setVerdict] = useState<{ text: string; turn: number; right: number; after?: Frame<State> }>({
    text: '',
    turn: 0,
    right: 0,
  });
  const isAsked = guess !== undefined && position === 0;

  async function answer(given: string): Promise<void> {
    // What the figure does to show the answer, the reader has not done.
    await replay.do(
      guess!.reveal.map(([name, ...args]) => ({ name, args })),
      false,
    );
    const { frame: after } = replay.view();
    const right = [guess!.right(after, frame)].flat();
    const label = (name: string): string => guess!.answers?.[name]?.toLowerCase() ?? name;
    const isRight = right.includes(given);
    const text = isRight ? `Yes, ${label(given)}.` : `Not ${label(given)} but ${label(right[0]!)}.`;
    setVerdict((last) => ({ text, turn: last.turn + 1, right: last.right + Number(isRight), after }));
  }

  return {
    answer: isAsked ? (given) => void answer(given) : undefined,
    question: isAsked ? guess.question : undefined,
    verdict: verdict.after === frame ? verdict.text : undefined,
    turn: verdict.turn,
    right: verdict.right,
  };
}

interface GuessAnswersProps {
  readonly answers: Readonly<Record<string, string>>;
  readonly answer: (answer: string) => void;
}

/** The answers to a guess that is not about a member. */
export function GuessAnswers({ answers, answer }: GuessAnswersProps): ReactNode {
  return (
    <span className="figure-answers" role="group" aria-label="Your guess">
      {Object.entries(answers).map(([name, label]) => (
        <Button key={name} onClick={() => answer(name)}>
          {label}
        </Button>
      ))}
    </span>
  );
}
