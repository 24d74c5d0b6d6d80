import { useEffect, useId, useRef, useState, type MouseEvent, type ReactNode, type SubmitEvent } from 'react';
import { Button } from '#ui/controls/index.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { useHydrated } from '#ui/use-page.ts';
import { isRight, readNumber, startingOrder } from './answer.ts';
import { AnswerInput } from './AnswerInput.tsx';
import { Prose } from '#ui/Prose.tsx';
import type { Asked, Posed } from './posed.ts';
import type { Answer } from './question.ts';
import type { QuestionName } from './questions/index.ts';
import { Transcript } from './Transcript.tsx';
import type { Answered } from './typed.ts';

/** What `document` hears, as an event named `predict`, each time a reader has answered. */
export interface PredictDetail {
  readonly question: QuestionName;
  readonly right: boolean;
}

interface PredictionProps {
  readonly name: QuestionName;
  /** The question that the page came with. Whatever makes others is fetched when a reader asks for one. */
  readonly first: Posed;
}

/** A question about what Redis will reply, asked before the answer is shown, and as many more of its kind as one likes. */
export function Prediction({ name, first }: PredictionProps): ReactNode {
  const [{ posed, seed }, setPosed] = useState({ posed: first, seed: 1 });
  function next({ currentTarget }: MouseEvent): void {
    void fetchCode(
      currentTarget,
      () => import('./posed.ts'),
      ({ pose }) => setPosed({ posed: pose(name, seed + 1), seed: seed + 1 }),
    );
  }
  return <Asking key={seed} name={name} posed={posed} isFirst={seed === 1} onNext={next} />;
}

interface AskingProps {
  readonly name: QuestionName;
  readonly posed: Posed;
  readonly isFirst: boolean;
  readonly onNext: (event: MouseEvent) => void;
}

function Asking({ name, posed, isFirst, onNext }: AskingProps): ReactNode {
  const { asked, given } = posed;
  const usable = useHydrated();
  const [answer, setAnswer] = useState(() => firstAnswer(posed));
  const [checked, setChecked] = useState<{ readonly answer: Answer; readonly turn: number }>();
  const titleId = useId();
  const problem = checked && problemWith(asked, checked.answer);

  // A reader who asked for another one has left the button of the last; the new question is where to go on.
  const prompt = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (!isFirst) prompt.current?.focus();
  }, [isFirst]);

  function check(event: SubmitEvent): void {
    event.preventDefault();
    setChecked({ answer, turn: (checked?.turn ?? 0) + 1 });
    if (problemWith(asked, answer)) return;
    const detail: PredictDetail = { question: name, right: isRight(asked, answer, posed.answer) };
    document.dispatchEvent(new CustomEvent('predict', { detail }));
  }

  function change(next: Answer): void {
    setAnswer(next);
    setChecked(undefined);
  }

  return (
    <form className="predict" data-predict={name} aria-labelledby={titleId} onSubmit={check}>
      <p className="predict-kicker">Predict</p>
      <p id={titleId} className="predict-prompt" tabIndex={-1} ref={prompt}>
        <Prose text={asked.prompt} />
      </p>
      {given.length > 0 && (
        <>
          <p className="control-label">These commands have run:</p>
          <pre>
            <Transcript lines={given} />
          </pre>
        </>
      )}
      <fieldset disabled={!usable} aria-labelledby={titleId}>
        <AnswerInput question={asked} answer={answer} onChange={change} />
      </fieldset>
      <div className="predict-actions">
        <Button type="submit">Check</Button>
        <Button onClick={onNext}>Another one</Button>
      </div>
      <div role="status">
        {checked && <div key={checked.turn}>{problem ?? <Feedback posed={posed} answered={checked.answer} />}</div>}
      </div>
      <noscript>
        <details>
          <summary>The answer</summary>
          <Evidence lines={posed.evidence} />
          <p>
            <Prose text={asked.why} />
          </p>
        </details>
      </noscript>
    </form>
  );
}

function firstAnswer({ asked, answer }: Posed): Answer {
  return asked.kind === 'order' ? startingOrder(asked, answer) : [];
}

/** Why an answer cannot be judged; undefined when it can. */
function problemWith({ kind }: Asked, [first]: Answer): string | undefined {
  if (kind === 'number' && readNumber(first ?? '') === undefined) return 'Type a whole number first.';
  if (kind === 'pick' && first === undefined) return 'Choose one first.';
  return undefined;
}

interface FeedbackProps {
  readonly posed: Posed;
  readonly answered: Answer;
}

function Feedback({ posed: { asked, answer, evidence }, answered }: FeedbackProps): ReactNode {
  const right = isRight(asked, answered, answer);
  return (
    <div className="predict-feedback" data-right={right}>
      <p>
        <strong>{right ? 'Right.' : 'Not so.'}</strong> {right ? 'Redis replies:' : 'Ask Redis:'}
      </p>
      <Evidence lines={evidence} />
      <p>
        <Prose text={asked.why} />
      </p>
    </div>
  );
}

function Evidence({ lines }: { readonly lines: readonly Answered[] }): ReactNode {
  return (
    <pre>
      <Transcript lines={lines} />
    </pre>
  );
}
