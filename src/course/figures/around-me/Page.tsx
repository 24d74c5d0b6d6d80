import { JOB_SIZE, Player, Tray, Verdict } from '#ui/drawing/cast/index.ts';
import { Label, useStage, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { isMissing, NAMES, type AroundState } from './scenario.ts';

interface PageProps {
  readonly state: AroundState;
  readonly box: Rect;
  readonly scale: number;
  /** Where a player's feet are, which is level with their row on the board. */
  readonly feetOf: (name: string) => number;
}

/** Half of the room that a name takes beside its player, in px. */
const HALF_NAME = 16;

/** The profile page, with the players that `ZRANGE` returned. */
export function Page({ state, box, scale, feetOf }: PageProps): ReactNode {
  const { player, shown, first, rank, side } = state;
  const { isNarrow } = useStage();
  const centred = { x: box.x + box.width / 2, anchor: 'middle' } as const;
  const middle = box.y + box.height / 2;
  return (
    <div aria-hidden="true">
      <Tray {...box} />
      <Label {...centred} y={box.y + 10} width={box.width - 4} tone="ink">
        <b>{player}’s page</b>
        <br />
        {isMissing(state) ? <b data-tone="lost">{player} is missing</b> : isNarrow ? 'Near you' : 'Players near you'}
      </Label>
      {shown.map((name) => (
        <Player
          key={name}
          name={name}
          side="right"
          x={centred.x - HALF_NAME}
          y={feetOf(name)}
          scale={scale}
          move={{ from: { x: box.x - JOB_SIZE.width / 2, opacity: 0 } }}
          mood={name === player ? 'happy' : 'calm'}
          isMarked={name === player}
        />
      ))}
      {shown.length === 0 && (
        <>
          <Verdict {...centred} y={middle - 34} tone="lost" text="Empty" />
          <Label {...centred} y={middle} width={box.width - 4} tone="lost">
            start {NAMES.length + first} is
            <br />
            after stop {rank + side}
          </Label>
        </>
      )}
    </div>
  );
}
