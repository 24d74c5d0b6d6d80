import { useEffect, useRef, type ReactNode } from 'react';
import { Button, Slider } from '#ui/controls/index.ts';
import '#course/figures/script/script.css';
import { Locals } from '#course/figures/script/Locals.tsx';
import { SourcePane } from '#course/figures/script/SourcePane.tsx';
import { oneLine } from '#workbench/prompt/text.ts';
import type { ScriptView } from '#workbench/prompt/traced-script.ts';

interface ScriptStepperProps {
  /** The latest view; it lags behind `position` while the next one loads. */
  readonly view: ScriptView;
  /** The requested step of the trace. */
  readonly position: number;
  readonly goTo: (position: number) => void;
  readonly close: () => void;
}

/** A debugger for a script that has run. The playground’s keys follow the current line. */
export default function ScriptStepper({ view, position, goTo, close }: ScriptStepperProps): ReactNode {
  const { length, line, sent } = view;
  const place = `Step ${Math.min(position + 1, length)} of ${view.isCut ? 'the first ' : ''}${length}`;
  // Focusing also scrolls it into view on a narrow screen.
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    const opener = document.activeElement;
    section.current?.focus();
    // Return the focus when the debugger closes.
    return () => {
      if (document.activeElement === document.body && opener instanceof HTMLElement) opener.focus();
    };
  }, []);
  return (
    <section className="playground-script" aria-label="Script, line by line" tabIndex={-1} ref={section}>
      <div className="controls" role="group" aria-label="Script steps">
        <Button onClick={() => goTo(position - 1)} disabled={position === 0}>
          Previous line
        </Button>
        <Button onClick={() => goTo(position + 1)} disabled={position === length}>
          Next line
        </Button>
        <Button onClick={() => goTo(view.nextCommand)} disabled={position === length}>
          Next command
        </Button>
        <span>{place}</span>
        <Slider label="Position in the script" text={place} min={0} max={length} value={position} onChange={goTo} />
        <Button onClick={close}>Close</Button>
      </div>
      <p role="status">
        {line === undefined ? `The script returned ${oneLine(view.reply)}.` : `Line ${line} is next.`}{' '}
        {sent && `Line ${sent.line} sent ${oneLine(sent.command)}, which returned ${oneLine(sent.reply)}.`}
      </p>
      <div className="script-panes">
        <SourcePane
          file="Your script"
          lines={view.source}
          current={line}
          last={view.lastLine}
          places={view.places}
          goTo={goTo}
          isWhole
        />
        {/* Scrollable regions must be focusable. */}
        {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
        <div className="script-keys" tabIndex={0} role="group" aria-label="Locals">
          <Locals locals={view.locals} />
        </div>
      </div>
    </section>
  );
}
