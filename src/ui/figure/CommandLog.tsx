import type { Exchange, TranscriptEntry } from '#engine/replay/index.ts';
import { useRef, useState, type ReactNode } from 'react';
import { IconButton } from '../controls/index.ts';
import { CommandAndReply, WholeWords } from './CommandText.tsx';
import { formatExchanges } from './format-exchanges.ts';
import { summariseExchanges } from './summarise-exchanges.ts';

interface CommandLogProps {
  /** The current step's commands. */
  readonly exchanges: readonly Exchange[];
  /** The ones to choose the summary from. */
  readonly latestExchanges: readonly Exchange[];
  /** How many of the step's commands playback has not reached yet. */
  readonly pending: number;
  /** More buttons for the same row. */
  readonly children: ReactNode;
  readonly keyCommands: readonly string[] | undefined;
  readonly transcript: () => readonly TranscriptEntry[];
}

/** The command that matters, which expands to the log of every step so far. */
export function CommandLog({
  exchanges,
  latestExchanges,
  pending,
  keyCommands,
  transcript,
  children,
}: CommandLogProps): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const panel = useRef<HTMLSpanElement>(null);
  function toggle(): void {
    setOpen(!isOpen);
    // A sticky figure moves up by itself in the next frame. Scrolling before then would also move the text beside it.
    if (!isOpen) requestAnimationFrame(() => setTimeout(() => panel.current?.scrollIntoView({ block: 'nearest' })));
  }
  const all = isOpen ? transcript().flatMap((step) => step.exchanges) : undefined;
  const log = formatExchanges(all?.slice(0, all.length - pending) ?? exchanges);
  return (
    <div className="card-commands">
      <div className="card-disclosures">
        <IconButton icon="log" label="All commands" aria-expanded={isOpen} onClick={toggle} />
        {children}
      </div>
      <div data-wire role="group" aria-label="Commands and replies">
        <span className="command-summary">
          {summariseExchanges(latestExchanges, keyCommands).map(({ command, reply, room }) => (
            <span key={command + reply} data-room={room}>
              <CommandAndReply command={command} reply={reply} />
              {'\n'}
            </span>
          ))}
        </span>
        {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls */}
        <span ref={panel} className="command-log" role="group" aria-label="Command log" hidden={!isOpen} tabIndex={0}>
          <span>
            {log.before > 0 && `… ${log.before} earlier commands\n`}
            {log.exchanges.map(({ command, reply }, index) => (
              // oxlint-disable-next-line react/no-array-index-key -- entries hold no state
              <span key={index} className="wire-exchange">
                <b className="wire-command">
                  <WholeWords text={command} />
                </b>
                {`\n${reply}\n`}
              </span>
            ))}
          </span>
        </span>
      </div>
    </div>
  );
}
