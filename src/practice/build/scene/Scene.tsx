import type { Demo } from '#engine/checker/index.ts';
import { Button } from '#ui/controls/buttons.tsx';
import { SpeedContext } from '#ui/drawing/motion.ts';
import { LiveRegion } from '#ui/figure/LiveRegion.tsx';
import { useSpeed } from '#ui/figure/playback-speed.ts';
import { describeToggle, Player } from '#ui/figure/Player.tsx';
import { usePlayback } from '#ui/figure/use-playback.ts';
import { Prose } from '#ui/Prose.tsx';
import { useId, useMemo, type ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { tellStory } from './story.ts';

interface SceneProps {
  readonly demo: Demo;
  readonly title: string;
  /** Whether the queue failed this step's checks, which the workload may be too small to show. */
  readonly hasFailed?: boolean;
}

/** A queue's recorded run. It opens on the outcome, and plays when the reader asks. */
export function Scene({ demo, title, hasFailed = false }: SceneProps): ReactNode {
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
  const isMisleading = index === end && hasFailed && !story.hasFault;
  const sentence = isMisleading
    ? 'This workload is too small to show the fault that the check found.'
    : moment.sentence;
  return (
    <figure className="queue-scene" aria-labelledby={titleId}>
      <figcaption id={titleId}>{demo.isFailedRace ? `${title}, in the order that failed` : title}</figcaption>
      <div ref={stage}>
        <SpeedContext value={useSpeed()}>
          <Drawing story={story} moment={moment} liveTime={liveTime} />
        </SpeedContext>
      </div>
      <p
        className="scene-status"
        data-tone={index < end ? undefined : story.hasFault || hasFailed ? 'lost' : 'success'}
      >
        <Prose text={sentence} />
      </p>
      <div className="scene-controls">
        <Button onClick={toggle.onClick}>{index === end ? 'Watch it run' : toggle.label}</Button>
        <Player playback={playback} />
      </div>
      <LiveRegion turn={seeks} isWaiting={isPlaying} sentences={[sentence]} copies={0} />
    </figure>
  );
}
