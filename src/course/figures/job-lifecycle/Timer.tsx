import { Item, type Rect } from '#ui/drawing/index.ts';
import { useTween } from '#ui/drawing/motion.ts';
import { useRef, type ReactNode } from 'react';
import { DELAY } from './scenario.ts';

/** How long the delay takes to play, in ms. */
export const COUNTDOWN_MS = 1250;

interface TimerProps extends Rect {
  readonly isSet: boolean;
  /** Whether to play the time running out, as opposed to showing the result. */
  readonly isCounting: boolean;
  /** What it says once no time is left. */
  readonly idleText: string;
}

/** A dial that shows how much of the job's delay is left. */
export function Timer({ isSet, isCounting, idleText, ...box }: TimerProps): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const seconds = useRef<HTMLSpanElement>(null);
  useTween({
    target: { left: isSet ? 1 : 0 },
    entry: undefined,
    instant: !isCounting,
    plan: () => ({ ms: COUNTDOWN_MS, ease: 'linear' }),
    draw({ left }) {
      element.current?.style.setProperty('--left', String(left));
      if (seconds.current) seconds.current.textContent = String(Math.ceil((left * DELAY) / 1000));
    },
  });
  return (
    <Item {...box} tone="due">
      <div ref={element} className={isSet ? 'delay-timer is-set' : 'delay-timer'} aria-hidden="true">
        {isSet || isCounting ? (
          <b>
            due in <span ref={seconds}>{DELAY / 1000}</span>&nbsp;s
          </b>
        ) : (
          <span>{idleText}</span>
        )}
      </div>
    </Item>
  );
}
