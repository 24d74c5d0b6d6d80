import { useState, type MouseEvent, type ReactNode } from 'react';
import { withBase } from '#lib/base-path.ts';
import { QuestionForm } from '#course/lesson/quiz/Prediction.tsx';
import { addMisses, removeMiss } from '#progress/misses.ts';
import { markAnswered } from '#progress/progress.ts';
import { updateProgress } from '#progress/progress-store.ts';
import { Button } from '#ui/controls/index.ts';
import { count } from '#lib/words.ts';
import type { Round } from './round.ts';
import type { ReviewQuestion } from './selection.ts';

interface QuizProps {
  readonly round: Round;
  /** Starts another round, on the whole topic unless a selection is given. */
  readonly onRestart: (event: MouseEvent, selection?: readonly ReviewQuestion[]) => void;
}

/** Whether the first answer was correct, by question name. */
type Marks = ReadonlyMap<string, boolean>;

/** Asks a round of questions one at a time, then shows the results. */
export function Quiz({ round, onRestart }: QuizProps): ReactNode {
  const [index, setIndex] = useState(0);
  const [marks, setMarks] = useState<Marks>(new Map());
  const question = round[index];
  if (!question) return <Results round={round} marks={marks} onRestart={onRestart} />;

  const { name, seed, posed, lesson, replaces } = question;
  const nextLabel = index === round.length - 1 ? 'See your results' : 'Next question';

  function mark(isCorrect: boolean): void {
    setMarks(new Map(marks).set(name, isCorrect));
    if (isCorrect) {
      for (const missed of [name, ...replaces]) removeMiss(missed);
      updateProgress((progress) => markAnswered(progress, lesson.url, name));
    } else addMisses([name]);
  }

  return (
    <>
      <progress aria-label="Review progress" value={index} max={round.length} />
      <QuestionForm
        key={index}
        name={name}
        seed={seed}
        posed={posed}
        label={`Question ${index + 1} of ${round.length}`}
        takesFocus
        onAnswer={mark}
        howToEarn="You can retry this question after the round."
      >
        <Button main={marks.has(name)} onClick={() => setIndex(index + 1)}>
          {marks.has(name) ? nextLabel : 'Skip'}
        </Button>
      </QuestionForm>
      <p className="review-source">
        From{' '}
        <a href={withBase(lesson.url)} target="_blank" rel="noreferrer">{`${lesson.title} (opens in a new tab)`}</a>
      </p>
      <div className="controls">
        <Button onClick={() => setIndex(round.length)}>Finish early</Button>
      </div>
    </>
  );
}

const focus = (element: HTMLElement | null): void => element?.focus();

function Results({ round, marks, onRestart }: QuizProps & { readonly marks: Marks }): ReactNode {
  const missed = round.filter(({ name }) => marks.get(name) === false);
  const lessons = new Map(missed.map(({ lesson }) => [lesson.url, lesson.title]));
  const skipped = round.length - marks.size;
  return (
    <div className="review-card">
      <h2 tabIndex={-1} ref={focus}>
        {marks.size > 0 ? `You got ${marks.size - missed.length} of ${marks.size} right` : 'No questions answered'}
      </h2>
      {skipped > 0 && <p>{`You skipped ${count(skipped, 'question')}.`}</p>}
      {skipped === 0 && missed.length === 0 && (
        <p>
          Well done. Come back in a week to see how much you still remember. If you use Safari,{' '}
          <a href={withBase('/#your-progress')}>download your progress</a> first, because Safari can erase it after a
          week away.
        </p>
      )}
      {missed.length > 0 && (
        <>
          <p>To go over what you missed, reread:</p>
          <ul>
            {[...lessons].map(([url, title]) => (
              <li key={url}>
                <a href={withBase(url)}>{title}</a>
              </li>
            ))}
          </ul>
        </>
      )}
      <div className="controls">
        {missed.length > 0 && (
          <Button main onClick={(event) => onRestart(event, missed)}>
            Retry missed questions
          </Button>
        )}
        <Button onClick={onRestart}>Another round</Button>
      </div>
    </div>
  );
}
