import {
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type MouseEvent,
  type ReactNode,
  type SubmitEvent,
} from 'react';
import { withBase } from '#lib/base-path.ts';
import { indentOf, markUnbreakable } from '#ui/CodeLines.tsx';
import { Button } from '#ui/controls/index.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { useHydrated } from '#ui/use-page.ts';
import { isRight, readNumber, startingOrder } from './answer.ts';
import { AnswerInput } from './AnswerInput.tsx';
import { Evidence, Explanation } from './Explanation.tsx';
import { Prose } from '#ui/Prose.tsx';
import type { Asked, Posed } from './posed.ts';
import type { Answer } from './question.ts';
import type { QuestionName } from '../questions/index.ts';
import { Transcript } from '../commands/Transcript.tsx';

/** Detail of the `predict` event, dispatched on `document` for the first answer to each variant. */
export interface PredictDetail {
  readonly question: QuestionName;
  readonly right: boolean;
}

interface PredictionProps {
  readonly name: QuestionName;
  /** Rendered at build time. The question generators load when the reader asks for another. */
  readonly first: Posed;
  readonly firstSeed: number;
}

/** Asks the reader to predict a result, with unlimited variants. */
export function Prediction({ name, first, firstSeed }: PredictionProps): ReactNode {
  const [{ posed, seed }, setPosed] = useState({ posed: first, seed: firstSeed });
  function next({ currentTarget }: MouseEvent): void {
    void fetchCode(
      currentTarget,
      () => import('./posed.ts'),
      ({ pose }) => setPosed({ posed: pose(name, seed + 1), seed: seed + 1 }),
    );
  }
  const isReasoning = first.asked.kind === 'pick' && first.asked.isProse;
  function report(right: boolean): void {
    document.dispatchEvent(new CustomEvent<PredictDetail>('predict', { detail: { question: name, right } }));
  }
  return (
    <QuestionForm
      key={seed}
      name={name}
      seed={seed}
      posed={posed}
      label={isReasoning ? 'Think it through' : 'Predict'}
      takesFocus={seed > firstSeed}
      onAnswer={report}
      howToEarn={
        isReasoning ? (
          <>
            To get credit, answer it again in <a href={withBase('/review/')}>the review</a>.
          </>
        ) : (
          'To get credit, press “Try another”.'
        )
      }
    >
      {!isReasoning && (
        <Button onClick={next} suppressHydrationWarning>
          Try another
        </Button>
      )}
    </QuestionForm>
  );
}

interface QuestionFormProps {
  readonly name: QuestionName;
  readonly seed: number;
  readonly posed: Posed;
  readonly label: string;
  readonly takesFocus: boolean;
  /** Called for the first answer only. */
  readonly onAnswer: (isCorrect: boolean) => void;
  /** Follows a correct answer that doesn't count, because the first was wrong. */
  readonly howToEarn: ReactNode;
  /** Buttons shown after Check. */
  readonly children: ReactNode;
}

/** One variant of a question, which is marked and explained when the reader checks an answer. */
export function QuestionForm({
  name,
  seed,
  posed,
  label,
  takesFocus,
  onAnswer,
  howToEarn,
  children,
}: QuestionFormProps): ReactNode {
  const { asked, given } = posed;
  const [answer, setAnswer] = useState(() => firstAnswer(posed));
  const [checked, setChecked] = useState<{ readonly answer: Answer; readonly turn: number }>();
  const [wasFirstRight, setFirstRight] = useState<boolean>();
  const titleId = useId();
  const problem = checked && problemWith(asked, checked.answer);
  const isMarked = checked !== undefined && !problem;
  const isCorrected = isMarked && wasFirstRight === false && isRight(asked, checked.answer, posed.answer);

  // The button that asked for this question has been unmounted, so the focus moves to the prompt.
  const prompt = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (takesFocus) prompt.current?.focus();
  }, [takesFocus]);

  // The inputs work before the form hydrates, and after Back the browser can restore them without sending an event.
  const fieldset = useRef<HTMLFieldSetElement>(null);
  useLayoutEffect(() => {
    const early = readInputs(fieldset.current!);
    if (early) setAnswer(early);
  }, []);

  function check(event: SubmitEvent): void {
    event.preventDefault();
    const shown = readInputs(fieldset.current!) ?? answer;
    setAnswer(shown);
    setChecked({ answer: shown, turn: (checked?.turn ?? 0) + 1 });
    // Checking reveals the answer, so a second attempt at the same variant proves nothing.
    if (problemWith(asked, shown) || wasFirstRight !== undefined) return;
    const isCorrect = isRight(asked, shown, posed.answer);
    setFirstRight(isCorrect);
    onAnswer(isCorrect);
  }

  function change(next: Answer): void {
    setAnswer(next);
    setChecked(undefined);
  }

  return (
    <form
      // Outside a dialog, this stops the browser from submitting the form itself.
      method="dialog"
      className="predict not-content"
      data-predict={name}
      data-seed={seed}
      aria-labelledby={titleId}
      onSubmit={check}
    >
      <KeptHtml className="predict-question">
        <p className="predict-kicker">{label}</p>
        <p id={titleId} className="predict-prompt" tabIndex={-1} ref={prompt}>
          <Prose text={asked.prompt} />
        </p>
        {asked.listing && <Listing source={asked.listing} unbreakable={posed.unbreakable} />}
        {given.length > 0 && !asked.hidesGiven && (
          <>
            <p className="control-label">Starting from an empty database:</p>
            <pre translate="no">
              <Transcript lines={given} />
            </pre>
          </>
        )}
      </KeptHtml>
      <div className="predict-response">
        <fieldset ref={fieldset} translate="no" aria-labelledby={titleId}>
          <AnswerInput
            question={asked}
            answer={answer}
            solution={isMarked ? posed.answer : undefined}
            onChange={change}
          />
        </fieldset>
        <div className="predict-actions">
          <button type="submit" className="control" data-early-press suppressHydrationWarning>
            Check
          </button>
          {children}
        </div>
        <div role="status">
          {checked && <div key={checked.turn}>{problem ?? <Explanation posed={posed} attempt={checked.answer} />}</div>}
          {isCorrected && <p className="control-label predict-credit">Only your first answer counts. {howToEarn}</p>}
        </div>
        {isMarked && <Evidence lines={[...(asked.hidesGiven ? given : []), ...posed.evidence]} />}
        <noscript>
          <details>
            <summary>Show the answer</summary>
            <Explanation posed={posed} />
          </details>
        </noscript>
      </div>
    </form>
  );
}

const NO_HTML = { __html: '' };

/** Leaves the server's HTML alone, because text that the browser has translated would not hydrate. */
function KeptHtml({ className, children }: { readonly className: string; readonly children: ReactNode }): ReactNode {
  const [isHydrating] = useState(!useHydrated() && !import.meta.env.SSR);
  return isHydrating ? (
    <div className={className} suppressHydrationWarning dangerouslySetInnerHTML={NO_HTML} />
  ) : (
    <div className={className}>{children}</div>
  );
}

function Listing({ source, unbreakable }: { readonly source: string } & Pick<Posed, 'unbreakable'>): ReactNode {
  return (
    <pre className="predict-listing" translate="no">
      {source.split('\n').map((line, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- lines repeat, and are never reordered
        <span key={index} data-line={index + 1} style={indentOf(line)}>
          {markUnbreakable(line, unbreakable[index]!)}
          {'\n'}
        </span>
      ))}
    </pre>
  );
}

/** Returns the option that is selected or the text that is typed, if there is one. */
function readInputs(fieldset: HTMLFieldSetElement): Answer | undefined {
  const value = fieldset.querySelector<HTMLInputElement>(':checked, [type=text]')?.value;
  return value ? [value] : undefined;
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
