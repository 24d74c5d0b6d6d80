import type { Exchange } from '#replay/index.ts';
import { useEffect, useRef, type ReactNode } from 'react';
import { beforePaint } from './before-paint.ts';
import { formatExchanges } from './figure/format-exchanges.ts';
import { ToPlayground } from './controls/ToPlayground.tsx';
import './wire.css';

interface WireProps {
  readonly exchanges: readonly Exchange[];
  /** The link text of a playground's session that holds the keys on show. */
  readonly session: () => string;
  /** What else can be taken from the figure. */
  readonly children: ReactNode;
}

/** Scrolls to the last command, or as far as there is anything to scroll to: a long reply is read from its command on. */
function showNewest(output: HTMLOutputElement): void {
  const newest = output.lastElementChild as HTMLElement;
  output.scrollTop = newest.offsetTop - output.offsetTop - output.clientTop;
}

/** The commands of the step on show and their replies, as redis-cli prints them, the newest in view. */
export function Wire({ exchanges, session, children }: WireProps): ReactNode {
  const output = useRef<HTMLOutputElement>(null);
  useEffect(
    () =>
      beforePaint(() => {
        if (exchanges.length > 0) showNewest(output.current!);
      }),
    [exchanges],
  );
  const sent = formatExchanges(exchanges);
  return (
    <div className="figure-wire">
      <div className="figure-take">
        <p>Sent to Redis</p>
        <ToPlayground session={session} />
        {children}
      </div>
      {/* It scrolls, so the keyboard has to reach it. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <output ref={output} className="wire" data-wire aria-live="off" aria-label="Commands and replies" tabIndex={0}>
        {sent.before > 0 && `… ${sent.before} commands before these\n`}
        {sent.exchanges.map(({ command, reply }, index) => (
          // A step's exchanges are never reordered, so their place is their identity.
          // oxlint-disable-next-line react/no-array-index-key
          <span key={index} className="wire-exchange">
            <b className="wire-command">{command}</b>
            {'\n'}
            {reply}
            {'\n'}
          </span>
        ))}
      </output>
    </div>
  );
}
