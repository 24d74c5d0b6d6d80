import { useEffect, useState, type ReactNode } from 'react';
import { Button } from './buttons.tsx';

interface CopyTextProps {
  /** Completes the label: `link` gives “Copy link”. */
  readonly what: string;
  /** Called on each press. Nothing is copied if it rejects. */
  readonly text: () => string | Promise<string>;
  /** What the text is made from. When it changes, a text that is shown in place of the clipboard is withdrawn. */
  readonly source?: unknown;
  /** Announces success. Without it, the button uses its own live region. */
  readonly onCopied?: () => void;
}

/** A copy button that falls back to a text area if the clipboard is blocked. */
export function CopyText({ what, text, source, onCopied }: CopyTextProps): ReactNode {
  const [copied, setCopied] = useState<'no' | 'yes' | { readonly refused: string; readonly source: unknown }>('no');
  useEffect(() => {
    if (copied !== 'yes') return;
    const timer = setTimeout(() => setCopied('no'), 2_000);
    return () => clearTimeout(timer);
  }, [copied]);

  async function copy(): Promise<void> {
    const wanted = await Promise.resolve(text()).catch(() => undefined);
    if (wanted === undefined) return;
    try {
      await navigator.clipboard.writeText(wanted);
      setCopied('yes');
      onCopied?.();
    } catch {
      setCopied({ refused: wanted, source });
    }
  }

  return (
    <span className="copy-text">
      <Button data-early-press onClick={copy}>
        Copy {what}
      </Button>
      <span role={onCopied ? undefined : 'status'} className="copy-done">
        {copied === 'yes' && 'Copied'}
      </span>
      {typeof copied === 'object' && copied.source === source && (
        <label className="copy-refused">
          <span>Your browser blocked the clipboard. Copy the text here:</span>
          <textarea readOnly rows={2} value={copied.refused} onFocus={(event) => event.currentTarget.select()} />
        </label>
      )}
    </span>
  );
}
