import { formatDuration } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import { Axis, grid, KeyList, Result, TimedText, Worker, type Mood } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { bisectRight, range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { NOTICEABLE } from './play-minute.ts';
import { describeSleeps } from './sleeps.ts';
import { worstLateness, type PollOrSleepActions, type PollOrSleepState } from './scenario.ts';
import { stateAt, Timeline } from './Timeline.tsx';
import { ENDS, type PlannedJob, type Run } from './workers.ts';

export const HEIGHT = { wide: 420, narrow: 380 };
const AXIS_HEIGHT = 26;
const WORKER_HEIGHT = 54;

/** The longest that any job has been overdue by `now`, in ms. */
function latenessBy(now: number, run: Run, jobs: readonly PlannedJob[]): number {
  if (now >= ENDS) return worstLateness(run);
  return Math.max(0, ...jobs.map(({ id, due }) => Math.min(Math.floor(now - due), run.lateness[id]!)));
}

/** The same minute for both workers, on one fixed time axis. */
export function Drawing({
  frame: { state, keys, time = ENDS },
  width,
  height,
  isNarrow,
}: DrawingProps<PollOrSleepState, PollOrSleepActions>): ReactNode {
  const { interval, longest, jobs, poller, sleeper } = state;
  const x = scaleLinear([OPENS, ENDS], [8, width - 14]);
  const lane = grid({ x: 0, y: 0, width, height: height - AXIS_HEIGHT }, { rows: 2, gap: 6 });
  const every = `every ${formatDuration(interval, 'rough')}`;
  const statuses = isNarrow
    ? [every, 'until due']
    : [`checks Redis ${every}`, `sleeps until due, ${longest} s at most`];
  const workers = [
    { name: 'Poller', idle: 'reading', run: poller },
    { name: 'Sleeper', idle: 'asleep', run: sleeper },
  ] as const;

  function moodOf(run: Run, idle: Mood): Mood {
    if (latenessBy(time, run, jobs) >= NOTICEABLE) return 'worried';
    return jobs.some((job) => stateAt(time, run, job) === 'running') ? 'awake' : idle;
  }

  return (
    <>
      <KeyList name={MAIL.delayed} members={keys.sortedSet(MAIL.delayed)} marks={(_, rank) => ({ head: rank === 0 })} />
      {workers.map(({ name, idle, run }, index) => {
        const box = lane(index);
        const isLate = jobs.some(({ id, due }) => due <= time && run.lateness[id]! > 0);
        return (
          <Fragment key={name}>
            <Worker name={name} status={statuses[index]} mood={moodOf(run, idle)} {...box} height={WORKER_HEIGHT} />
            <Result
              x={width - Math.max(94, width * 0.3)}
              y={box.y + 3}
              anchor="end"
              caption={width < 330 ? 'calls' : 'Redis calls'}
            >
              <TimedText text={(now) => String(bisectRight(run.sent, now))} />
            </Result>
            <Result x={width - 8} y={box.y + 3} anchor="end" tone={isLate ? 'lost' : 'ink'} caption="late at worst">
              <TimedText text={(now) => formatDuration(latenessBy(now, run, jobs), 'rough')} />
            </Result>
            <Timeline
              {...{ run, jobs, x, time }}
              notes={run === sleeper ? describeSleeps(run, jobs, longest) : []}
              top={box.y + WORKER_HEIGHT}
              height={box.height - WORKER_HEIGHT}
            />
          </Fragment>
        );
      })}
      <Axis
        scale={x}
        y={height - AXIS_HEIGHT}
        ticks={range(OPENS, ENDS + 1, 10_000)}
        format={(ms) => `${(ms - OPENS) / 1000} s`}
      />
    </>
  );
}
