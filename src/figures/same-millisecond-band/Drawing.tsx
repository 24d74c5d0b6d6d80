import { MAIL } from '#emq/keys.ts';
import { SCORES_PER_MS } from '#emq/scores.ts';
import { Actor, Arrow, Bar, Job, KeyList, Label, Lane, Line, Path, Score, Slot, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { clockTime, count, ordinal } from '#ui/words.ts';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { DUE, jobName, NAMES, slotOf, type BandActions, type BandState } from './scenario.ts';
import { occupiedRuns, slotsAtTop } from './slots.ts';

export const HEIGHT = { wide: 336, narrow: 410 };
const VISIBLE_SLOTS = 7;
const VISIBLE_TIES = 2;
const LAST_SLOT = SCORES_PER_MS - 1;

export function Drawing({
  frame: { state, keys },
  act,
  width,
  height,
  isNarrow,
}: DrawingProps<BandState, BandActions>): ReactNode {
  const jobs = keys.sortedSet(MAIL.delayed);
  const slots = slotsAtTop(jobs, VISIBLE_SLOTS);
  const first = slots[0]!.slot;
  const highest = jobs.length > 0 ? slotOf(jobs.at(-1)!.score) : -1;
  const next = Math.min(highest + 1, LAST_SLOT);
  const ties = slots.at(-1)!.members;
  const lane = isNarrow ? { y: 76, height: 278 } : { y: 110, height: 142 };
  const pitch = (width - 10) / VISIBLE_SLOTS;
  const cell = (slot: number, tie = 0): Rect =>
    isNarrow
      ? {
          x: 92 + 82 * tie,
          y: lane.y + 30 + 35 * (slot - first),
          width: slot === LAST_SLOT && ties.length > 1 ? 78 : 160,
          height: 29,
        }
      : {
          x: 7 + pitch * (slot - first),
          y: lane.y + 36 + 31 * tie,
          width: pitch - 4,
          height: slot === LAST_SLOT && ties.length > 1 ? 27 : 58,
        };
  const target = cell(next);
  const producerLeft = isNarrow ? 0 : width / 2 - 145;
  const waiting = { x: isNarrow ? width - 98 : producerLeft + 192, y: 9 };
  const rule = highest < 0 ? 'empty, so slot 0' : `highest is ${highest}, so slot ${next}`;
  const tone = highest === LAST_SLOT ? 'lost' : 'arrival';
  const entry = { x: 258, y: target.y + 14 };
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
      <Job key={state.added} name={jobName(state.added)} look="ghost" order={3} {...waiting} />
      <Path
        d={`M8,${lane.y + lane.height}H${width - 8}L${strip(first + VISIBLE_SLOTS)},${stripTop}H${strip(first)}Z`}
        fill="tint"
        weight={0.5}
      />
      <Lane x={0} width={width} {...lane} tone="due" label={`All due at ${clockTime(DUE)}.000`} />
      {isNarrow ? (
        <>
          <Line from={{ x: width - 12, y: 44 }} to={{ x: width - 12, y: entry.y }} tone={tone} weight={2} order={3} />
          <Arrow from={{ x: width - 12, y: entry.y }} to={entry} tone={tone} weight={2} order={3} />
        </>
      ) : (
        <Arrow
          from={{ x: waiting.x + 44, y: 44 }}
          to={{ x: target.x + target.width / 2, y: next < 2 ? lane.y : target.y - 4 }}
          curve="vertical"
          tone={tone}
          weight={2}
          order={3}
        />
      )}
      <Label x={isNarrow ? width - 20 : waiting.x + 28} y={51} anchor="end" tone={tone} strong backdrop>
        {highest === LAST_SLOT ? `full, so slot ${LAST_SLOT} again` : rule}
      </Label>
      {slots.map(({ slot, members, isHole }) => {
        const box = cell(slot);
        return (
          <Fragment key={slot}>
            <Score
              {...(isNarrow ? { x: 8, y: box.y + 1, width: 78 } : { x: box.x, y: lane.y + 104, width: box.width })}
              fields={[
                {
                  name: slot < 100 ? '' : 'slot',
                  value: slot < 100 ? `slot ${slot}` : slot,
                  tone: members.length > 0 ? 'arrival' : 'muted',
                },
              ]}
            />
            {members.length === 0 && <Slot {...box} tone={slot === next ? 'arrival' : undefined} />}
            {isHole && (
              <Label x={box.x + box.width / 2} y={box.y + box.height / 2 - 9} anchor="middle" tone="lost">
                skipped
              </Label>
            )}
          </Fragment>
        );
      })}
      <KeyList
        name={MAIL.delayed}
        label="Jobs in the highest slots"
        members={slots.flatMap(({ members }) => members.slice(0, VISIBLE_TIES))}
        marks={(job) => ({ head: job === jobs[0] })}
      >
        {(job) => {
          const { member, score } = job;
          const isTied = ties.length > 1 && ties.includes(job);
          return (
            <Job
              name={member}
              detail={!isNarrow && !isTied && `${first < 90 ? 'runs ' : ''}${ordinal(jobs.indexOf(job) + 1)}`}
              {...cell(slotOf(score), isTied ? ties.indexOf(job) : 0)}
              from={waiting}
              tone={isTied ? 'lost' : 'due'}
              look={member === jobName(state.added - 1) ? 'filled' : undefined}
              press={
                NAMES.includes(member) ? { label: `Remove ${member}`, onPress: () => act('remove', member) } : undefined
              }
            />
          );
        }}
      </KeyList>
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
        {count(jobs.length, 'job')} in {SCORES_PER_MS} slots{ties.length > 1 && `, ${ties.length} tied`}
      </Label>
      <Label x={width} y={height - 18} anchor="end">
        {LAST_SLOT}
      </Label>
    </>
  );
}
