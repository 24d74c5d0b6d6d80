import { formatDuration, formatSeconds } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import { Tray, Worker, WORKER_SIZE } from '#ui/drawing/cast/index.ts';
import { Item, KeyList, Label, TimedPath, TimedText } from '#ui/drawing/index.ts';
import { Ruler, Tag } from '#ui/drawing/scenes/timeline/parts.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { bisectRight, range } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { Calls } from './Calls.tsx';
import { Jobs, latenessBy } from './Jobs.tsx';
import { layOut, TINY_BELOW } from './layout.ts';
import { NOTICEABLE } from './play-minute.ts';
import type { PollOrSleepActions, PollOrSleepState } from './scenario.ts';
import { describeSleeps } from './sleeps.ts';
import { ENDS } from './workers.ts';

export const HEIGHT = { wide: 424, narrow: 380 };
const TICKS = range(OPENS, ENDS + 1, 10_000).map((time) => ({ time, label: formatSeconds(time - OPENS) }));

/**
 * Both workers cross the same minute, and leave a dot for each Redis call. The poller's equal hops overshoot the due
 * times, so each job grows a red tail until the next hop lands. The sleeper's arcs land on them, so its jobs are on time.
 */
export function Drawing(props: DrawingProps<PollOrSleepState, PollOrSleepActions>): ReactNode {
  const { frame, time: playhead, isMidway, ...size } = props;
  const { state, keys, time = ENDS } = frame;
  const { interval, longest, jobs, poller, sleeper } = state;
  const { width, isNarrow } = size;
  const { ruler, lanes } = layOut(size);
  const every = `every ${formatDuration(interval, 'rough')}`;
  const workers = [
    { name: 'Poller', rule: isNarrow ? every : `checks Redis ${every}`, idle: 'reading', run: poller },
    { name: 'Sleeper', rule: isNarrow ? 'until due' : 'sleeps until the head is due', idle: 'asleep', run: sleeper },
  ] as const;
  const column = Math.min(width * 0.25, 124);
  return (
    <>
      <div aria-hidden="true">
        <Ruler ticks={TICKS} measures={ruler} />
      </div>
      {workers.map(({ name, rule, idle, run }, index) => {
        const lane = lanes[index]!;
        const { x, tray, floor, ground } = lane;
        const worst = (now: number): number => Math.max(...jobs.map((job) => latenessBy(now, run, job)));
        const isLate = jobs.some(({ id, due }) => due <= time && run.lateness[id]! > 0);
        const notes = run === sleeper ? describeSleeps(run, jobs, longest) : [];
        const middle = tray.y + tray.height / 2;
        const tally = { y: middle - (isNarrow ? 20 : 23), anchor: 'middle' } as const;
        return (
          <Fragment key={name}>
            <Item {...floor} className="stage-floor" instant />
            <Tray {...tray} />
            <Worker
              x={tray.x + tray.height / 2 + 1}
              y={tray.y + tray.height - 3}
              scale={(tray.height - 8) / WORKER_SIZE.height}
              mood={worst(playhead) >= NOTICEABLE ? 'worried' : idle}
            />
            <Label x={tray.x + tray.height * (width < TINY_BELOW ? 1 : 1.2)} y={middle - 18}>
              <b data-tone="ink">{name}</b>
              <br />
              {rule}
            </Label>
            <Label {...tally} x={width - 12 - column * (width < TINY_BELOW ? 1.65 : 1.5)} tone="ink">
              <Tag tone="ink" isLarge>
                <TimedText text={(now) => String(bisectRight(run.sent, now))} />
              </Tag>
              <b aria-hidden="true">•</b> {width < TINY_BELOW ? 'calls' : 'Redis calls'}
            </Label>
            <Label {...tally} x={width - 12 - column / 2} tone={isLate ? 'lost' : 'success'}>
              <Tag tone={isLate ? 'lost' : 'success'} isLarge>
                <TimedText text={(now) => formatDuration(worst(now), 'rough')} />
              </Tag>
              late at worst
            </Label>
            {isMidway && (
              <TimedPath
                d={(now) => `M${x(now)},${floor.y}l-6,${(ground - floor.y) * 0.6}h12z`}
                tone="due"
                fill="solid"
              />
            )}
            <Calls run={run} lane={lane} notes={notes.filter(({ from }) => from <= time)} />
            <Jobs jobs={jobs} run={run} time={time} lane={lane} />
          </Fragment>
        );
      })}
      <KeyList name={MAIL.delayed} members={keys.sortedSet(MAIL.delayed)} marks={(_, rank) => ({ head: rank === 0 })} />
    </>
  );
}
