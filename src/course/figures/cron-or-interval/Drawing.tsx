import { HOUR } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import { Arrow, Handle, Job, JOB, KeyList, Label, Lane, Line } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleBand, scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { berlinDay, berlinHour } from './berlin.ts';
import {
  cronOrInterval,
  HALF_HOUR,
  runsOf,
  slotsOf,
  spanOf,
  type CronOrIntervalActions,
  type CronOrIntervalState,
  type SchedulerId,
} from './scenario.ts';
import { EVERY, PATTERNS } from './schedulers.ts';

type Props = DrawingProps<CronOrIntervalState, CronOrIntervalActions>;

const DAYS = ['Saturday', 'Sunday', 'Monday'];
const LEFT = 42;
const TOP = 38;
const NIGHT = 86;
const BOTTOM = 348;
export const HEIGHT = { wide: 396, narrow: 416 };
const SERIES = [
  { id: 'digest', rule: `cron ${PATTERNS.digest}`, tone: 'due', side: -1 },
  { id: 'report', rule: `every ${EVERY / HOUR} hours`, tone: 'arrival', side: 1 },
] as const;

export function Drawing({ frame: { state, keys }, act, width, isNarrow }: Props): ReactNode {
  const { from } = spanOf(state.change);
  const pitch = (width - LEFT) / DAYS.length;
  const x = (day: number): number => LEFT + (day + 0.5) * pitch;
  const weekend = (id: SchedulerId): number[] => slotsOf(id, state).filter((slot) => DAYS.includes(berlinDay(slot)));
  const hours = [...new Set(SERIES.flatMap(({ id }) => weekend(id).map(berlinHour)))].toSorted();
  const band = scaleBand(hours, [NIGHT + (state.showsBackup ? JOB.height + 6 : 0), BOTTOM]);
  const y = (hour: string): number => band(hour)! + band.bandwidth() / 2;
  const drift = state.change === 'march' ? 1 : -1;
  const cardWidth = isNarrow ? 56 : JOB.width;
  const zone = state.zone === 'utc' ? 'UTC' : 'Berlin';
  const time = `${berlinDay(state.now).slice(0, 3)} ${berlinHour(state.now)}`;
  const midnight = -2 * Number.parseInt(berlinHour(from), 10);
  return (
    <>
      {DAYS.map((name, day) => (
        <Fragment key={name}>
          <Lane x={LEFT + day * pitch + 2} y={TOP} width={pitch - 4} height={BOTTOM - TOP} />
          <Label x={x(day)} y={TOP + 6} anchor="middle" tone="ink" strong>
            {name}
          </Label>
        </Fragment>
      ))}
      <Label x={x(1)} y={TOP + 24} anchor="middle" tone="ink">
        {isNarrow ? 'DST' : 'clocks change by'} {state.change === 'march' ? '+1 h' : '−1 h'}
      </Label>
      <Handle
        label="now"
        text={time}
        {...cronOrInterval.actions.now.params[0]}
        value={(state.now - from) / HALF_HOUR}
        scale={scaleLinear([midnight, midnight + 48], [LEFT, LEFT + pitch])}
        y={0}
        lineTo={TOP + 4}
        width={108}
        onChange={(value) => act('now', value)}
      >
        {time}
      </Handle>
      <Label x={0} y={TOP + 6}>
        Berlin
        <br />
        time
      </Label>
      {state.showsBackup && (
        <>
          <Label x={0} y={NIGHT + 13} tone="ink" strong>
            night
          </Label>
          {weekend('backup').map(
            (slot, day) =>
              slot <= runsOf('backup', state)[2] && (
                <Job
                  key={slot}
                  name="backup"
                  detail={berlinHour(slot)}
                  look={slot <= state.now ? 'filled' : undefined}
                  x={x(day) - cardWidth / 2 - 3}
                  y={NIGHT}
                  width={cardWidth + 6}
                />
              ),
          )}
          <Label x={LEFT} y={BOTTOM + (isNarrow ? 48 : 28)} tone="ink" strong>
            backup: cron {PATTERNS.backup} in {zone}
          </Label>
        </>
      )}
      {hours.map((hour) => (
        <Fragment key={hour}>
          <Line from={{ x: LEFT, y: band(hour)! }} to={{ x: width, y: band(hour)! }} weight={0.5} />
          <Label x={0} y={y(hour) - 9} tone="ink" strong>
            {hour}
          </Label>
        </Fragment>
      ))}
      {SERIES.map(({ id, rule, tone, side }, index) => {
        const slots = weekend(id);
        // The two schedules share an hour only when cron uses Berlin time.
        const middle = (slot: number): number =>
          y(berlinHour(slot)) + (state.zone === 'berlin' ? side * drift * 25 : 0);
        return (
          <Fragment key={id}>
            <Label
              x={LEFT + (isNarrow ? 0 : index * 240)}
              y={BOTTOM + 8 + (isNarrow ? index * 20 : 0)}
              tone={tone}
              strong
            >
              {id}: {rule}
              {id === 'digest' && ` in ${zone}`}
            </Label>
            {slots.map((slot, day) => {
              const previous = slots[day - 1];
              const card = { x: x(day) - cardWidth / 2, width: cardWidth };
              const isUnknown = previous !== undefined && previous > state.now;
              // In UTC, one schedule moves into the other's row, so there is no room for placeholders.
              if (isUnknown && state.zone === 'utc') return null;
              if (isUnknown)
                return (
                  <Job
                    key={berlinDay(slot)}
                    name={id}
                    detail="?"
                    look="ghost"
                    tone="muted"
                    {...card}
                    y={middle(runsOf(id, state)[2]) - JOB.height / 2}
                  />
                );
              return (
                <Job
                  key={berlinDay(slot)}
                  name={id}
                  detail={berlinHour(slot)}
                  tone={tone}
                  look={slot <= state.now ? 'filled' : undefined}
                  {...card}
                  y={middle(slot) - JOB.height / 2}
                />
              );
            })}
            {slots.slice(0, -1).map((slot, day) => {
              const next = slots[day + 1]!;
              const start = { x: x(day) + cardWidth / 2, y: middle(slot) };
              const end = { x: x(day + 1) - cardWidth / 2 - 2, y: middle(next) };
              // A short, level arrow would be hidden by its label.
              const isAbove = isNarrow && start.y === end.y;
              return (
                slot <= state.now && (
                  <Fragment key={slot}>
                    <Arrow from={start} to={end} curve="horizontal" tone={tone} weight={2} />
                    <Label
                      x={x(day + 0.5) - (isNarrow ? 0 : 3)}
                      y={(start.y + end.y) / 2 - (isAbove ? 23 : 9)}
                      anchor="middle"
                      tone={tone}
                      strong
                      backdrop={!isAbove}
                    >
                      {(next - slot) / HOUR}
                      {pitch - cardWidth > 34 && ' '}h
                    </Label>
                  </Fragment>
                )
              );
            })}
          </Fragment>
        );
      })}
      <KeyList name={MAIL.repeat} members={keys.sortedSet(MAIL.repeat)} marks={(_, rank) => ({ head: rank === 0 })} />
    </>
  );
}
