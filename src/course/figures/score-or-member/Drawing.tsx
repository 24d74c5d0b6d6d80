import { Handle, Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { bisectLeft } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { PACKINGS } from './events.ts';
import { gapX, PackedSet, TILE_HEIGHT } from './PackedSet.tsx';
import { questionOf } from './questions.ts';
import type { AskedActions, AskedState } from './scenario.ts';

export const HEIGHT = 420;
/** The top of each set's lane and of its members. The first has extra room for the handles. */
const LANES = {
  score: { y: 26, tiles: 88, height: 144 },
  member: { y: 176, tiles: 220, height: 119 },
  hybrid: { y: 301, tiles: 345, height: 119 },
};
/** The user ids at which each handle stops, and the gaps where those fall in the first set. */
const STOPS = {
  from: { users: [7, 9, 20, 100], gaps: [0, 1, 2, 3] },
  to: { users: [7, 9, 99, 100], gaps: [1, 2, 3, 6] },
};

export function Drawing({ frame, act, width }: DrawingProps<AskedState, AskedActions>): ReactNode {
  const { text, users } = questionOf(frame.state);

  function drag(end: keyof typeof STOPS, stop: number): void {
    const [from, to] = users!;
    const [start, finish] = [STOPS.from.users[stop]!, STOPS.to.users[stop]!];
    // One handle pushes the other along, so that the range is never empty.
    if (end === 'from') act('range', start, Math.max(to, finish));
    else act('range', Math.min(from, start), finish);
  }

  return (
    <>
      <Label x={width / 2} y={0} anchor="middle" tone="ink">
        Find <b>{text}</b>
      </Label>
      {PACKINGS.map((packing) => (
        <PackedSet
          key={packing}
          frame={frame}
          packing={packing}
          hasHandles={packing === 'score' && users !== undefined}
          {...LANES[packing]}
        />
      ))}
      {users &&
        (['from', 'to'] as const).map((end, index) => (
          <Handle
            key={end}
            label={end === 'from' ? 'First user' : 'Last user'}
            text={`user ${users[index]}`}
            value={bisectLeft(STOPS[end].users, users[index]!)}
            min={0}
            max={STOPS[end].users.length - 1}
            scale={scaleLinear(
              STOPS[end].gaps.keys(),
              STOPS[end].gaps.map((gap) => gapX(gap, width)),
            )}
            y={LANES.score.tiles + (end === 'from' ? -35 : TILE_HEIGHT + 5)}
            width={end === 'from' ? 94 : 78}
            onChange={(stop) => drag(end, stop)}
          >
            {end} {users[index]}
          </Handle>
        ))}
    </>
  );
}
