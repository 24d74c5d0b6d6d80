import type { Position, TimeMachine } from '#replay/index.ts';
import type { ReactNode } from 'react';
import { Button } from '../controls/index.ts';

interface HistoryButtonsProps {
  readonly view: Position;
  readonly replay: Pick<TimeMachine<object>, 'back' | 'forward' | 'reset'>;
}

export function HistoryButtons({ view: { position, length }, replay }: HistoryButtonsProps): ReactNode {
  return (
    <div className="card-history" role="group" aria-label="History">
      <span className="visually-hidden">{`Step ${position} of ${length}`}</span>
      <Button data-quiet onClick={replay.back} disabled={position === 0}>
        Back
      </Button>
      <Button data-quiet onClick={replay.forward} disabled={position === length}>
        Forward
      </Button>
      <Button data-quiet onClick={replay.reset} disabled={length === 0}>
        Reset
      </Button>
    </div>
  );
}
