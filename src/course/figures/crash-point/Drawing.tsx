import { Ground } from '#ui/drawing/cast/index.ts';
import { Handle } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Charges } from './Charges.tsx';
import { layOut, MARGIN } from './layout.ts';
import { RedisTray } from './RedisTray.tsx';
import { CRASH_POINTS, STEPS, type CrashActions, type CrashState } from './scenario.ts';
import { CRACK_HEIGHT, Track } from './Track.tsx';

/**
 * The job rises from Redis to worker A's track and hops from step to step, and the charge step bills the customer.
 * The track then breaks, and the lease in Redis runs out. Worker B takes the job along its own track from the start,
 * so a second charge lands beside the first.
 */
export function Drawing({ frame, act, simple, ...stage }: DrawingProps<CrashState, CrashActions>): ReactNode {
  const { state } = frame;
  const layout = layOut(stage);
  return (
    <>
      <Ground y={layout.rows.tracks[1]!} />
      <RedisTray frame={frame} layout={layout} />
      <Track state={state} worker={0} layout={layout} />
      <Track state={state} worker={1} layout={layout} />
      <Charges state={state} layout={layout} />
      {state.phase !== 'ready' && !simple && (
        <Handle
          label="Where worker A crashes"
          text={CRASH_POINTS[state.crash]!}
          min={0}
          max={STEPS.length}
          value={state.crash}
          onChange={(crash) => act('crash', crash)}
          scale={layout.crashX}
          y={MARGIN}
          lineTo={layout.rows.tracks[0]! - CRACK_HEIGHT / 2}
          width={124}
        >
          crash here
        </Handle>
      )}
    </>
  );
}
