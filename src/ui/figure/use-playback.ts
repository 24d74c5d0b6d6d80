import type { Exchange, Frame, Moment, Pause, PlayerPosition } from '#engine/replay/index.ts';
import { useMotionValue, type MotionValue } from 'framer-motion';
import { useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { useReducedMotion } from '../use-page.ts';
import { useTicker } from '../use-ticker.ts';
import { useSpeed } from './playback-speed.ts';

/** A process that takes longer than this, in ms, tells screen readers that it has begun. */
const LONG_MS = 1500;
/** The playhead moves in thousandths of the figure's unit of time, so a short link holds exactly what is shown. */
const STEPS_PER_UNIT = 1000;

/** What playback needs to know about a frame. */
export type Playable = Pick<Frame<unknown>, 'exchanges' | 'time'>;
type Timing = Pick<Moment<unknown>, 'ms' | 'skipped' | 'lock'>;

export interface Recording<F extends Playable> {
  /** The final frame. A new one starts playback if the action is a process and the reader is watching. */
  readonly frame: F;
  readonly moments: readonly (F & Timing)[];
  readonly isProcess: boolean;
  readonly isWatched: boolean;
  /** Opens paused here instead of at the final frame. */
  readonly pausedAt?: Pause | undefined;
}

/** The reader's position among an action's moments. The final frame comes after the last of them. */
export interface Playback<F extends Playable> {
  /** Between two moments, this is the earlier one. */
  readonly frame: F & Pick<Timing, 'skipped' | 'lock'>;
  /** Where the playhead last stopped in this moment, or else the frame's time. */
  readonly time: number;
  /** The commands that led to this frame, since the last frame that sent any. */
  readonly latestExchanges: readonly Exchange[];
  readonly index: number;
  /** The index of the final frame; 0 if the action recorded no moments. */
  readonly end: number;
  readonly isPlaying: boolean;
  /** What screen readers are told while a long process is playing. */
  readonly notice: string | undefined;
  /** How many times the reader has stepped or scrubbed. */
  readonly seeks: number;
  /** From 0 to 1, moving continuously. */
  readonly progress: MotionValue<number>;
  readonly liveTime: MotionValue<number>;
  /** Playback waits while this element is off screen. */
  readonly stage: RefObject<HTMLDivElement | null>;
  /** Resumes, or starts again from the first moment if playback has ended. */
  readonly play: () => void;
  readonly pause: () => void;
  readonly seek: (index: number) => void;
  /** The position at the time of the call, which moves on between renders. */
  readonly locate: () => PlayerPosition;
}

interface Position<F> {
  /** The final frame of the recording that this is a position in. */
  readonly frame: F;
  readonly index: number;
  readonly isPlaying: boolean;
  /** The playhead's time, if it was paused between two moments. */
  readonly time?: number | undefined;
}

export function usePlayback<F extends Playable>(recording: Recording<F>): Playback<F> {
  const { frame, moments, isProcess, isWatched, pausedAt } = recording;
  const end = moments.length;
  const isStill = useReducedMotion();
  const speed = useSpeed();
  const [stored, setPosition] = useState<Position<F>>({ frame, index: end, isPlaying: false });
  const [seeks, setSeeks] = useState(0);
  // A new final frame interrupts playback. Resetting during the render means that its ending is never painted first.
  let position = stored;
  if (stored.frame !== frame) {
    const isPlaying = end > 0 && isProcess && isWatched && !isStill;
    position =
      pausedAt && pausedAt.moment < end
        ? { frame, index: pausedAt.moment, isPlaying: false, time: pausedAt.time }
        : { frame, index: isPlaying ? 0 : end, isPlaying };
    setPosition(position);
  }
  const { index, isPlaying } = position;
  const frameAt = (at: number): F => moments[at] ?? frame;
  const goTo = (at: number, keepsPlaying: boolean): void =>
    setPosition({ frame, index: at, isPlaying: keepsPlaying && at < end });

  const progress = useMotionValue(end && index / end);
  const liveTime = useMotionValue(frame.time ?? 0);
  /** Time spent in the current moment, in ms at normal speed. */
  const elapsed = useRef(0);
  const from = frameAt(index).time ?? 0;
  const span = (frameAt(index + 1).time ?? from) - from;
  /** A link can ask for any time, but the playhead stays within the moment. */
  const pausedTime = position.time === undefined ? from : Math.min(Math.max(position.time, from), from + span);
  function moveWithinMoment(share: number): void {
    progress.set((index + share) / end);
    // With reduced motion, the clock only moves from one moment to the next.
    if (!isStill) liveTime.set(Math.floor((from + span * share) * STEPS_PER_UNIT) / STEPS_PER_UNIT);
  }
  function findPause(): Pause {
    const time = liveTime.get();
    return time > from ? { moment: index, time } : { moment: index };
  }
  useLayoutEffect(() => {
    const share = span && (pausedTime - from) / span;
    elapsed.current = share * (moments[index]?.ms ?? 0);
    progress.set(end && (index + share) / end);
    liveTime.set(pausedTime);
    // oxlint-disable-next-line react/exhaustive-deps -- pausing or resuming must not restart the moment
  }, [frame, index, seeks]);
  const stage = useTicker<HTMLDivElement>(isPlaying, (ms) => {
    elapsed.current += ms * speed;
    const share = elapsed.current / (moments[index]?.ms ?? 0);
    if (share < 1) moveWithinMoment(share);
    else goTo(Math.min(index + 1, end), true);
  });

  const current = frameAt(index);
  const { exchanges } = current;
  const earlier = moments.findLast((moment) => moment.exchanges.length < exchanges.length);
  return {
    frame: current,
    time: pausedTime,
    latestExchanges: exchanges.slice(earlier?.exchanges.length),
    index,
    end,
    isPlaying,
    notice: isPlaying && moments.reduce((total, { ms }) => total + ms, 0) / speed > LONG_MS ? 'Playing.' : undefined,
    seeks,
    progress,
    liveTime,
    stage,
    play: () => (index < end ? setPosition({ ...position, isPlaying: true }) : goTo(0, true)),
    pause: () => setPosition({ frame, index, isPlaying: false, time: findPause().time }),
    locate: () => ({ pause: index < end ? findPause() : undefined, isPlaying }),
    seek(at) {
      goTo(at, false);
      setSeeks(seeks + 1);
    },
  };
}
