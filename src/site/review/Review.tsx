import { useState, type MouseEvent, type ReactNode } from 'react';
import { getMisses } from '#progress/misses.ts';
import { EMPTY_PROGRESS } from '#progress/progress.ts';
import { getProgress } from '#progress/progress-store.ts';
import { getRoute } from '#progress/route.ts';
import { Button, Select } from '#ui/controls/index.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { useHydrated } from '#ui/use-page.ts';
import { count } from '#lib/words.ts';
import { Quiz } from './Quiz.tsx';
import type { Round } from './round.ts';
import {
  defaultTopic,
  hasMissed,
  READ_SO_FAR,
  ROUND_LENGTH,
  selectQuestions,
  type History,
  type ReviewQuestion,
  type Topic,
} from './selection.ts';

/** Keeps the review within the variants that the tests check against a real server. */
const SEEDS = 190;
const randomSeed = (): number => 2 + Math.floor(Math.random() * SEEDS);

const NO_HISTORY: History = { progress: EMPTY_PROGRESS, misses: [] };
const readHistory = (): History => ({ progress: getProgress(), misses: getMisses() });

interface ReviewProps {
  readonly questions: readonly ReviewQuestion[];
  /** The core path comes first. */
  readonly topics: readonly Topic[];
}

/** Quizzes the reader in short rounds, on one topic or on the lessons read so far. */
export function Review({ questions, topics }: ReviewProps): ReactNode {
  const isHydrated = useHydrated();
  const [chosen, setChosen] = useState<string>();
  const [rounds, setRounds] = useState<readonly Round[]>([]);
  const round = rounds.at(-1);
  const history = isHydrated ? readHistory() : NO_HISTORY;
  const linked = topics.find(({ id }) => isHydrated && id === new URLSearchParams(location.search).get('module'));
  const topicId =
    chosen ?? linked?.id ?? defaultTopic(questions, topics[0]!, isHydrated ? getRoute() : 'full', history);
  const topic = topics.find(({ id }) => id === topicId);
  const pool = selectQuestions(questions, topic, history);
  const titles = {
    [READ_SO_FAR]: 'Lessons read so far',
    ...Object.fromEntries(topics.map(({ id, title }) => [id, title])),
  };

  function start({ currentTarget }: MouseEvent, selection: readonly ReviewQuestion[] = pool): void {
    // Answering changes the progress, which must not change the topic.
    setChosen(topicId);
    const recent = rounds.flat().map(({ name }) => name);
    void fetchCode(
      currentTarget,
      () => import('./round.ts'),
      ({ createRound }) => setRounds([...rounds, createRound(selection, readHistory(), recent, randomSeed())]),
    );
  }

  function choose(id: string): void {
    setChosen(id);
    setRounds([]);
  }

  return (
    <div className="review not-content">
      <Select<string> label="Topic" options={Object.keys(titles)} labels={titles} value={topicId} onChange={choose} />
      {round ? (
        <Quiz key={rounds.length} round={round} onRestart={start} />
      ) : (
        <div className="review-card">
          <h2>{pool.length > 0 ? count(Math.min(pool.length, ROUND_LENGTH), 'question') : 'Nothing to review yet'}</h2>
          <p>{describeRound(pool, history)}</p>
          <div className="controls">
            <Button main data-early-press disabled={pool.length === 0} onClick={start}>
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

function describeRound(pool: readonly ReviewQuestion[], history: History): string {
  if (pool.length === 0) return 'Finish a lesson first, or choose another topic.';
  const missed = Math.min(ROUND_LENGTH, pool.filter((question) => hasMissed(history, question)).length);
  const order =
    missed > 0
      ? `You’ll start with ${missed === 1 ? 'a question' : `${missed} questions`} that you got wrong earlier.`
      : 'Any questions that you haven’t answered yet come first.';
  return `${order} Only your first answer counts, and you can stop whenever you like.`;
}
