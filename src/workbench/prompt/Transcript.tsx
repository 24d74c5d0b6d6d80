import { memo, useEffect, useRef, type ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { Prose } from '#ui/Prose.tsx';
import { withBase } from '#lib/base-path.ts';
import { timeInFull } from '#lib/words.ts';
import type { CommandLine, Line } from './cli.ts';
import { outputOf } from './session.ts';
import './prompt.css';

interface TranscriptProps {
  /** The last lines, and how many there are before them. */
  readonly lines: readonly Line[];
  readonly hidden: number;
  /** Called when the reader wants to step through the script of a line. */
  readonly onStep?: ((line: number) => void) | undefined;
  /** Replaces the plain text of a reply. */
  readonly renderReply?: ((line: CommandLine) => ReactNode) | undefined;
  /** Which part of a long last reply to scroll to. */
  readonly scrollsTo?: 'start' | 'end';
}

/** What was done, with the replies, as in a terminal; the last command is in view. */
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
        <LineOf
          // A line's place in the session is its identity.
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
  /** Its place in the session. */
  readonly at: number;
  readonly isLast: boolean;
}

/** One line, drawn again only when it is another: a clock that runs changes none but its own. */
const LineOf = memo(function LineOf({ line, at, isLast, onStep, renderReply }: LineProps): ReactNode {
  if (line.kind === 'note') return <p className="transcript-note"># {line.text}</p>;
  if (line.kind === 'at') return <p className="transcript-note"># The server time is {timeInFull(line.now)}.</p>;
  return (
    <div className="transcript-line">
      <output data-wire={isLast || undefined} aria-live="off">
        <b>{line.command}</b>
        {'\n'}
        {line.kind === 'command' && renderReply ? renderReply(line) : outputOf(line)}
      </output>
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
