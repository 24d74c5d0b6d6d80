import { mix } from 'framer-motion';
import { use, useRef, useState } from 'react';
import { PlayheadContext, useTween, type Plan, type Timing } from '../motion.ts';
import { useStage } from '../stage-context.ts';
import { follow, type Route } from './routes.ts';

/** Where a character's feet are, in px, and how it is drawn there. */
export type Pose = Readonly<Record<'x' | 'y' | 'scale' | 'opacity', number>>;

/** How a character gets to its next pose. */
export interface Move extends Timing {
  /** Defaults to a straight line. A move with a route is the event, and the others make room for it. */
  readonly route?: Route | undefined;
  /** In ms at normal speed. A short moment in a process speeds both up. */
  readonly ms?: number | undefined;
  readonly delay?: number | undefined;
  /** Where a character that has just been added starts. Without it, the character fades in. */
  readonly from?: Partial<Pose> | undefined;
  /** Set it if `from` is on top of another character, so that the labels appear only once they are clear of it. */
  readonly isEmerging?: boolean | undefined;
  /** While this is set, labels beside a character give way to its name, overhead, so that it fits a narrow route. */
  readonly isCompact?: boolean | undefined;
  /** Fades in at the new pose, for a change that is not one event, such as starting again. */
  readonly isCut?: boolean | undefined;
}

/** A straight move at the usual pace. */
export const GLIDE: Move = {};

/** The time that an event needs at its full length, in ms. */
const EVENT_MS = 1000;
const CUT_MS = 240;

/** The share of its usual time that a move gets, so that it ends within the current moment. */
export function usePace(): number {
  const { ms = EVENT_MS } = use(PlayheadContext);
  return Math.min(Math.max(ms / EVENT_MS, 0.4), 1);
}

/** The timing of a move at a pace. Anything that moves together with a job must use it too. */
export function timeMove({ ms = 420, delay = 0 }: Move, pace: number): Omit<Plan<never>, 'at'> {
  return { ms: ms * pace, delay: delay * pace, ease: [0.35, 0.1, 0.4, 1] };
}

/** Moves a character to each new pose, and holds back the stage's faces and labels until it has landed. */
export function useMove(id: string | undefined, pose: Pose, move: Move, draw: (pose: Pose) => void): void {
  const { canAnimate, landings } = useStage();
  const pace = usePace();
  const [entry] = useState(() => (canAnimate() ? { ...pose, ...(move.from ?? { opacity: 0 }) } : undefined));
  const unfinished = useRef<Move>(undefined);

  function plan(start: Pose): Plan<Pose> {
    if (move.isCut) return { ms: CUT_MS, at: (progress) => ({ ...pose, opacity: pose.opacity * progress }) };
    // A job in mid-air neither stops to wait its turn nor cuts through the others to a new target.
    const { route, ...timing } = unfinished.current ? { ...unfinished.current, ...move, delay: 0 } : move;
    const straight = mix(start, pose);
    const along = route && follow(route(start, pose));
    return {
      ...timeMove(timing, pace),
      at(progress) {
        unfinished.current = route && { route };
        return { ...straight(progress), ...along?.(progress) };
      },
      onEnd: landings.takeOff({ id, isLead: route !== undefined }),
    };
  }
  useTween({
    target: pose,
    entry,
    instant: move.instant,
    plan,
    draw(shown) {
      if (move.isCut || (shown.x === pose.x && shown.y === pose.y)) unfinished.current = undefined;
      draw(shown);
    },
  });
}
