import { Switch } from '#ui/controls/index.ts';
import { Item, useStage, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

interface CounterProps extends Rect {
  /** Whether the card has no switch of its own. The machine then has a plain label instead of the command's name. */
  readonly isOnlyControl: boolean;
  readonly isOn: boolean;
  /** The last number that it handed out. */
  readonly value: number;
  readonly onChange: (isOn: boolean) => void;
}

/** The machine that stamps the jobs, which is also a switch. */
export function Counter({ isOnlyControl, isOn, value, onChange, ...box }: CounterProps): ReactNode {
  const stage = useStage();
  // The server renders two layouts, but a figure has only one primary action.
  const isMain = isOnlyControl && (stage.isMeasured || !stage.isNarrow);
  return (
    <>
      <Item
        {...box}
        className={box.height > 100 ? 'incr-counter is-large' : 'incr-counter'}
        tone={isOn ? 'arrival' : 'muted'}
      >
        <Switch main={isMain} checked={isOn} onChange={onChange}>
          {isOnlyControl ? (
            <span className="counter-label">Number the arrivals</span>
          ) : (
            <span>
              INCR<span className="visually-hidden"> machine</span>
            </span>
          )}
          <b className="counter-display" aria-hidden="true">
            {isOn ? value : 'off'}
          </b>
        </Switch>
      </Item>
      {isOn && <p className="visually-hidden">The counter is at {value}.</p>}
    </>
  );
}
