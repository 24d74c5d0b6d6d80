import type { ActionArgs, Moment } from '#engine/replay/index.ts';
import type { MotionValue } from 'framer-motion';
import { memo, useMemo, type ReactNode } from 'react';
import { PlayheadContext, SpeedContext } from '../drawing/motion.ts';
import { Stage } from '../drawing/Stage.tsx';
import { useSpeed } from './playback-speed.ts';
import type { FigureDefinition, PartProps } from './types.ts';

interface FigureStageProps<State, Actions extends ActionArgs<Actions>> extends PartProps<State, Actions> {
  readonly definition: FigureDefinition<State, Actions>;
  readonly time: number;
  readonly liveTime: MotionValue<number>;
}

function DrawFrame<State, Actions extends ActionArgs<Actions>>({
  definition,
  time,
  liveTime,
  ...parts
}: FigureStageProps<State, Actions>): ReactNode {
  const { ms }: Partial<Moment<State>> = parts.frame;
  const playhead = useMemo(() => ({ time, liveTime, ms }), [time, liveTime, ms]);
  return (
    <SpeedContext value={useSpeed()}>
      <PlayheadContext value={playhead}>
        {'Panel' in definition ? (
          <definition.Panel {...parts} />
        ) : (
          <Stage height={definition.height}>{(size) => <definition.Drawing {...parts} {...size} time={time} />}</Stage>
        )}
      </PlayheadContext>
    </SpeedContext>
  );
}

/** Draws one frame. Memoised, because the card also renders when only its own state changes. */
export const FigureStage = memo(DrawFrame) as typeof DrawFrame;
