import { useRef, useState, type DragEvent, type ReactNode } from 'react';
import { CommandStep } from './CommandStep.tsx';
import './inspect.css';
import { PasteStep } from './PasteStep.tsx';
import { Result } from './Result.tsx';
import type { Samples } from './samples.ts';
import { EMPTY_FORM, prefillForm, type SnapshotForm } from './snapshot-form.ts';
import { useInput } from './use-input.ts';
import { useInspection } from './use-inspection.ts';

function allowFileDrop(event: DragEvent): void {
  if (event.dataTransfer.types.includes('Files')) event.preventDefault();
}

/** Builds the snapshot command and diagnoses what the reader pastes. Nothing leaves the browser. */
export function Inspector({ samples }: { readonly samples: Samples }): ReactNode {
  const inputState = useInput();
  const { input, openFile } = inputState;
  const nameField = useRef<HTMLInputElement>(null);
  const [prefilled, setPrefilled] = useState(EMPTY_FORM);
  const [edited, setEdited] = useState<Partial<SnapshotForm>>({});
  const inspection = useInspection(input, (result) => {
    if (input.source !== 'sample') setPrefilled((form) => prefillForm(form, result));
  });
  // A sample fills in the form only while it is shown.
  const suggested = inspection.result ? prefillForm(prefilled, inspection.result) : prefilled;

  function dropFile(event: DragEvent): void {
    const file = event.dataTransfer.files[0];
    if (!file) return;
    event.preventDefault();
    void openFile(file);
  }

  function showCommand(): void {
    nameField.current!.focus();
    nameField.current!.closest('section')!.scrollIntoView();
  }

  return (
    <div className="inspector not-content" translate="no" onDragOver={allowFileDrop} onDrop={dropFile}>
      <div className="inspector-steps">
        <CommandStep
          form={{ ...suggested, ...edited }}
          nameRef={nameField}
          onEdit={(change) => setEdited({ ...edited, ...change })}
        />
        <PasteStep {...inputState} samples={samples} />
      </div>
      <Result {...inspection} input={input} onTakeSnapshot={showCommand} />
    </div>
  );
}
