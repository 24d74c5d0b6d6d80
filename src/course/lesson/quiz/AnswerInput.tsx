import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { Field } from '#ui/controls/index.ts';
import { Prose } from '#ui/Prose.tsx';
import type { Asked } from './posed.ts';
import type { Answer } from './question.ts';

interface AnswerInputProps {
  readonly question: Asked;
  readonly answer: Answer;
  /** The right answer, once the reader's has been checked. */
  readonly solution: Answer | undefined;
  readonly onChange: (answer: Answer) => void;
}

/** The input for each kind of question. It is enabled before it hydrates, because screen readers skip disabled inputs. */
export function AnswerInput({ question, answer, solution, onChange }: AnswerInputProps): ReactNode {
  const [first] = answer;
  switch (question.kind) {
    case 'pick':
      return (
        <PickInput
          options={question.options}
          isProse={question.isProse ?? false}
          picked={first}
          correct={solution?.[0]}
          onChange={(option) => onChange([option])}
        />
      );
    case 'number':
      // It may be written with separators or in hex, so whatever is typed counts until it is checked.
      return (
        <Field label={question.label}>
          <input
            type="text"
            inputMode="numeric"
            autoComplete="off"
            maxLength={40}
            value={first ?? ''}
            onChange={(event) => onChange([event.currentTarget.value])}
          />
        </Field>
      );
    case 'order':
      return <OrderInput items={answer} solution={solution} ends={question.ends} onChange={onChange} />;
  }
}

interface PickInputProps {
  readonly options: readonly string[];
  readonly isProse: boolean;
  readonly picked: string | undefined;
  readonly correct: string | undefined;
  readonly onChange: (option: string) => void;
}

function PickInput({ options, isProse, picked, correct, onChange }: PickInputProps): ReactNode {
  const name = useId();
  return options.map((option) => (
    <label
      key={option}
      className="predict-option"
      data-correct={correct !== undefined && [correct, picked].includes(option) ? option === correct : undefined}
    >
      <input type="radio" name={name} value={option} checked={option === picked} onChange={() => onChange(option)} />
      {isProse ? (
        <span>
          <Prose text={option} />
        </span>
      ) : (
        <code>{option}</code>
      )}
    </label>
  ));
}

interface OrderInputProps {
  readonly items: readonly string[];
  readonly solution: Answer | undefined;
  readonly ends: readonly [first: string, last: string];
  readonly onChange: (items: readonly string[]) => void;
}

/** Items to be put in order, each moved up or down by a button; each move is spoken. */
function OrderInput({ items, solution, ends: [first, last], onChange }: OrderInputProps): ReactNode {
  const [said, setSaid] = useState({ text: '', turn: 0 });

  // A button that moves with its item loses the focus.
  const moved = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    moved.current?.focus();
    moved.current = null;
  });

  function move(button: HTMLButtonElement, from: number, to: number): void {
    const item = items[from]!;
    const isEnd = to < 0 || to >= items.length;
    const text = isEnd
      ? `${item} is already at the ${to < 0 ? 'top' : 'bottom'}.`
      : `${item} is now ${to + 1} of ${items.length}.`;
    setSaid({ text, turn: said.turn + 1 });
    if (isEnd) return;
    moved.current = button;
    onChange(items.toSpliced(from, 1).toSpliced(to, 0, item));
  }

  return (
    <>
      <ol className="predict-order">
        {items.map((item, index) => (
          <li key={item} data-correct={solution && solution[index] === item}>
            <code>{item}</code>
            {index === 0 && <span className="predict-end">{first}</span>}
            {index === items.length - 1 && <span className="predict-end">{last}</span>}
            <button
              type="button"
              className="control"
              data-early-press
              aria-label={`Move ${item} up`}
              onClick={(event) => move(event.currentTarget, index, index - 1)}
            >
              ↑
            </button>
            <button
              type="button"
              className="control"
              data-early-press
              aria-label={`Move ${item} down`}
              onClick={(event) => move(event.currentTarget, index, index + 1)}
            >
              ↓
            </button>
          </li>
        ))}
      </ol>
      <p className="visually-hidden" role="status">
        {said.text && <span key={said.turn}>{said.text}</span>}
      </p>
    </>
  );
}
