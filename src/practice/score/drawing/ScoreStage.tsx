import { Stage } from '#ui/drawing/index.ts';
import { PlayheadContext, SpeedContext } from '#ui/drawing/motion.ts';
import { useSpeed } from '#ui/figure/playback-speed.ts';
import type { MotionValue } from 'framer-motion';
import { memo, useMemo, type ReactNode } from 'react';
import type { Picture } from '../levels/outcome.ts';
import { Line } from './Line.tsx';
import './picture.css';
import { Timeline } from './Timeline.tsx';

interface ScoreStageProps {
  /** `ms` is set on a moment of playback. */
  readonly picture: Picture & { readonly ms?: number };
  readonly liveTime: MotionValue<number>;
}

/** A run's meters need more room, and so does a third sort key. */
const HEIGHTS = { usual: { wide: 350, narrow: 284 }, tall: { wide: 350, narrow: 304 } };

/** Draws one picture. Memoised, because the card renders on every keystroke. */
export const ScoreStage = memo(function ScoreStage({ picture, liveTime }: ScoreStageProps): ReactNode {
  const time = picture.scene === 'timeline' ? picture.time : 0;
  const playhead = useMemo(() => ({ time, liveTime, ms: picture.ms }), [time, liveTime, picture.ms]);
  return (
    <SpeedContext value={useSpeed()}>
      <PlayheadContext value={playhead}>
        <Stage height={HEIGHTS[picture.scene === 'line' && (picture.run || picture.factRows > 2) ? 'tall' : 'usual']}>
          {() => (picture.scene === 'line' ? <Line {...picture} /> : <Timeline {...picture} />)}
        </Stage>
      </PlayheadContext>
    </SpeedContext>
  );
});
