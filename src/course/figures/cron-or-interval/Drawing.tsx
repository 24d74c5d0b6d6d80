import { HOUR } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import { Arrow, Handle, Job, JOB, KeyList, Label, Lane, Line, Path, Result, type JobState } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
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
const LEFT = 46;
const TOP = 38;
const NIGHT = 88;
const BOTTOM = 326;
export const HEIGHT = 414;
const SERIES = [
  { id: 'digest', rule: `cron ${PATTERNS.digest}`, tone: 'due', side: -1 },
  { id: 'report', rule: `every ${EVERY / HOUR} hours`, tone: 'ink', side: 1 },
] as const;

const edge = (x: number): string[] => range(NIGHT, BOTTOM + 1, 7).map((y, index) => `${x + (index % 2 ? 2 : -2)},${y}`);

/** Path data for a strip torn out of the calendar, from the headings to the bottom. */
function tear(left: number, width: number): string {
  return `M${[...edge(left), ...edge(left + width).toReversed()].join('L')}z`;
}

export function Drawing({ frame: { state, keys }, act, width }: Props): ReactNode {
  const { from } = spanOf(state.change);
  const pitch = (width - LEFT) / DAYS.length;
  const x = (day: number): number => LEFT + (day + 0.5) * pitch;
  const weekend = (id: SchedulerId): number[] => slotsOf(id, state).filter((slot) => DAYS.includes(berlinDay(slot)));
  const hours = [...new Set(SERIES.flatMap(({ id }) => weekend(id).map(berlinHour)))].toSorted();
  const band = scaleBand(hours, [NIGHT + (state.showsBackup ? JOB.height + 6 : 0), BOTTOM]);
  const y = (hour: string): number => band(hour)! + band.bandwidth() / 2;
  const stateOf = (slot: number): JobState => (slot <= state.now ? 'finished' : 'waiting');
  const cardWidth = Math.min(Math.max(pitch / 2, 56), JOB.width);
  const tearWidth = Math.min((pitch - cardWidth) / 2 - 6, 44);
  // A later hour is also further right, so a longer wait has a longer arrow.
  const centre = (day: number, slot: number): number =>
    x(day) + (hours.indexOf(berlinHour(slot)) * tearWidth) / (hours.length - 1);
  const tearCentre = x(0.5) + tearWidth / 2 - 8;
  const isSkipped = state.change === 'march';
  const zone = state.zone === 'utc' ? 'UTC' : 'Berlin';
  const time = `${berlinDay(state.now).slice(0, 3)} ${berlinHour(state.now)}`;
  const midnight = -2 * Number.parseInt(berlinHour(from), 10);
  return (
    <>
      {DAYS.map((name, day) => (
        <Fragment key={name}>
          <Lane x={LEFT + day * pitch + 2} y={TOP} width={pitch - 4} height={NIGHT - TOP - 4} />
          <Line from={{ x: x(day - 0.5), y: NIGHT }} to={{ x: x(day - 0.5), y: BOTTOM }} weight={0.5} />
          <Label x={x(day)} y={TOP + 6} anchor="middle" tone="ink" strong>
            {name}
          </Label>
        </Fragment>
      ))}
      <Label x={x(1)} y={TOP + 24} anchor="middle" tone="lost" strong>
        {isSkipped ? '02:00 → 03:00' : '03:00 → 02:00'}
      </Label>
      <Handle
        label="now"
        text={time}
        {...cronOrInterval.actions.now.params[0]}
        value={(state.now - from) / HALF_HOUR}
        scale={scaleLinear([midnight, midnight + 48], [LEFT, LEFT + pitch])}
        y={0}
        lineTo={TOP + 4}
        width={122}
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
                  state={stateOf(slot)}
                  x={x(day) - cardWidth / 2 - 3}
                  y={NIGHT}
                  width={cardWidth + 6}
                />
              ),
          )}
          <Label x={LEFT} y={BOTTOM + 70} tone="ink" strong>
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
      <Path d={tear(tearCentre - tearWidth / 2, tearWidth)} tone="lost" fill="tint" instant />
      <Result x={tearCentre} y={BOTTOM + 2} anchor="middle" tone="lost">
        1 hour {isSkipped ? 'skipped' : 'repeated'}
      </Result>
      {SERIES.map(({ id, rule, tone, side }, index) => {
        const slots = weekend(id);
        // The two schedules share an hour only when cron uses Berlin time.
        const middle = (slot: number): number =>
          y(berlinHour(slot)) + (state.zone === 'berlin' ? side * (isSkipped ? 25 : -25) : 0);
        return (
          <Fragment key={id}>
            <Label x={LEFT} y={BOTTOM + 34 + index * 18} tone={tone} strong>
              {id}: {rule}
              {id === 'digest' && ` in ${zone}`}
            </Label>
            {slots.map((slot, day) => {
              const previous = slots[day - 1];
              const isUnknown = previous !== undefined && previous > state.now;
              // In UTC, one schedule moves into the other's row, so there is no room for placeholders.
              if (isUnknown && state.zone === 'utc') return null;
              const shown = isUnknown ? runsOf(id, state)[2] : slot;
              const hasDrifted = berlinHour(slot) !== berlinHour(slots[0]!);
              return (
                <Job
                  key={berlinDay(slot)}
                  name={id}
                  detail={isUnknown ? '?' : <b data-tone={hasDrifted ? 'lost' : tone}>{berlinHour(slot)}</b>}
                  state={isUnknown ? 'absent' : stateOf(slot)}
                  isMarked={hasDrifted && !isUnknown && day === 1}
                  x={centre(day, shown) - cardWidth / 2}
                  y={middle(shown) - JOB.height / 2}
                  width={cardWidth}
                />
              );
            })}
            {slots.slice(0, -1).map((slot, day) => {
              const next = slots[day + 1]!;
              const start = { x: centre(day, slot) + cardWidth / 2, y: middle(slot) };
              const end = { x: centre(day + 1, next) - cardWidth / 2 - 4, y: middle(next) };
              // A short, level arrow would be hidden by its label.
              const isAbove = start.y === end.y;
              return (
                slot <= state.now && (
                  <Fragment key={slot}>
                    <Arrow from={start} to={end} curve="horizontal" tone={tone} weight={2} />
                    <Label
                      x={day === 0 ? Math.max(tearCentre, x(0.5)) : (start.x + end.x + 4) / 2}
                      y={(start.y + end.y) / 2 - (isAbove ? 25 : 9)}
                      anchor="middle"
                      tone={tone}
                      strong
                      backdrop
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
