import { MAIL } from '#emq/keys.ts';
import { SCORES_PER_TIER, unpackPrioritized } from '#emq/scores.ts';
import type { ScoredMember } from '#redis/index.ts';
import { Bar, Dot, Handle, Job, KeyList, Label, Lane, Line, priorityTone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { ordinal } from '#ui/words.ts';
import { scaleBand, scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import {
  COUNTER_BITS,
  MINE,
  SMALL_MULTIPLIER,
  TIER_BITS,
  type PackBitsActions,
  type PackBitsState,
} from './scenario.ts';

export const HEIGHT = 404;
/** The top of each number line's priority bands. */
const CRAMPED_Y = 62;
const ROOMY_Y = 274;
const BAND_HEIGHT = 40;
const PRIORITIES = [1, 2, 3];
/** In priorities. Scores beyond either end are drawn at that end. */
const DOMAIN = [0.92, 4.08];

export function Drawing({ frame, act, width, isNarrow }: DrawingProps<PackBitsState, PackBitsActions>): ReactNode {
  const { tier, counter, score, cramped } = frame.state;
  const members = frame.keys.sortedSet(MAIL.prioritized);
  const priorities = new Map(members.map((job) => [job.member, unpackPrioritized(job.score).tier]));
  const x = scaleLinear(DOMAIN, [0, width]).clamp(true);
  const slots = scaleBand(members.keys(), [0, width]).paddingInner(isNarrow ? 0.07 : 0.12);
  const handlePriority = PRIORITIES.includes(tier) ? tier : 1;
  const maxArrival = (PRIORITIES.length + 1 - handlePriority) * SMALL_MULTIPLIER - 1;

  function bands(y: number, multiplier: number): ReactNode {
    return PRIORITIES.map((priority) => (
      <Fragment key={priority}>
        <Lane x={x(priority)} y={y} width={x(2) - x(1) - 2} height={BAND_HEIGHT} tone={priorityTone(priority)} />
        <Label x={x(priority + 0.5)} y={y + 1} anchor="middle" tone={priorityTone(priority)}>
          <b>Priority {priority}</b>
          <br />
          {multiplier === SMALL_MULTIPLIER
            ? `${priority * multiplier}–${(priority + 1) * multiplier - 1}`
            : isNarrow
              ? '2³² scores'
              : '4.3 billion scores'}
        </Label>
      </Fragment>
    ));
  }

  function card(job: ScoredMember, rank: number, y: number, multiplier: number): ReactNode {
    const priority = priorities.get(job.member)!;
    const isMine = job.member === MINE;
    const hasOverflowed = isMine && counter >= multiplier;
    const tone = hasOverflowed ? 'lost' : priorityTone(priority);
    const point = { x: x(job.score / multiplier), y: y + BAND_HEIGHT + 3 };
    const top = point.y + 42;
    return (
      <Fragment key={job.member}>
        {isMine && (
          <Bar
            x={x(priority)}
            y={point.y - 3}
            width={point.x - x(priority)}
            height={6}
            instant
            tone={hasOverflowed ? 'lost' : 'arrival'}
          />
        )}
        <Line
          from={point}
          to={{ x: slots(rank)! + slots.bandwidth() / 2, y: top }}
          curve="vertical"
          tone={tone}
          weight={isMine ? 3 : 1}
          instant={isMine}
        />
        <Dot {...point} tone={tone} radius={isMine ? 6 : 3} instant />
        <Job
          name={job.member}
          detail={String(job.score).length <= (isNarrow ? 5 : 11) ? String(job.score) : ordinal(rank + 1)}
          x={slots(rank)!}
          y={top}
          width={slots.bandwidth()}
          tone={tone}
          look={isMine ? 'filled' : undefined}
          badge={hasOverflowed && !isNarrow ? 'overflow' : undefined}
        />
      </Fragment>
    );
  }

  function formula(y: number, multiplier: string, result: number): ReactNode {
    return (
      <Label x={0} y={y} tone="ink">
        <b>Multiplier {multiplier}</b>
        {(!isNarrow || (tier < 10 && counter < 10_000)) && (
          <>
            : <b data-tone={priorityTone(tier)}>{tier}</b> × {multiplier} + <b data-tone="arrival">{counter}</b>
          </>
        )}
        {!isNarrow && ` = ${result}`}
      </Label>
    );
  }

  return (
    <>
      {formula(0, String(SMALL_MULTIPLIER), tier * SMALL_MULTIPLIER + counter)}
      {!isNarrow && (
        <Label x={width} y={0} anchor="end">
          Jobs run left to right
        </Label>
      )}
      {bands(CRAMPED_Y, SMALL_MULTIPLIER)}
      <Handle
        label="Arrival of mine"
        text={String(counter)}
        value={Math.min(counter, maxArrival)}
        min={1}
        max={maxArrival}
        scale={scaleLinear([0, SMALL_MULTIPLIER], [x(handlePriority), x(handlePriority + 1)])}
        y={CRAMPED_Y - 36}
        width={counter < 10_000 ? 118 : 170}
        onChange={(value) => act('counter', value)}
      >
        arrival {counter}
      </Handle>
      {cramped.map((job, rank) => card(job, rank, CRAMPED_Y, SMALL_MULTIPLIER))}
      <Line from={{ x: 0, y: ROOMY_Y - 68 }} to={{ x: width, y: ROOMY_Y - 68 }} weight={0.5} />
      {formula(ROOMY_Y - 54, '2³²', score)}
      <Label x={0} y={ROOMY_Y - 32}>
        {TIER_BITS} bits for the priority, {COUNTER_BITS} for the arrival
      </Label>
      {bands(ROOMY_Y, SCORES_PER_TIER)}
      <KeyList name={MAIL.prioritized} members={members} marks={(_, rank) => ({ head: rank === 0 })}>
        {(job, rank) => card(job, rank, ROOMY_Y, SCORES_PER_TIER)}
      </KeyList>
    </>
  );
}
