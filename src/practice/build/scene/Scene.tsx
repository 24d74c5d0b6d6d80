import type { Demo } from '#engine/checker/index.ts';
import { Button } from '#ui/controls/buttons.tsx';
import { SpeedContext } from '#ui/drawing/motion.ts';
import { LiveRegion } from '#ui/figure/LiveRegion.tsx';
import { useSpeed } from '#ui/figure/playback-speed.ts';
import { describeToggle, Player } from '#ui/figure/Player.tsx';
import { usePlayback } from '#ui/figure/use-playback.ts';
import { Prose } from '#ui/Prose.tsx';
import { useId, useMemo, type ReactNode } from 'react';
import { Keys } from '../replay/Keys.tsx';
import { Drawing } from './Drawing.tsx';
import { hidesFailure, tellStory } from './story.ts';

interface SceneProps {
  readonly demo: Demo;
  readonly title: string;
  /** Whether this is our solution instead of the reader's. */
  readonly isOurs?: boolean;
}

/**
 * Plays a queue's recorded run above its keys, opening on the outcome. It draws nothing for a failed run that would
 * look healthy.
 */
export function Scene({ demo, title, isOurs = false }: SceneProps): ReactNode {
  const story = useMemo(() => tellStory(demo), [demo]);
  const recording = useMemo(() => {
    const frames = story.moments.map(({ time, ms }) => ({ time, ms, exchanges: [] }));
    return { frame: frames.at(-1)!, moments: frames.slice(0, -1), isProcess: false, isWatched: false };
  }, [story]);
  const playback = usePlayback(recording);
  const { index, end, isPlaying, seeks, liveTime, stage } = playback;
  const moment = story.moments[index]!;
  const toggle = describeToggle(playback);
  const titleId = useId();
  const speed = useSpeed();
  if (hidesFailure(story)) return null;
  const { sentence, count } = moment;
  const { keys = [], keyCount = 0 } = demo.states.findLast((state) => state.count <= count) ?? {};
  return (
    <figure className="queue-scene" aria-labelledby={titleId}>
      <figcaption id={titleId}>{demo.isFailedCase ? `${title}, in the case that failed` : title}</figcaption>
      <div ref={stage}>
        <SpeedContext value={speed}>
          <Drawing story={story} moment={moment} liveTime={liveTime} />
        </SpeedContext>
      </div>
      <p className="scene-status" data-tone={index < end ? undefined : story.hasFault ? 'lost' : 'success'}>
        <Prose text={sentence} />
      </p>
      <div className="scene-controls">
        <Button onClick={toggle.onClick}>{index === end ? 'Watch it run' : toggle.label}</Button>
        <Player playback={playback} />
      </div>
      <Keys title={isOurs ? 'Our keys' : 'Your keys'} row={{ at: demo.events[count - 1]?.at ?? 0, keys, keyCount }} />
      <LiveRegion turn={seeks} isWaiting={isPlaying} notice={playback.notice} outcome={[sentence]} />
    </figure>
  );
}
