import { Button } from '#ui/controls/index.ts';
import { useEffect, useRef, type KeyboardEvent, type ReactNode } from 'react';
import { isRising } from '../search/ordering.ts';
import type { Order } from './infer-order.ts';
import { InputFields } from './InputFields.tsx';
import { OrderFields } from './OrderFields.tsx';
import { chooseInput, chooseOrder, type Question, type Settings } from './question.ts';
import { ORDER } from './QuestionSentence.tsx';

interface EditorProps {
  /** `ORDER`, or the name of one of the question's inputs. */
  readonly part: string;
  readonly question: Question;
  readonly settings: Settings;
  readonly onChange: (settings: Settings) => void;
  readonly onClose: () => void;
}

/** Edits one part of the question. It covers the picture, so that the sentence and the verdict stay in view. */
export function QuestionEditor({ part, question, settings, onChange, onClose }: EditorProps): ReactNode {
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => panel.current!.focus({ preventScroll: true }), []);
  /** The settings from before the edit in the focused field, in which its value may still be a guess. */
  const before = useRef(settings);
  const input = question.inputs.find(({ name }) => name === part);

  function confirm(): void {
    const refused = panel.current!.querySelector<HTMLElement>('[aria-invalid=true]');
    if (refused) return refused.focus();
    if (!input) onChange(chooseOrder(settings, question, question));
    else onChange(chooseInput(settings, input, { kind: input.kind, min: input.min, max: input.max }));
    onClose();
  }

  function closeOnKey(event: KeyboardEvent): void {
    const isDone = event.key === 'Enter' && (event.target as Element).matches('input[type=text][aria-invalid=false]');
    if (event.key !== 'Escape' && !isDone) return;
    // Otherwise Enter would press the link that gets the focus, and open the editor again.
    event.preventDefault();
    onClose();
  }

  function changeOrder(order: Order): void {
    // Choosing the other end of the set says nothing about the keys, whose directions may now be the wrong way round.
    onChange(chooseOrder(settings, question, order, order.isHighestFirst !== question.isHighestFirst));
  }

  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- Escape closes a dialog
    <div
      ref={panel}
      className="own-editor"
      role="dialog"
      aria-label={part === ORDER ? 'The order you want' : `Values of ${part}`}
      tabIndex={-1}
      onKeyDown={closeOnKey}
      onFocus={() => void (before.current = settings)}
    >
      {input ? (
        <InputFields
          input={input}
          hasOtherClock={question.inputs.some((other) => other !== input && isRising(other))}
          onChange={(change) => onChange(chooseInput(settings, input, change))}
          onRevert={() => onChange(before.current)}
        />
      ) : (
        <OrderFields question={question} onChange={changeOrder} />
      )}
      <div className="score-actions">
        <Button onClick={confirm}>Confirm</Button>
        <Button onClick={onClose}>Close</Button>
      </div>
    </div>
  );
}
