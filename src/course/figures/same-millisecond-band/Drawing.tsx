import { MAIL, SCORES_PER_MS } from '#engine/queue/index.ts';
import { Actor, Arrow, Bar, Job, KeyList, Label, Lane, Line, Path, Score, Slot, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { clockTime, count, ordinal } from '#lib/words.ts';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { DUE, jobName, NAMES, slotOf, type BandActions, type BandState } from './scenario.ts';
import { occupiedRuns, pileOf, slotsAtTop } from './slots.ts';

export const HEIGHT = { wide: 350, narrow: 410 };
const VISIBLE_SLOTS = 7;
const VISIBLE_TIES = 3;
const LAST_SLOT = SCORES_PER_MS - 1;

export function Drawing({
  frame: { state, keys },
  act,
  width,
  height,
  isNarrow,
}: DrawingProps<BandState, BandActions>): ReactNode {
  const jobs = keys.sortedSet(MAIL.delayed);
  const newest = jobName(state.added - 1);
  const ties = jobs.filter(({ score }) => slotOf(score) === LAST_SLOT);
  const pile = pileOf(ties, newest, VISIBLE_TIES);
  // On a phone the pile takes rows from the other slots.
  const slots = slotsAtTop(jobs, VISIBLE_SLOTS - (isNarrow ? Math.max(pile.length - 1, 0) : 0));
  const first = slots[0]!.slot;
  const highest = jobs.length > 0 ? slotOf(jobs.at(-1)!.score) : -1;
  const next = Math.min(highest + 1, LAST_SLOT);
  const lane = isNarrow ? { y: 76, height: 278 } : { y: 110, height: 158 };
  const pitch = (width - 10) / VISIBLE_SLOTS;
  const cell = (slot: number, tie = 0): Rect => {
    if (isNarrow) return { x: 92, y: lane.y + 32 + 35 * (slot - first + tie), width: width - 132, height: 28 };
    const isPiled = slot === LAST_SLOT && pile.length > 1;
    const bottom = lane.y + 112 - 35 * tie;
    const cardHeight = isPiled ? 28 : 62;
    return { x: 8 + pitch * (slot - first), y: bottom - cardHeight, width: pitch - 8, height: cardHeight };
  };
  const target = cell(next, next === LAST_SLOT ? Math.max(pile.length - 1, 0) : 0);
  const producerLeft = isNarrow ? 0 : width / 2 - 145;
  const waiting = { x: isNarrow ? width - 98 : producerLeft + 192, y: 9 };
  const rule = highest < 0 ? 'empty, so it gets 0' : `highest is ${highest}, so it gets ${next}`;
  const tone = highest === LAST_SLOT ? 'lost' : 'arrival';
  const entry = { x: width - 32, y: target.y + 14 };
  const strip = scaleLinear([0, SCORES_PER_MS], [0, width - 2]);
  const stripTop = height - 36;
  return (
    <>
      <Actor
        kind="server"
        name="Producer"
        status="adds next:"
        inline
        x={producerLeft}
        y={0}
        width={isNarrow ? width : 290}
        height={44}
      />
      <Job key={state.added} name={jobName(state.added)} look="ghost" {...waiting} />
      <Path
        d={`M8,${lane.y + lane.height}H${width - 8}L${strip(first + slots.length)},${stripTop}H${strip(first)}Z`}
        fill="tint"
        weight={0.5}
      />
      <Lane x={0} width={width} {...lane} tone="due" label={`Tie-breakers for ${clockTime(DUE)}.000`} />
      {isNarrow ? (
        <>
          <Line from={{ x: width - 12, y: 44 }} to={{ x: width - 12, y: entry.y }} tone={tone} weight={2} />
          <Arrow from={{ x: width - 12, y: entry.y }} to={entry} tone={tone} weight={2} />
        </>
      ) : (
        <Arrow
          from={{ x: waiting.x + 44, y: 44 }}
          to={{ x: target.x + target.width / 2, y: next < 2 ? lane.y : target.y - 4 }}
          curve="vertical"
          tone={tone}
          weight={2}
        />
      )}
      <Label x={isNarrow ? width - 20 : waiting.x + 28} y={51} anchor="end" tone={tone} strong backdrop>
        {highest === LAST_SLOT ? `full, so it gets ${LAST_SLOT} again` : rule}
      </Label>
      {slots.map(({ slot, members, isHole }) => {
        const box = cell(slot);
        return (
          <Fragment key={slot}>
            <Score
              {...(isNarrow ? { x: 8, y: box.y + 1, width: 78 } : { x: box.x, y: lane.y + 122, width: box.width })}
              fields={[{ name: 'tie-breaker', value: slot, tone: members.length > 0 ? 'arrival' : 'muted' }]}
            />
            {members.length === 0 && <Slot {...box} tone={slot === next ? 'arrival' : undefined} />}
            {isHole && (
              <Label x={box.x + box.width / 2} y={box.y + box.height / 2 - 9} anchor="middle">
                not reused
              </Label>
            )}
          </Fragment>
        );
      })}
      <KeyList
        name={MAIL.delayed}
        label="Jobs with the highest tie-breakers"
        members={slotsAtTop(jobs, VISIBLE_SLOTS).flatMap(({ slot, members }) => (slot === LAST_SLOT ? pile : members))}
        marks={(job) => ({ head: job === jobs[0] })}
      >
        {(job) => {
          const { member, score } = job;
          if (slotOf(score) < first) return null;
          const isTied = ties.length > 1 && ties.includes(job);
          return (
            <Job
              name={member}
              detail={!isNarrow && first < 90 && `runs ${ordinal(jobs.indexOf(job) + 1)}`}
              {...cell(slotOf(score), isTied ? pile.indexOf(job) : 0)}
              from={waiting}
              tone={isTied ? 'lost' : 'due'}
              look={member === newest ? 'filled' : undefined}
              press={
                NAMES.includes(member)
                  ? { label: `Remove ${member}`, icon: 'close', onPress: () => act('remove', member) }
                  : undefined
              }
            />
          );
        }}
      </KeyList>
      {ties.length > 1 && (
        <Label
          {...(isNarrow
            ? { x: 47, y: cell(LAST_SLOT, 1).y + 5, anchor: 'middle', width: 72 }
            : { x: target.x - 8, y: lane.y + 18, anchor: 'end' })}
          tone="lost"
          strong
        >
          {ties.length} tied{ties.length > pile.length && `, ${pile.length}\u00a0shown`}
        </Label>
      )}
      <Path d={`M0,${stripTop}H${width}v12H0z`} fill="tint" weight={0.5} instant />
      {occupiedRuns(jobs).map((run) => (
        <Bar
          key={run.first}
          x={strip(run.first)}
          y={stripTop}
          width={strip(run.last - run.first) + 2}
          height={12}
          tone="arrival"
        />
      ))}
      <Label x={0} y={height - 18}>
        0
      </Label>
      <Label x={width / 2} y={height - 18} anchor="middle">
        {count(jobs.length, 'job')}, {SCORES_PER_MS} tie-breakers
      </Label>
      <Label x={width} y={height - 18} anchor="end">
        {LAST_SLOT}
      </Label>
    </>
  );
}
