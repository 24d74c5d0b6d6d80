import { Field } from '#ui/controls/index.ts';
import { useHydrated } from '#ui/use-page.ts';
import { useEffect, useId, useMemo, useState, type ReactNode } from 'react';
import { CliffChart } from './CliffChart.tsx';
import { estimate } from './estimate.ts';
import { FIELD_NAMES, findProblem, LABELS, OPENING, type FieldName, type Texts } from './fields.ts';
import './sizing.css';

/** The answer is announced once typing has paused for this long, in ms. */
const PAUSE_MS = 700;

interface AmountProps {
  readonly name: FieldName;
  readonly text: string;
  readonly onChange: (text: string) => void;
}

/** Unlike `TextField`, this keeps invalid text, because going back to an earlier value would show a stale answer. */
function Amount({ name, text, onChange }: AmountProps): ReactNode {
  const problemId = useId();
  const problem = findProblem(name, text);
  return (
    <div>
      <Field label={LABELS[name]}>
        <input
          type="text"
          inputMode="decimal"
          autoComplete="off"
          data-early-press
          value={text}
          disabled={!useHydrated()}
          aria-invalid={problem !== undefined}
          aria-describedby={problemId}
          onChange={(event) => onChange(event.currentTarget.value)}
        />
      </Field>
      <p id={problemId} className="control-problem">
        {problem}
      </p>
    </div>
  );
}

/** Estimates how many jobs a queue must run at a time. */
export default function Sizing(): ReactNode {
  const [texts, setTexts] = useState<Texts>(OPENING);
  const [spoken, setSpoken] = useState<{ readonly texts: Texts; readonly words: string }>();
  const { headline, details, answer } = useMemo(() => estimate(texts), [texts]);

  useEffect(() => {
    if (texts === OPENING) return;
    const problems = FIELD_NAMES.flatMap((name) => {
      const problem = findProblem(name, texts[name]);
      return problem ? `${LABELS[name]}: ${problem}` : [];
    });
    const words = [`${headline}.`, ...(problems.length > 0 ? problems : details)].join(' ');
    const timer = setTimeout(() => setSpoken({ texts, words }), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [texts, headline, details]);

  return (
    <div className="sizing" data-sizing role="group" aria-label="Capacity calculator">
      <div className="sizing-fields">
        {FIELD_NAMES.map((name) => (
          <Amount
            key={name}
            name={name}
            text={texts[name]}
            onChange={(text) => setTexts((earlier) => ({ ...earlier, [name]: text }))}
          />
        ))}
      </div>
      <div className="sizing-answer">
        <p data-at-a-time={answer?.slots}>
          <strong>{headline}</strong>
        </p>
        {details.map((detail) => (
          <p key={detail}>{detail}</p>
        ))}
      </div>
      <CliffChart answer={answer} />
      <p className="visually-hidden" role="status" aria-live="polite">
        {spoken?.texts === texts && spoken.words}
      </p>
    </div>
  );
}
