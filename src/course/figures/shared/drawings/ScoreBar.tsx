import { playerColour, type Move } from '#ui/drawing/cast/index.ts';
import type { Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { MovingBox } from './MovingBox.tsx';
import './score-bar.css';

export const MAKE_ROOM: Move = { ms: 560 };
/** The move of the player whose score changed. Having a route puts them in front of the others. */
export const OVERTAKE: Move = { ...MAKE_ROOM, route: (from, to) => [from, to] };

interface ScoreBarProps extends Rect {
  readonly player: string;
  /** The same move as the player's. */
  readonly move: Move;
  /** Stands the bar on the floor. Otherwise it grows to the right. */
  readonly isPodium?: boolean;
  /** Tones the bar down, because the event is about another player. */
  readonly isFaded?: boolean;
  readonly children?: ReactNode;
}

/** A player's score as a bar in their colour, which travels with them and carries its labels. */
export function ScoreBar({ player, move, isPodium, isFaded, children, ...box }: ScoreBarProps): ReactNode {
  const colour = playerColour(player);
  return (
    <MovingBox
      box={box}
      move={move}
      className={`sprite score-bar ${move.route ? 'is-lead' : ''}`}
      data-podium={isPodium || undefined}
      data-faded={isFaded || undefined}
      style={{ backgroundColor: isFaded ? `color-mix(in oklab, ${colour} 42%, var(--card))` : colour }}
    >
      {children}
    </MovingBox>
  );
}
