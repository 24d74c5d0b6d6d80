import type { Frame, Guess, TimeMachine } from '#engine/replay/index.ts';
import { useState } from 'react';

export interface OpenGuess {
  readonly question: string;
  readonly answers: Readonly<Record<string, string>>;
  readonly answer: (value: string) => void;
}

export interface GuessState {
  /** Set while the question is being asked. */
  readonly open: OpenGuess | undefined;
  /** Set until the reader moves on from the result. */
  readonly verdict: { readonly text: string; readonly isRight: boolean } | undefined;
}

/** Asks the scenario's question at the start, and marks the answer by running the simulator. */
export function useGuess<State>(
  guess: Guess<State> | undefined,
  replay: Pick<TimeMachine<{ readonly frame: Frame<State> }>, 'do' | 'view'>,
  frame: Frame<State>,
  isAtStart: boolean,
): GuessState {
  const [result, setResult] = useState<{ readonly isRight: boolean; readonly frame: Frame<State> }>();

  async function check({ reveal, right }: Guess<State>, value: string): Promise<void> {
    await replay.do(reveal.map(([name, ...args]) => ({ name, args })));
    const after = replay.view().frame;
    setResult({ isRight: [right(after, frame)].flat().includes(value), frame: after });
  }

  return {
    open:
      guess && isAtStart
        ? { question: guess.question, answers: guess.answers, answer: (value) => void check(guess, value) }
        : undefined,
    verdict:
      result?.frame === frame
        ? { isRight: result.isRight, text: result.isRight ? 'Correct.' : 'Not quite.' }
        : undefined,
  };
}
