import { useState, type ReactNode } from 'react';
import { Button, TextField, Toggle } from '#ui/controls/index.ts';
import { useTicker } from '#ui/use-ticker.ts';
import { formatClock, MAX_TIME, parseClock } from '#workbench/prompt/text.ts';
import type { CliSession } from '#workbench/prompt/session.ts';

const FAST_SPEED = 60;
/** A running clock is set so often, in ms of real time: each time all keys are looked at. */
const BEAT = 100;

interface ClockProps {
  /** In Unix ms. */
  readonly now: number;
  readonly session: Pick<CliSession, 'setClock' | 'moveClock' | 'settled'>;
  /** Whether it is to run. */
  readonly wanted: boolean;
  readonly setWanted: (wanted: boolean) => void;
}

/** The clock by which keys expire: it can be set, and run. */
export function Clock({ now, session, wanted, setWanted }: ClockProps): ReactNode {
  const [isFast, setFast] = useState(false);
  const [passed, setPassed] = useState(0);
  const running = wanted && now < MAX_TIME;
  const element = useTicker<HTMLDivElement>(running, (elapsed) => {
    const sum = passed + elapsed;
    // While something runs the clock does not fall behind; it is set when that is done.
    const isBeat = sum >= BEAT && !session.settled();
    setPassed(isBeat ? 0 : sum);
    if (isBeat) session.moveClock(Math.round(sum * (isFast ? FAST_SPEED : 1)), false);
  });
  return (
    <div className="playground-clock" ref={element} role="group" aria-label="Clock">
      <TextField
        label="Server time (UTC)"
        value={formatClock(now)}
        read={parseClock}
        problem="Enter a time like 2024-01-30 21:00:00, or Unix milliseconds."
        onChange={session.setClock}
      />
      <Button data-quiet onClick={() => session.moveClock(1_000)}>
        + 1 s
      </Button>
      <Button data-quiet onClick={() => session.moveClock(60_000)}>
        + 1 min
      </Button>
      <Toggle pressed={running} onChange={setWanted}>
        Run the clock
      </Toggle>
      <Toggle pressed={isFast} onChange={setFast}>
        {FAST_SPEED}× speed
      </Toggle>
    </div>
  );
}
