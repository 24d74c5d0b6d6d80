import { Button } from '#ui/controls/index.ts';
import { Item, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

interface CounterProps extends Rect {
  readonly isOn: boolean;
  /** The last number that it handed out. */
  readonly value: number;
  /** Leave it out to draw the machine without a switch. */
  readonly onChange: ((isOn: boolean) => void) | undefined;
}

/** The machine that stamps the jobs. Its switch is for pointers only, because the card has the same one. */
export function Counter({ isOn, value, onChange, ...box }: CounterProps): ReactNode {
  const face = (
    <>
      INCR
      <b className="counter-display">{isOn ? value : 'off'}</b>
    </>
  );
  return (
    <>
      <Item
        {...box}
        className={box.height > 100 ? 'incr-counter is-large' : 'incr-counter'}
        tone={isOn ? 'arrival' : 'muted'}
      >
        {onChange ? (
          <Button
            role="switch"
            aria-checked={isOn}
            aria-hidden
            tabIndex={-1}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => onChange(!isOn)}
          >
            {face}
            <span className="switch-track" />
          </Button>
        ) : (
          <div aria-hidden="true">{face}</div>
        )}
      </Item>
      {isOn && <p className="visually-hidden">The counter is at {value}.</p>}
    </>
  );
}
