import type { TimeMachine, View } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import { IconButton } from '../controls/index.ts';

interface HistoryButtonsProps {
  readonly view: View<object>;
  readonly replay: Pick<TimeMachine<object>, 'back' | 'forward' | 'reset'>;
}

export function HistoryButtons({ view: { position, length, canUndoPhrase }, replay }: HistoryButtonsProps): ReactNode {
  return (
    <div className="card-history" role="group" aria-label="History">
      <span className="visually-hidden">{`Step ${position} of ${length}`}</span>
      <IconButton icon="back" label="Back" onClick={replay.back} disabled={position === 0 && !canUndoPhrase} />
      <IconButton icon="forward" label="Forward" onClick={replay.forward} disabled={position === length} />
      <IconButton icon="reset" label="Reset" onClick={replay.reset} disabled={length === 0} />
    </div>
  );
}
