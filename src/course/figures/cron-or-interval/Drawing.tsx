import { HOUR } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import { toPath, Verdict, type Outcome } from '#ui/drawing/cast/index.ts';
import { KeyList, Label, Path } from '#ui/drawing/index.ts';
import { Clock, Ruler } from '#ui/drawing/scenes/timeline/parts.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { mean, range } from 'd3-array';
import type { ReactNode } from 'react';
import { berlinDay, berlinHour, berlinTime, JUMPS } from './berlin.ts';
import { layOut, weekendOf } from './layout.ts';
import { HALF_HOUR, shownIds, spanOf, type CronOrIntervalActions, type CronOrIntervalState } from './scenario.ts';
import { Schedule } from './Schedule.tsx';

export const HEIGHT = { wide: 424, narrow: 380 };
/** The height of a row's title, in px. */
const TITLE = 26;

/** Path data for a strip that is torn out of the timeline. */
function tear(x: number, top: number, bottom: number): string {
  const edge = range(bottom, top, -7).map((y, index) => ({ x: x - (index % 2 ? 3 : 7), y }));
  return `${toPath([...edge, ...edge.map((point) => ({ ...point, x: point.x + 10 })).toReversed()])}z`;
}

/** When a pattern in UTC runs in Berlin, before and after the clock change. */
function judgeUtc(state: CronOrIntervalState): Outcome {
  const [saturday = 0, sunday = 0] = weekendOf('digest', state);
  const hasShifted = state.now >= sunday;
  const hour = berlinHour(hasShifted ? sunday : saturday);
  const season = hasShifted === (state.change === 'march') ? 'summer' : 'winter';
  return {
    text: `\`digest\` ${hasShifted ? 'shifts to' : 'runs at'} ${hour}`,
    caption: `09:00 UTC is ${hour} in ${season}`,
    tone: 'ink',
  };
}

/** Describes the clock change until `report` has run on Sunday, and then what the change did to it. */
function judge(state: CronOrIntervalState): Outcome {
  if (state.zone === 'utc') return judgeUtc(state);
  const [saturday = 0, sunday = 0] = weekendOf('report', state);
  const [sign, fate] = state.change === 'march' ? ['+', 'skipped'] : ['−', 'repeated'];
  if (state.now < sunday)
    return { text: `1 hour is ${fate}`, caption: `Sunday’s clocks go ${JUMPS[state.change].join(' → ')}`, tone: 'ink' };
  return {
    text: `\`report\` shifts to ${berlinHour(sunday)}`,
    caption: `${berlinHour(saturday)} + ${(sunday - saturday) / HOUR} h ${sign} 1 h ${fate} = ${berlinHour(sunday)}`,
    tone: 'ink',
  };
}

/**
 * On Saturday both jobs run on the 09:00 line, and their successors cross the clock change. Cron changes the length
 * of its wait and lands on Sunday's line. The interval waits 24 hours as always, misses the line, and stays off it.
 */
export function Drawing({
  frame: { state, keys },
  act,
  ...size
}: DrawingProps<CronOrIntervalState, CronOrIntervalActions>): ReactNode {
  const layout = layOut(size, state);
  const { at, mornings, hourWidth, nines, breaks, header, axis, underside, width, isNarrow } = layout;
  const { from, to } = spanOf(state.change);
  const ids = shownIds(state);
  const pitch = (axis - header) / ids.length;
  const ticks = mornings
    .flat()
    .map((time) => ({ time: time / 1000, label: berlinHour(time).slice(0, hourWidth < (isNarrow ? 41 : 47) ? 2 : 5) }));
  return (
    <>
      <Clock
        measures={layout}
        format={(second) => berlinHour(second * 1000)}
        caption={(second) => berlinDay(second * 1000)}
        toLocal={(second) => berlinTime(second * 1000) / 1000}
        drag={{
          min: from / 1000,
          max: to / 1000,
          step: HALF_HOUR / 1000,
          nudge: HOUR / 1000,
          hasTrack: true,
          onChange: (second) => act('now', (second * 1000 - from) / HALF_HOUR),
        }}
      />
      <div aria-hidden="true">
        <Ruler ticks={ticks} measures={layout} />
        <Path d={nines.map((nine) => `M${at(nine)},${axis}V${header + TITLE}`).join('')} dashed instant />
        <Path d={breaks.map((x) => `M${x - 5},${underside - 4}l5,-13m5,0l-5,13`).join('')} tone="ink" instant />
        <Path d={tear(breaks[0]!, header + TITLE, axis)} tone="lost" fill="tint" instant />
        <Label x={breaks[0]!} y={underside + 3} anchor="middle" tone="lost" strong>
          {hourWidth > 70 && width > 720 ? JUMPS[state.change].join('→') : 'DST'}
        </Label>
        {mornings.map((hours) => (
          <Label key={hours[0]} x={mean(hours, at)!} y={underside + 3} anchor="middle" tone="ink" strong>
            {berlinDay(hours[0]!).slice(0, isNarrow ? 3 : undefined)}
          </Label>
        ))}
      </div>
      {ids.map((id, row) => (
        <Schedule
          key={id}
          id={id}
          state={state}
          layout={layout}
          top={header + row * pitch}
          ground={header + (row + 1) * pitch}
        />
      ))}
      <Verdict {...judge(state)} x={width / 2} y={underside + 27} anchor="middle" />
      <KeyList
        name={MAIL.repeat}
        members={keys.sortedSet(MAIL.repeat)}
        marks={(_, rank) => ({ head: rank === 0 })}
        describe={({ score }) => `next run on ${berlinDay(score)} at ${berlinHour(score)}`}
      />
    </>
  );
}
