import type { ActionArgs } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import { Button, IconButton } from '../controls/index.ts';
import { LockContext } from '../controls/lock.ts';
import { HoldContext, LandingsContext } from '../drawing/stage-context.ts';
import { usePrinting } from '../use-page.ts';
import { FigureStage } from './FigureStage.tsx';
import { describeToggle } from './Player.tsx';
import type { FigureDefinition } from './types.ts';
import type { RunningFigure } from './use-figure.ts';
import { useHold } from './use-hold.ts';

interface CardViewProps<State, Actions extends ActionArgs<Actions>> extends RunningFigure<State, Actions> {
  readonly definition: FigureDefinition<State, Actions>;
  /** The status line. */
  readonly children: ReactNode;
}

/** The drawing and its status line, which dock together beside a phrase that drives them. */
export function CardView<State, Actions extends ActionArgs<Actions>>(props: CardViewProps<State, Actions>): ReactNode {
  const { replay, playback, landings, parts, definition, children } = props;
  const { frame, time, liveTime, stage } = playback;
  const hold = useHold(replay, playback);
  const isPrinting = usePrinting();
  const isLocked = frame.lock !== undefined;
  return (
    <div className="card-slot">
      <div className="card-view">
        <div className="dock-bar">
          <Button data-quiet data-dock-leave>
            Go to the figure
          </Button>
          <IconButton {...describeToggle(playback)} hidden={playback.end === 0} />
          <Button data-quiet data-dock-close>
            Close
          </Button>
        </div>
        <div data-stage data-scenery={definition.scenery} data-locked={isLocked || undefined} ref={stage}>
          <LandingsContext value={landings}>
            <HoldContext value={hold}>
              <LockContext value={isLocked}>
                <FigureStage key={String(isPrinting)} {...{ definition, time, liveTime }} {...parts} />
              </LockContext>
            </HoldContext>
          </LandingsContext>
        </div>
        {children}
      </div>
    </div>
  );
}
