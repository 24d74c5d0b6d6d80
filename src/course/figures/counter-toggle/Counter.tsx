import { Switch } from '#ui/controls/index.ts';
import { Item, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

export const COUNTER = { width: 176, height: 62 } as const;

interface CounterProps {
  readonly isOn: boolean;
  /** The last number that it handed out. */
  readonly value: number;
  readonly onChange: (isOn: boolean) => void;
}

/** The counter key, whose whole face is the figure's switch. */
export function Counter({ isOn, value, onChange }: CounterProps): ReactNode {
  const stage = useStage();
  // The server renders two layouts, but a figure has only one primary action.
  const isMain = stage.isMeasured || !stage.isNarrow;
  return (
    <Item className="incr-counter" x={0} y={0} {...COUNTER} tone={isOn ? 'arrival' : 'muted'}>
      <Switch main={isMain} checked={isOn} onChange={onChange}>
        <span>INCR counter</span>
      </Switch>
      <b className="drawing-result">{isOn ? value : 'off'}</b>
    </Item>
  );
}
