import { useState, useSyncExternalStore, type MouseEvent, type ReactNode } from 'react';
import { getMisses } from '#reader/misses.ts';
import { getRoute, ROUTE_NAMES, setRoute, watchRoute, type Route } from '#reader/route.ts';
import { Button, Choice } from '#ui/controls/index.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { useHydrated } from '#ui/use-page.ts';
import { Quiz } from './Quiz.tsx';
import type { ReviewQuestion, Round } from './round.ts';

/** Keeps the review within the variants that the tests check against a real server. */
const SEEDS = 190;
const randomSeed = (): number => 2 + Math.floor(Math.random() * SEEDS);

/** Quizzes the reader on the lessons of the chosen route. */
export function Review({ questions }: { readonly questions: Record<Route, readonly ReviewQuestion[]> }): ReactNode {
  const route = useSyncExternalStore<Route>(watchRoute, getRoute, () => 'full');
  const misses = useHydrated() ? getMisses() : [];
  const [quiz, setQuiz] = useState<{ readonly id: number; readonly round: Round }>();
  const missed = questions[route].filter(({ name }) => misses.includes(name)).length;

  function start({ currentTarget }: MouseEvent, selection = questions[route]): void {
    void fetchCode(
      currentTarget,
      () => import('./round.ts'),
      ({ createRound }) =>
        setQuiz({ id: (quiz?.id ?? 0) + 1, round: createRound(selection, getMisses(), randomSeed()) }),
    );
  }

  return (
    <div className="review not-content">
      <Choice
        label="Your route"
        options={ROUTE_NAMES}
        value={route}
        onChange={(next) => {
          if (next !== route) setQuiz(undefined);
          setRoute(next);
        }}
      />
      {quiz ? (
        <Quiz key={quiz.id} round={quiz.round} onRestart={start} />
      ) : (
        <div className="review-card">
          <h2>{`${questions[route].length} questions`}</h2>
          <p>
            {`${missed > 0 ? `You'll start with the ${missed === 1 ? 'question' : `${missed} questions`} you got wrong earlier.` : 'The questions come in random order.'} Only your first answer counts, and you can stop whenever you like.`}
          </p>
          <div className="controls">
            <Button main onClick={start}>
              Start the review
            </Button>
          </div>
          <noscript>
            The review needs JavaScript. You can also find each question and its answer in the lessons.
          </noscript>
        </div>
      )}
    </div>
  );
}
