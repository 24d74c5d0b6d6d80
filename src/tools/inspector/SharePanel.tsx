import { useRef, useState, type ReactNode } from 'react';
import { quantity } from '#lib/words.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import type { InspectionInput, ShareRequest } from '#engine/diagnosis/index.ts';
import { useAsync } from './use-async.ts';
import { exportAs, type ExportOptions } from './worker-client.ts';

/** The most characters that the preview shows, because laying out a huge text would freeze the page. */
const MAX_PREVIEW = 50_000;

/** Offers copies of the input. Pass undefined between inputs, to discard the earlier exports but keep the settings. */
export function SharePanel({ input }: { readonly input: InspectionInput | undefined }): ReactNode {
  const [isRedacted, setRedacted] = useState(true);
  const [isOpen, setOpen] = useState(false);
  if (!input) return null;
  // The key discards whatever was exported with other settings.
  const key = `${isRedacted} ${input.readAs}`;
  function toggleRedaction(): void {
    if (isRedacted) setOpen(true);
    setRedacted(!isRedacted);
  }
  return (
    <section className="inspector-share">
      <h3>Share this diagnosis</h3>
      <div>
        <label className="inspector-check">
          <input type="checkbox" checked={isRedacted} onChange={toggleRedaction} />
          Redact ids and data
        </label>
        <p className="control-label" aria-live="polite">
          {isRedacted
            ? 'Redaction keeps numbers, times and some queue names. It rounds unusual scores and can change the diagnosis.'
            : 'Copies now include ids, job data and any log line that looked like Redis data. Check the text below first.'}
        </p>
      </div>
      <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>Show what will be shared</summary>
        {isOpen && <Preview key={key} input={input} isRedacted={isRedacted} />}
      </details>
      <ExportButtons key={key} input={input} isRedacted={isRedacted} />
    </section>
  );
}

function Preview(options: ExportOptions): ReactNode {
  const text = useAsync(() => exportAs('paste', options)) ?? 'Preparing the text…';
  if (text instanceof Error) return <p role="alert">The text could not be shown. {text.message}</p>;
  return (
    <>
      {text.length > MAX_PREVIEW && (
        <p>Only the first {quantity(MAX_PREVIEW, 'character')} are shown. Use “Copy what was read” to see the rest.</p>
      )}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls */}
      <pre role="region" aria-label="What will be shared" tabIndex={0}>
        {text.slice(0, MAX_PREVIEW)}
      </pre>
    </>
  );
}

function ExportButtons(options: ExportOptions): ReactNode {
  const root = useRef<HTMLDivElement>(null);
  const [problem, setProblem] = useState('');

  async function textToCopy(what: ShareRequest['what']): Promise<string> {
    setProblem('');
    try {
      const text = await exportAs(what, options);
      if (!root.current) throw new Error('The input or settings have changed.');
      if (text === undefined) throw new Error('This input is too long for a link, so copy the report instead.');
      return text;
    } catch (error) {
      setProblem(`Nothing was copied. ${(error as Error).message}`);
      throw error;
    }
  }

  return (
    <div className="inspector-row" ref={root}>
      <CopyText what="link" text={() => textToCopy('link')} />
      <CopyText what="report" text={() => textToCopy('report')} />
      <CopyText what="what was read" text={() => textToCopy('paste')} />
      <p role="status" className="control-problem">
        {problem}
      </p>
    </div>
  );
}
