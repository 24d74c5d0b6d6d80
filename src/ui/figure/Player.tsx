import { useLayoutEffect, useRef, type CSSProperties, type ReactNode } from 'react';
import { Button, IconButton } from '../controls/index.ts';
import { useHydrated } from '../use-page.ts';
import { cycleSpeed, useSpeed } from './playback-speed.ts';
import './player.css';
import type { Playable, Playback } from './use-playback.ts';

/** More marks than this would blur into a line. */
const MAX_MARKS = 24;

/** Pause, scrub, step and speed. It keeps its place while there is nothing to play, so that the controls never move. */
export function Player({ playback }: { readonly playback: Playback<Playable> }): ReactNode {
  const { frame, index, end, isPlaying, progress, play, pause, seek } = playback;
  const speed = useSpeed();
  const isHydrated = useHydrated();
  const fill = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const draw = (share: number): void => void fill.current?.style.setProperty('translate', `${100 * share - 100}%`);
    draw(progress.get());
    return progress.on('change', draw);
  }, [progress]);

  return (
    <div data-player data-playing={isPlaying || undefined} role="group" aria-label="Playback">
      <IconButton
        icon={isPlaying ? 'pause' : 'play'}
        label={isPlaying ? 'Pause' : index < end ? 'Resume' : 'Replay'}
        disabled={end === 0}
        onClick={isPlaying ? pause : play}
      />
      <span className="player-track" style={{ '--marks': end > 0 && end <= MAX_MARKS ? end : 1 } as CSSProperties}>
        <span className="player-rail">
          <span ref={fill} className="player-fill" />
        </span>
        <input
          type="range"
          aria-label="Moment"
          aria-valuetext={`${index + 1} of ${end + 1}`}
          min={0}
          max={end}
          value={index}
          disabled={!isHydrated || end === 0}
          onChange={(event) => seek(event.currentTarget.valueAsNumber)}
        />
        {frame.skipped && <b className="player-skipped">{frame.skipped}</b>}
      </span>
      <Button data-icon aria-label={`Speed: ${speed}×`} title="Playback speed" onClick={cycleSpeed}>
        {speed}×
      </Button>
    </div>
  );
}
