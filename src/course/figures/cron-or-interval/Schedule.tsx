import { HOUR } from '#lib/time.ts';
import { Job, JOB_SIZE, useLanded } from '#ui/drawing/cast/index.ts';
import { Arrow, Label, Path } from '#ui/drawing/index.ts';
import { Tag } from '#ui/drawing/scenes/timeline/parts.ts';
import { pairs } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import { berlinDay, berlinHour } from './berlin.ts';
import { weekendOf, type Layout } from './layout.ts';
import { runsOf, type CronOrIntervalState, type SchedulerId } from './scenario.ts';
import { EVERY, PATTERNS } from './schedulers.ts';

/** The local time at which each job is meant to run. */
const INTENDED = { digest: '09:00', report: '09:00', backup: '02:30' };

interface ScheduleProps {
  readonly id: SchedulerId;
  readonly state: CronOrIntervalState;
  readonly top: number;
  readonly ground: number;
  readonly layout: Layout;
}

/** One scheduler's row: its runs so far, its pending job, and the waits between them. */
export function Schedule({ id, state, top, ground, layout }: ScheduleProps): ReactNode {
  const { at, width, tray, jobScale } = layout;
  const slots = weekendOf(id, state).filter((slot) => slot <= runsOf(id, state)[2]);
  const landed = useLanded(slots.length);
  const scale = state.showsBackup ? Math.min(jobScale, (ground - top - 46) / JOB_SIZE.height) : jobScale;
  const half = (JOB_SIZE.width * scale) / 2;
  const arrowY = ground - half * 0.65;
  const rule =
    id === 'report'
      ? `every ${EVERY / HOUR} hours`
      : `cron ${PATTERNS[id]} in ${state.zone === 'utc' ? 'UTC' : 'Berlin'}`;
  return (
    <>
      <Path d={`M0,${ground}H${width}`} instant />
      <Label x={tray.x} y={top + 6}>
        <Tag tone="ink">
          <b>{id}:</b> {rule}
        </Tag>
      </Label>
      <p className="visually-hidden">
        {slots
          .map((slot) => `${slot > state.now ? 'due' : 'ran'} on ${berlinDay(slot)} at ${berlinHour(slot)}`)
          .join(', ')}
      </p>
      <div aria-hidden="true">
        {pairs(slots).map(([from, to], index) => (
          <Fragment key={to}>
            <Arrow
              from={{ x: at(from) + half + 3, y: arrowY }}
              to={{ x: at(to) - half - 3, y: arrowY }}
              weight={2.5}
              instant
              tone="due"
            />
            {index + 1 < landed && (
              <Label x={(at(from) + at(to)) / 2} y={arrowY - 23} anchor="middle" strong>
                <Tag tone="due">{(to - from) / HOUR} h</Tag>
              </Label>
            )}
          </Fragment>
        ))}
      </div>
      {slots.map((slot, day) => {
        const hasShifted = berlinHour(slot) !== INTENDED[id];
        const isPending = slot > state.now;
        return (
          <Job
            key={slot}
            name={id}
            x={at(slot)}
            y={ground - 1}
            scale={scale}
            state={isPending ? 'waiting' : 'finished'}
            move={
              isPending && day > 0
                ? { ms: 500, from: { x: at(slots[day - 1]!) + half, scale: 0.3, opacity: 0 } }
                : { isCut: true }
            }
            label=""
            detail={
              day < landed && (
                <Tag tone={hasShifted ? 'lost' : 'ink'} isLarge={!state.showsBackup && layout.hourWidth > 40}>
                  <b>{berlinHour(slot)}</b>
                </Tag>
              )
            }
          />
        );
      })}
    </>
  );
}
