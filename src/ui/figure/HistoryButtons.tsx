import type { TimeMachine, View } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import { IconButton } from '../controls/index.ts';

interface HistoryButtonsProps {
  readonly view: View<object>;
  readonly replay: Pick<TimeMachine<object>, 'back' | 'forward'>;
  readonly onReset: () => void;
}

export function HistoryButtons({ view, replay, onReset }: HistoryButtonsProps): ReactNode {
  const { position, length, canUndoReplacement } = view;
  return (
    <div className="card-history" role="group" aria-label="History">
      <span className="visually-hidden">{`Step ${position} of ${length}`}</span>
      <IconButton icon="back" label="Back" onClick={replay.back} disabled={position === 0 && !canUndoReplacement} />
      <IconButton icon="forward" label="Forward" onClick={replay.forward} disabled={position === length} />
      <IconButton icon="reset" label="Reset" onClick={onReset} disabled={length === 0} />
    </div>
  );
}
