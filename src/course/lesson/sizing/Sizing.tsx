import { Field } from '#ui/controls/index.ts';
import { keepOnLeave, keptText } from '#ui/kept-text.ts';
import { useHydrated } from '#ui/use-page.ts';
import { useEffect, useId, useMemo, useState, type ReactNode } from 'react';
import { CliffChart } from './CliffChart.tsx';
import { estimate } from './estimate.ts';
import { FIELD_NAMES, findProblem, labelOf, OPENING, type FieldName, type Texts } from './fields.ts';
import './sizing.css';

/** The answer is announced once typing has paused for this long, in ms. */
const PAUSE_MS = 700;

const KEPT_NAME = 'sizing';

/** Returns what the reader had typed before a reload, which is kept as one line for each field. */
function readKept(): Texts {
  const lines = keptText(KEPT_NAME)?.split('\n');
  return lines?.length === FIELD_NAMES.length
    ? (Object.fromEntries(FIELD_NAMES.map((name, index) => [name, lines[index]])) as Texts)
    : OPENING;
}

const toKept = (texts: Texts): string | undefined =>
  texts === OPENING ? undefined : FIELD_NAMES.map((name) => texts[name]).join('\n');

interface AmountProps {
  readonly name: FieldName;
  readonly texts: Texts;
  readonly onChange: (text: string) => void;
}

/** Unlike `TextField`, this keeps invalid text, because going back to an earlier value would show a stale answer. */
function Amount({ name, texts, onChange }: AmountProps): ReactNode {
  const problemId = useId();
  const problem = findProblem(name, texts);
  return (
    <div>
      <Field label={labelOf(name, texts)}>
        <input
          type="text"
          inputMode="decimal"
          autoComplete="off"
          data-early-press
          value={texts[name]}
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
  const isHydrated = useHydrated();
  const kept = useMemo(() => (isHydrated ? readKept() : OPENING), [isHydrated]);
  const [edited, setEdited] = useState<Texts>();
  const texts = edited ?? kept;
  const [spoken, setSpoken] = useState<{ readonly texts: Texts; readonly words: string }>();
  const { headline, details, answer, isBehind } = useMemo(() => estimate(texts), [texts]);

  useEffect(() => keepOnLeave(KEPT_NAME, () => toKept(texts)), [texts]);

  useEffect(() => {
    if (texts === kept) return;
    const problems = FIELD_NAMES.flatMap((name) => {
      const problem = findProblem(name, texts);
      return problem ? `${labelOf(name, texts)}: ${problem}` : [];
    });
    const words = [`${headline}.`, ...(problems.length > 0 ? problems : details)].join(' ');
    const timer = setTimeout(() => setSpoken({ texts, words }), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [texts, kept, headline, details]);

  return (
    <div className="sizing" data-sizing role="group" aria-label="Capacity calculator">
      <div className="sizing-fields">
        {FIELD_NAMES.map((name) => (
          <Amount key={name} name={name} texts={texts} onChange={(text) => setEdited({ ...texts, [name]: text })} />
        ))}
      </div>
      <div className="sizing-answer">
        <p data-at-a-time={answer?.slots} data-behind={isBehind || undefined}>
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
