import { memo, useEffect, useRef, type ReactNode } from 'react';
import { timeInFull } from '#lib/time.ts';
import { Button } from '#ui/controls/index.ts';
import { Prose } from '#ui/Prose.tsx';
import { withBase } from '#lib/base-path.ts';
import type { CommandLine, Line } from './cli.ts';
import { outputOf } from './session.ts';
import './prompt.css';

interface TranscriptProps {
  /** The most recent lines. `hidden` counts the earlier ones. */
  readonly lines: readonly Line[];
  readonly hidden: number;
  /** Called when the reader wants to step through the script of a line. */
  readonly onStep?: ((line: number) => void) | undefined;
  /** Replaces the plain text of a reply. */
  readonly renderReply?: ((line: CommandLine) => ReactNode) | undefined;
  /** Which part of a long last reply to scroll to. */
  readonly scrollsTo?: 'start' | 'end';
}

/** Shows commands and their replies as a terminal does, scrolled to the last command. */
export function Transcript({ lines, hidden, onStep, renderReply, scrollsTo = 'end' }: TranscriptProps): ReactNode {
  const pane = useRef<HTMLDivElement>(null);
  const count = hidden + lines.length;
  useEffect(() => {
    const element = pane.current;
    const last = element?.lastElementChild;
    if (count === 0 || !element || !last) return;
    if (scrollsTo === 'end') element.scrollTo({ top: element.scrollHeight });
    else element.scrollBy({ top: last.getBoundingClientRect().top - element.getBoundingClientRect().top });
  }, [count, scrollsTo]);
  return (
    // A pane that scrolls must be reachable by keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div className="transcript" ref={pane} tabIndex={0} role="region" aria-label="Transcript">
      {hidden > 0 && <p className="transcript-note"># Earlier lines hidden: {hidden}</p>}
      {lines.length === 0 && <p className="transcript-note"># No commands yet. Type HELP to get started.</p>}
      {lines.map((line, index) => (
        <TranscriptLine
          // A line is identified by its index in the session.
          // oxlint-disable-next-line react/no-array-index-key
          key={hidden + index}
          line={line}
          at={hidden + index}
          isLast={index === lines.length - 1}
          onStep={onStep}
          renderReply={renderReply}
        />
      ))}
    </div>
  );
}

interface LineProps extends Pick<TranscriptProps, 'onStep' | 'renderReply'> {
  readonly line: Line;
  /** Its index in the session. */
  readonly at: number;
  readonly isLast: boolean;
}

/** Memoised, so that a running clock re-renders only its own line. */
const TranscriptLine = memo(function TranscriptLine({ line, at, isLast, onStep, renderReply }: LineProps): ReactNode {
  if (line.kind === 'note') return <p className="transcript-note"># {line.text}</p>;
  if (line.kind === 'at') return <p className="transcript-note"># The server time is {timeInFull(line.now)}.</p>;
  return (
    <div className="transcript-line">
      <samp data-wire={isLast || undefined}>
        <b>{line.command}</b>
        {'\n'}
        {line.kind === 'command' && renderReply ? renderReply(line) : outputOf(line)}
      </samp>
      {line.kind === 'command' && line.remark && <p className="transcript-note"># {line.remark}</p>}
      {line.kind === 'command' && line.pitfall && (
        <p className="transcript-pitfall">
          <Prose text={`${line.pitfall.title} ${line.pitfall.why} ${line.pitfall.fix}`} />{' '}
          <a href={withBase(line.pitfall.lesson)}>More on this</a>
        </p>
      )}
      {line.kind === 'command' && line.hasScript && onStep && (
        <Button onClick={() => onStep(at)}>Step through the script</Button>
      )}
    </div>
  );
});
