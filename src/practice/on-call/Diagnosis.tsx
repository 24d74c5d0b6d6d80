import { useId, useState, type ReactNode } from 'react';
import { Button } from '#ui/controls/buttons.tsx';
import { Prose } from '#ui/Prose.tsx';
import type { Incident } from './incident.ts';

interface DiagnosisProps {
  readonly incident: Incident;
  readonly onDiagnose: () => void;
  readonly onReveal: () => void;
}

function shuffle<T>(items: readonly T[]): T[] {
  const ranked = items.map((item) => ({ item, rank: Math.random() }));
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ item }) => item);
}

/** The possible causes. One that has been tried keeps the evidence against it. */
export function Diagnosis({ incident: { cause, wrongCauses }, onDiagnose, onReveal }: DiagnosisProps): ReactNode {
  const id = useId();
  const [options] = useState(() => shuffle([{ text: cause, feedback: '' }, ...wrongCauses]));
  const [picked, setPicked] = useState<(typeof options)[number]>();
  const [ruledOut, setRuledOut] = useState<readonly string[]>([]);
  const [isPickMissing, setPickMissing] = useState(false);

  function check(): void {
    setPickMissing(!picked);
    if (picked?.text === cause) onDiagnose();
    else if (picked) setRuledOut([...ruledOut, picked.text]);
  }

  return (
    <form
      className="incident-diagnosis"
      onSubmit={(event) => {
        event.preventDefault();
        check();
      }}
    >
      <fieldset>
        <legend>Several of these could explain the complaint. Which one fits the keys?</legend>
        {options.map((option, index) => {
          const isRuledOut = ruledOut.includes(option.text);
          return (
            <div key={option.text} className="incident-option" data-ruled-out={isRuledOut || undefined}>
              <label>
                <input
                  type="radio"
                  name={id}
                  checked={option === picked}
                  aria-describedby={`${id}-${index}`}
                  onChange={() => {
                    setPicked(option);
                    setPickMissing(false);
                  }}
                />
                <span>{option.text}</span>
              </label>
              <p id={`${id}-${index}`} aria-live="polite">
                {isRuledOut && (
                  <>
                    <strong>Ruled out.</strong> <Prose text={option.feedback} />
                  </>
                )}
              </p>
            </div>
          );
        })}
      </fieldset>
      <div className="incident-actions">
        <Button main type="submit">
          Check my diagnosis
        </Button>
        <Button onClick={onReveal}>Show me the cause</Button>
        <span role="status">
          {isPickMissing && 'Choose a cause first.'}
          {picked && ruledOut.includes(picked.text) && 'The evidence rules that one out.'}
        </span>
      </div>
    </form>
  );
}
