import type { Position, Replay } from '#replay/index.ts';
import type { ReactNode } from 'react';
import { Button } from './controls/index.ts';

interface StepsProps {
  readonly view: Position;
  readonly replay: Pick<Replay<unknown, Record<string, never>>, 'back' | 'forward' | 'reset'>;
}

/** The time machine's controls, the same under every figure and in the same place whatever they say. */
export function Steps({ view, replay }: StepsProps): ReactNode {
  const { position, length } = view;
  return (
    <div className="figure-steps" role="group" aria-label="Steps">
      <Button onClick={replay.back} disabled={position === 0}>
        Back
      </Button>
      <span className="figure-step">
        Step {position} of {length}
      </span>
      <Button onClick={replay.forward} disabled={position === length}>
        Forward
      </Button>
      <Button onClick={replay.reset} disabled={length === 0}>
        Reset
      </Button>
    </div>
  );
}
