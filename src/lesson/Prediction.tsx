import { useEffect, useId, useRef, useState, type MouseEvent, type ReactNode, type SubmitEvent } from 'react';
import { Button } from '#ui/controls/index.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { useHydrated } from '#ui/use-page.ts';
import { isRight, readNumber, startingOrder } from './answer.ts';
import { AnswerInput } from './AnswerInput.tsx';
import { Evidence, Explanation } from './Explanation.tsx';
import { Prose } from '#ui/Prose.tsx';
import type { Asked, Posed } from './posed.ts';
import type { Answer } from './question.ts';
import type { QuestionName } from './questions/index.ts';
import { Transcript } from './Transcript.tsx';

/** Detail of the `predict` event, dispatched on `document` for every answer. */
export interface PredictDetail {
  readonly question: QuestionName;
  readonly right: boolean;
}

interface PredictionProps {
  readonly name: QuestionName;
  /** Rendered at build time. The question generators load when the reader asks for another. */
  readonly first: Posed;
}

/** Asks the reader to predict a result, with unlimited variants. */
export function Prediction({ name, first }: PredictionProps): ReactNode {
  const [{ posed, seed }, setPosed] = useState({ posed: first, seed: 1 });
  function next({ currentTarget }: MouseEvent): void {
    void fetchCode(
      currentTarget,
      () => import('./posed.ts'),
      ({ pose }) => setPosed({ posed: pose(name, seed + 1), seed: seed + 1 }),
    );
  }
  function report(right: boolean): void {
    document.dispatchEvent(new CustomEvent<PredictDetail>('predict', { detail: { question: name, right } }));
  }
  return (
    <QuestionForm key={seed} name={name} posed={posed} label="Predict" takesFocus={seed > 1} onAnswer={report}>
      <Button onClick={next}>Try another</Button>
    </QuestionForm>
  );
}

interface QuestionFormProps {
  readonly name: QuestionName;
  readonly posed: Posed;
  readonly label: string;
  readonly takesFocus: boolean;
  readonly onAnswer: (isCorrect: boolean) => void;
  /** Buttons shown after Check. */
  readonly children: ReactNode;
}

/** One variant of a question, which is marked and explained when the reader checks an answer. */
export function QuestionForm({ name, posed, label, takesFocus, onAnswer, children }: QuestionFormProps): ReactNode {
  const { asked, given } = posed;
  const isHydrated = useHydrated();
  const [answer, setAnswer] = useState(() => firstAnswer(posed));
  const [checked, setChecked] = useState<{ readonly answer: Answer; readonly turn: number }>();
  const titleId = useId();
  const problem = checked && problemWith(asked, checked.answer);
  const isMarked = checked !== undefined && !problem;

  // The button that asked for this question has been unmounted, so the focus moves to the prompt.
  const prompt = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (takesFocus) prompt.current?.focus();
  }, [takesFocus]);

  function check(event: SubmitEvent): void {
    event.preventDefault();
    setChecked({ answer, turn: (checked?.turn ?? 0) + 1 });
    if (problemWith(asked, answer)) return;
    onAnswer(isRight(asked, answer, posed.answer));
  }

  function change(next: Answer): void {
    setAnswer(next);
    setChecked(undefined);
  }

  return (
    <form
      // Translated text would not hydrate. Remounting afterwards lets a translator pick the card up.
      key={String(isHydrated)}
      translate={isHydrated ? 'yes' : 'no'}
      className="predict not-content"
      data-predict={name}
      aria-labelledby={titleId}
      onSubmit={check}
    >
      <p className="predict-kicker">{label}</p>
      <p id={titleId} className="predict-prompt" tabIndex={-1} ref={prompt}>
        <Prose text={asked.prompt} />
      </p>
      {given.length > 0 && (
        <>
          <p className="control-label">Starting from an empty database:</p>
          <pre translate="no">
            <Transcript lines={given} />
          </pre>
        </>
      )}
      <fieldset translate="no" disabled={!isHydrated} aria-labelledby={titleId}>
        <AnswerInput
          question={asked}
          answer={answer}
          solution={isMarked ? posed.answer : undefined}
          onChange={change}
        />
      </fieldset>
      <div className="predict-actions">
        <Button type="submit">Check</Button>
        {children}
      </div>
      <div role="status">
        {checked && (
          <div key={checked.turn}>
            {problem ?? <Explanation posed={posed} isCorrect={isRight(asked, checked.answer, posed.answer)} />}
          </div>
        )}
      </div>
      {isMarked && <Evidence lines={posed.evidence} />}
      <noscript>
        <details>
          <summary>Show the answer</summary>
          <Explanation posed={posed} />
        </details>
      </noscript>
    </form>
  );
}

function firstAnswer({ asked, answer }: Posed): Answer {
  return asked.kind === 'order' ? startingOrder(asked, answer) : [];
}

/** Why an answer cannot be marked, if it cannot. */
function problemWith({ kind }: Asked, [first]: Answer): string | undefined {
  if (kind === 'number' && readNumber(first ?? '') === undefined) return 'Type a whole number first.';
  if (kind === 'pick' && first === undefined) return 'Choose an answer first.';
  return undefined;
}
