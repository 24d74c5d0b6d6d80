import { MAIL, SCORES_PER_TIER } from '#engine/queue/index.ts';
import type { ScoredMember } from '#engine/redis/index.ts';
import { Handle, Item, Job, KeyList, Label, Lane, Line, useStage } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { abbreviate, Odometer } from './Odometer.tsx';
import { MINE, SMALL_MULTIPLIER, type PackBitsActions, type PackBitsState } from './scenario.ts';

export const HEIGHT = 380;
const SMALL_Y = 52;
const LARGE_Y = 228;
const MAX_DRAG = 3 * SMALL_MULTIPLIER - 1;
/** Keeps the handle over its position at both ends of the track. */
const TRACK_INSET = 59;

export function Drawing({ frame, act, width }: DrawingProps<PackBitsState, PackBitsActions>): ReactNode {
  const { counter, cramped } = frame.state;
  return (
    <>
      <Line from={{ x: 2, y: 17 }} to={{ x: width - 2, y: 17 }} weight={3} instant />
      <Handle
        label="Arrival of mine"
        text={String(counter)}
        value={Math.min(counter, MAX_DRAG)}
        min={1}
        max={MAX_DRAG}
        scale={scaleLinear([0, MAX_DRAG], [TRACK_INSET, width - TRACK_INSET])}
        y={2}
        width={counter < 10_000 ? 2 * TRACK_INSET : 170}
        onChange={(value) => act('counter', value)}
      >
        arrival {counter}
      </Handle>
      <Packing y={SMALL_Y} multiplier={SMALL_MULTIPLIER} arrival={counter} jobs={cramped} />
      <Line from={{ x: 0, y: LARGE_Y - 12 }} to={{ x: width, y: LARGE_Y - 12 }} weight={0.5} instant />
      <Packing
        y={LARGE_Y}
        multiplier={SCORES_PER_TIER}
        arrival={counter}
        jobs={frame.keys.sortedSet(MAIL.prioritized)}
      />
    </>
  );
}

interface PackingProps {
  readonly y: number;
  readonly multiplier: number;
  /** The arrival number of `mine`. */
  readonly arrival: number;
  /** Scored with this multiplier, in run order. */
  readonly jobs: readonly ScoredMember[];
}

/** The score of `mine` with one multiplier, above the queue that results. */
function Packing({ y, multiplier, arrival, jobs }: PackingProps): ReactNode {
  const { width, isNarrow } = useStage();
  const isSmall = multiplier === SMALL_MULTIPLIER;
  const name = isSmall ? String(multiplier) : '2³²';
  const carry = Math.floor(arrival / multiplier);
  const { score } = jobs.find(({ member }) => member === MINE)!;
  const priorities = jobs.map((job) => Math.floor(job.score / multiplier));
  const pitch = (width + 4) / jobs.length;
  const padding = isNarrow ? pitch / 24 : 14;
  const top = y + 90;

  const card = ({ member }: ScoredMember, rank: number): ReactNode => (
    <Job
      key={member}
      id={`${member} × ${name}`}
      name={member}
      x={rank * pitch + padding}
      y={top + 25}
      width={pitch - 4 - 2 * padding}
      height={30}
      tone={member !== MINE ? 'muted' : carry > 0 ? 'lost' : 'priority'}
      look={member === MINE ? 'filled' : undefined}
    />
  );

  return (
    <>
      <Label x={0} y={y} tone="ink" strong>
        Multiplier {name}
      </Label>
      <Label x={width} y={y} anchor="end" tone={carry > 0 ? 'lost' : 'success'} strong>
        <code>{MINE}</code> {carry > 0 ? 'loses' : 'keeps'} its priority
      </Label>
      <Odometer y={y + 38} {...{ score, multiplier, name, carry }} />
      {[...new Set(priorities)].map((priority) => {
        const x = priorities.indexOf(priority) * pitch;
        const span = (priorities.lastIndexOf(priority) + 1) * pitch - 4 - x;
        return (
          <Fragment key={priority}>
            <Lane x={x} y={top} width={span} height={62} tone="priority" />
            <Item x={x + span / 2} y={top + 4}>
              <Label x={0} y={0} anchor="middle" tone="priority">
                {priority < 10 ? `priority ${priority}` : abbreviate(priority)}
              </Label>
            </Item>
          </Fragment>
        );
      })}
      {isSmall ? (
        jobs.map(card)
      ) : (
        <KeyList name={MAIL.prioritized} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
          {card}
        </KeyList>
      )}
    </>
  );
}
