import { MAIL } from '#emq/keys.ts';
import { fireTime } from '#emq/scores.ts';
import { Axis, Dot, Handle, Job, KeyList, Label, Line, Worker, stackRows, useStage } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, duration, roughly } from '#ui/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { worstLateness, type PollOrSleepActions, type PollOrSleepState } from './scenario.ts';
import { Timeline } from './Timeline.tsx';
import { ENDS, MINUTE, type Run } from './workers.ts';

export const HEIGHT = { wide: 398, narrow: 428 };
const CARD = { width: 72, pitch: 29, top: 18 };
const POLLER_HEIGHT = 156;
const SLEEPER_HEIGHT = 120;

export function Drawing({
  frame: { state, keys },
  act,
  width,
  height,
  isNarrow,
}: DrawingProps<PollOrSleepState, PollOrSleepActions>): ReactNode {
  const { interval, jobs, poller, sleeper } = state;
  const x = scaleLinear([OPENS, ENDS], [14, width - 14]).clamp(true);
  const sleeperTop = height - SLEEPER_HEIGHT;
  const pollerTop = sleeperTop - POLLER_HEIGHT - 8;
  const axis = pollerTop - 30;
  const cardWidth = isNarrow ? CARD.width : Math.min(CARD.width, width / 8);
  const lefts = jobs.map(({ due }) => Math.max(x(due) - cardWidth / 2, 0));
  const rows = stackRows(lefts, cardWidth + 1);
  const tops = rows.map((row) => axis - 7 - CARD.pitch * (row + 1));
  const hidden = tops.filter((top) => top < CARD.top).length;
  return (
    <>
      <Axis scale={x} y={axis} ticks={range(OPENS, ENDS + 1, 10_000)} format={(ms) => `${(ms - OPENS) / 1000} s`} />
      <Label x={0} y={0}>
        Jobs at their due times{hidden > 0 && ` (${hidden} not shown)`}
      </Label>
      <KeyList name={MAIL.delayed} members={keys.sortedSet(MAIL.delayed)} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, score }) => {
          const index = jobs.findIndex(({ id }) => id === member);
          const dot = { x: x(fireTime(score)), y: axis };
          return (
            tops[index]! >= CARD.top && (
              <>
                <Line from={{ ...dot, y: tops[index]! + 2 }} to={dot} tone="due" />
                <Dot {...dot} radius={4} tone="due" />
                <Job name={member} x={lefts[index]!} y={tops[index]!} width={cardWidth} tone="due" />
              </>
            )
          );
        }}
      </KeyList>
      <Worker
        name="Poller"
        status="asks Redis at every tick"
        inline
        x={0}
        y={pollerTop}
        width={width}
        height={POLLER_HEIGHT}
      />
      <Timeline run={poller} jobs={jobs} x={x} y={pollerTop + 62} />
      <Handle
        label="Time between polls"
        text={duration(interval)}
        value={interval}
        min={250}
        max={MINUTE}
        step={250}
        scale={scaleLinear([0, MINUTE], x.range())}
        y={pollerTop + 76}
        lineTo={pollerTop + 62}
        onChange={(ms) => act('poll', ms)}
      >
        every {roughly(interval)}
      </Handle>
      <Totals run={poller} y={pollerTop + POLLER_HEIGHT - 45} />
      <Worker
        name="Sleeper"
        status={isNarrow ? 'wakes when a job is due' : `wakes when the next job is due, or after ${state.longest} s`}
        inline
        x={0}
        y={sleeperTop}
        width={width}
        height={SLEEPER_HEIGHT}
      />
      <Timeline run={sleeper} jobs={jobs} x={x} y={sleeperTop + 62} hasSleeps />
      <Totals run={sleeper} y={height - 45} />
    </>
  );
}

/** A worker’s cost and lateness. They are text because a bar here would look like a span of the time axis. */
function Totals({ run, y }: { readonly run: Run; readonly y: number }): ReactNode {
  const { width } = useStage();
  const late = worstLateness(run);
  const { ZRANGEBYSCORE = 0, ZRANGE = 0, BZPOPMIN = 0, ZREM = 0 } = run.commandCounts;
  const parts = Object.entries({ read: ZRANGEBYSCORE + ZRANGE, wait: BZPOPMIN, claim: ZREM })
    .filter(([, sent]) => sent > 0)
    .map(([noun, sent]) => count(sent, noun));
  return (
    <>
      <Label x={14} y={y} tone="ink" strong>
        {count(run.commands, 'command')}
      </Label>
      <Label x={14} y={y + 19}>
        {parts.join(' + ')}
      </Label>
      <Label x={width - 14} y={y} anchor="end" tone={late > 0 ? 'lost' : 'success'} strong>
        {late > 0 ? `up to ${roughly(late)} late` : 'always on time'}
      </Label>
    </>
  );
}
