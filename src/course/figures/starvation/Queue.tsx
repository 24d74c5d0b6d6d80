import type { Frame } from '#engine/replay/index.ts';
import { count } from '#lib/words.ts';
import { Bar, Job, KeyList, Label, Lane, Line, useStage, type Rect } from '#ui/drawing/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import type { StarvationState } from './scenario.ts';
import { FIRST_ARRIVAL, HOUR, OPENS } from './traffic.ts';

export const CARD_WIDTH = 50;
export const BAR_LEFT = CARD_WIDTH + 12;
const ROW = { count: 9, pitch: 25, height: 22 };
/** For how long a new job says what it overtook. */
const NEW_MINUTES = 4;

interface QueueProps {
  /** The Redis key. */
  readonly name: string;
  readonly frame: Frame<StarvationState>;
  readonly box: Rect;
}

/** One sorted set, head first. Each job has a bar that grows while it waits, and turns red after an hour. */
export function Queue({ name, frame: { state, keys }, box }: QueueProps): ReactNode {
  const { width } = useStage();
  const { traffic, now, until } = state;
  const members = keys.sortedSet(name);
  const jobs = members.map(({ member }) => traffic.waiting.find(({ id }) => id === member)!);
  const longestWait = Math.max(until, OPENS + HOUR) - FIRST_ARRIVAL;
  // The scale depends on the stage rather than the box, so that every policy and queue shares it.
  const length = scaleLinear([0, 1.2 * longestWait], [0, width - BAR_LEFT]);
  const [left, room] = [box.x + BAR_LEFT, box.width - BAR_LEFT - 4];
  const step = longestWait > 2 * HOUR ? HOUR : HOUR / 2;
  const ticks = range(step, length.invert(room - 24), step);
  const rowY = (rank: number): number => box.y + 5 + rank * ROW.pitch;
  const footer = rowY(ROW.count) - 2;

  function drawJob(rank: number): ReactNode {
    const { tier, addedAt } = jobs[rank]!;
    const [y, waited] = [rowY(rank), now - addedAt];
    const overtaken = jobs.slice(rank).filter((other) => other.addedAt < addedAt).length;
    const tone = waited >= HOUR ? 'lost' : tier === 'high' ? 'priority' : 'muted';
    return (
      <>
        <Job name={tier} x={box.x + 6} y={y} width={CARD_WIDTH} height={ROW.height} from={{ x: left + 60, y }} />
        <Bar x={left} y={y + 4} width={Math.min(length(waited) || 2, room)} height={ROW.height - 8} tone={tone} />
        {overtaken > 0 && waited < NEW_MINUTES && (
          <Label x={left + length(waited) + 8} y={y + 2} tone="priority" strong backdrop>
            overtook {count(overtaken, 'older job')}
          </Label>
        )}
      </>
    );
  }

  return (
    <>
      <Lane {...box} outlined />
      {ticks.map((minutes) => {
        const x = left + length(minutes);
        return (
          <div key={minutes}>
            <Line from={{ x, y: rowY(0) }} to={{ x, y: footer }} weight={1} dashed />
            <Label x={x} y={footer} anchor="middle">
              {minutes} min
            </Label>
          </div>
        );
      })}
      <KeyList name={name} members={members} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member }, rank) => (rank < ROW.count ? drawJob(rank) : <span className="visually-hidden">{member}</span>)}
      </KeyList>
      {jobs.length === 0 && (
        <Label x={box.x + 12} y={rowY(0) + 2}>
          empty
        </Label>
      )}
      {jobs.length > ROW.count && (
        <Label x={box.x + 8} y={footer} tone="ink" strong>
          +{jobs.length - ROW.count} more
        </Label>
      )}
    </>
  );
}
