import { useId, useRef, type ChangeEvent, type ClipboardEvent, type ReactNode } from 'react';
import { delayedScore } from '#engine/queue/index.ts';
import { Button, ButtonGroup } from '#ui/controls/index.ts';
import { useHydrated } from '#ui/use-page.ts';
import { useUndoGuard } from '#ui/use-undo-guard.ts';
import type { Samples } from './samples.ts';
import type { InputState } from './use-input.ts';

/** Browsers are slow to lay out more than this in a text area, so longer input gets a read-only preview. */
const MAX_EDITABLE = { characters: 200_000, lines: 2000 };
const PREVIEW_LENGTH = 2000;

const needsPreview = (text: string): boolean =>
  text.length > MAX_EDITABLE.characters || text.split('\n', MAX_EDITABLE.lines + 1).length > MAX_EDITABLE.lines;

/** A lone score has no clock, so this sample can’t be built in advance. */
const scoreDueSoon = (): string => String(delayedScore(Date.now() + 5_430_000, undefined));

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

export function PasteStep({
  input: { text },
  refusal,
  setText,
  replaceText,
  restore,
  openFile,
  samples,
}: InputState & { readonly samples: Samples }): ReactNode {
  const isHydrated = useHydrated();
  const fieldId = useId();
  const hintId = useId();
  const isPreview = needsPreview(text);
  const field = useRef<HTMLTextAreaElement>(null);
  useUndoGuard(field, restore);

  function edit({ currentTarget, nativeEvent }: ChangeEvent<HTMLTextAreaElement>): void {
    const { inputType = '', data } = nativeEvent as InputEvent;
    // Phone keyboards report a paste as inserted text.
    const isPasted =
      inputType.startsWith('insertFrom') || (data?.length ?? currentTarget.value.length - text.length) > 10;
    setText(currentTarget.value, isPasted ? 'pasted' : 'typed');
  }

  function pasteLongText(event: ClipboardEvent<HTMLTextAreaElement>): void {
    const pasted = event.clipboardData.getData('text');
    if (!isPreview && !needsPreview(pasted)) return;
    event.preventDefault();
    const { value, selectionStart, selectionEnd } = event.currentTarget;
    const [before, after] = [value.slice(0, selectionStart), value.slice(selectionEnd)];
    // A preview has no meaningful caret, so append unless everything is selected.
    replaceText(isPreview && before + after !== '' ? `${text}\n${pasted}` : before + pasted + after, 'pasted');
  }

  function chooseFile({ currentTarget }: ChangeEvent<HTMLInputElement>): void {
    const file = currentTarget.files?.[0];
    if (file) void openFile(file);
    // Lets the reader open the same file again.
    currentTarget.value = '';
  }

  return (
    <section className="inspector-card">
      <h2>
        <span className="inspector-step">2</span> <label htmlFor={fieldId}>Paste the output from your queue</label>
      </h2>
      <textarea
        ref={field}
        id={fieldId}
        data-early-press
        value={isPreview ? text.slice(0, PREVIEW_LENGTH) : text}
        placeholder="Paste the snapshot or drop a file here. Error logs, redis-cli replies and single scores work too."
        readOnly={isPreview}
        rows={4}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        aria-describedby={hintId}
        disabled={!isHydrated}
        onChange={edit}
        onPaste={pasteLongText}
      />
      {refusal && (
        <p key={refusal} ref={reveal} role="alert" className="figure-note">
          {refusal}
        </p>
      )}
      <noscript>
        <p className="figure-note">The inspector needs JavaScript to read your output.</p>
      </noscript>
      <div className="inspector-row">
        <label className="control inspector-file">
          Or open a file
          <input type="file" data-early-press disabled={!isHydrated} onChange={chooseFile} />
        </label>
        <Button data-quiet onClick={() => replaceText('', 'typed')} disabled={text === '' && !refusal}>
          Clear
        </Button>
        <Button data-quiet onClick={restore} disabled={!restore}>
          Restore text
        </Button>
        <p id={hintId} className="control-label">
          {isPreview
            ? `Only the beginning is shown, but all ${text.length.toLocaleString('en')} characters are read. Clear the text to type again.`
            : 'Nothing leaves your browser.'}
        </p>
      </div>
      <div className="inspector-samples">
        <ButtonGroup label="Try a sample">
          {Object.entries(samples).map(([name, sample]) => (
            <Button
              key={name}
              data-quiet
              data-early-press={text === '' || undefined}
              onClick={() => replaceText(sample, 'sample')}
            >
              {name}
            </Button>
          ))}
          <Button
            data-quiet
            data-early-press={text === '' || undefined}
            onClick={() => replaceText(scoreDueSoon(), 'sample')}
          >
            One score
          </Button>
        </ButtonGroup>
      </div>
    </section>
  );
}
