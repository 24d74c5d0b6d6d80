import { Button } from '#ui/controls/index.ts';
import type { PartProps } from '#ui/figure/index.ts';
import { useTicker } from '#ui/use-ticker.ts';
import { useRef, useState, type ReactNode } from 'react';
import { LAST_SECOND, untilNextWake, type ClockActions, type ClockState } from './scenario.ts';

/** Clock seconds per real second. */
const SPEED = 40;
/** The clock holds for this long before and after a claim, in ms, so that the reader can follow it. */
const HOLD_MS = 600;

/** Runs the clock. The worker sleeps until the next job is due, wakes and claims it. */
export function PlayButton({ frame: { state }, tick }: PartProps<ClockState, ClockActions>): ReactNode {
  const [isPlaying, setPlaying] = useState(false);
  const playhead = useRef({ second: 0, claimed: 0, hold: 0 });
  // A batch at a time would never catch up with 10,000 jobs, so there only the clock runs.
  const hasWorker = state.size === 'few';
  const hasWork = hasWorker && state.due > 0;
  const isFinished = state.now === LAST_SECOND && !hasWork;

  const button = useTicker<HTMLButtonElement>(isPlaying, (elapsed) => {
    const { second, claimed, hold } = playhead.current;
    const isInterrupted = Math.floor(second) !== state.now || claimed !== state.claimed.length;
    if (isInterrupted || isFinished) return setPlaying(false);
    if (hold > 0) {
      playhead.current = { second, claimed, hold: hold - elapsed };
    } else if (hasWork) {
      playhead.current = { second, claimed: claimed + state.due, hold: HOLD_MS };
      tick('claim');
    } else {
      const sleep = hasWorker ? untilNextWake(state) : undefined;
      const wake = sleep === undefined ? LAST_SECOND : state.now + sleep / 1000;
      const next = Math.min(second + (SPEED * elapsed) / 1000, wake);
      playhead.current = { second: next, claimed, hold: next === wake ? HOLD_MS : 0 };
      if (Math.floor(next) !== state.now) tick('now', Math.floor(next));
    }
  });

  function toggle(): void {
    playhead.current = { second: state.now, claimed: state.claimed.length, hold: 0 };
    setPlaying(!isPlaying);
  }

  return (
    <Button ref={button} style={{ width: '5em' }} disabled={isFinished} onClick={toggle}>
      {isPlaying ? 'Pause' : 'Play'}
    </Button>
  );
}
