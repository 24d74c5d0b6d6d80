import { anchor, Arrow, grid, Job, KeyList, Label, Lane, Line, Result } from '#ui/drawing/index.ts';
import type { JobProps, Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { clockTime, ordinal } from '#lib/words.ts';
import { Fragment, type ReactNode } from 'react';
import type { Job as Email } from '../shared/data/jobs.ts';
import { RunOrder } from '../shared/drawings/RunOrder.tsx';
import { Crowd, UrgentShare } from './Crowd.tsx';
import { ALL_JOBS, JOBS_OF, keyOf, otherReading, URGENT } from './scenario.ts';
import type { Reading, TwoReadingsActions, TwoReadingsState } from './scenario.ts';
import './two-readings.css';

export const HEIGHT = 420;
const WORKER_HEIGHT = 62;
const LANE = { y: 86, height: 300 };
const ROWS = JOBS_OF.few.length;
const SCORES = {
  delayed: { name: 'due time', tone: 'due', describe: (job: Email): string => clockTime(job.due) },
  prioritized: { name: 'priority', tone: 'priority', describe: (job: Email): string => `priority ${job.tier}` },
} as const;

export function Drawing({ frame, width }: DrawingProps<TwoReadingsState, TwoReadingsActions>): ReactNode {
  const { reading, size, now, taken } = frame.state;
  const other = otherReading(reading);
  const isByTime = reading === 'delayed';
  const members = frame.keys.sortedSet(keyOf(reading));
  const jobs = members.map(({ member }) => ALL_JOBS.get(member)!);
  // Taken jobs keep their rows, so that both orders stay whole.
  const orderBy = (side: Reading): Email[] =>
    JOBS_OF[size].toSorted((a, b) => (side === 'delayed' ? a.due - b.due : a.tier - b.tier));
  const preview = orderBy(other).filter((job) => jobs.includes(job));
  const isDue = (job: Email): boolean => isByTime && job.due <= now;
  const runOrder = [...taken, ...jobs.map(({ id }) => id)];

  const laneWidth = Math.max(width * 0.28, 118);
  const lane = (side: Reading): Rect => ({ x: side === 'delayed' ? 0 : width - laneWidth, width: laneWidth, ...LANE });
  const rows = (side: Reading): Rect => ({
    x: lane(side).x + 10,
    y: LANE.y + 31,
    width: laneWidth - 20,
    height: LANE.height - 40,
  });
  const card = (job: Email, side: Reading): JobProps & Rect => ({
    name: job.id,
    detail: <span data-tone={side === reading ? SCORES[side].tone : 'muted'}>{SCORES[side].describe(job)}</span>,
    isMarked: job.id === URGENT,
    ...grid(rows(side), { rows: ROWS, gap: 6 })(orderBy(side).indexOf(job)),
  });
  const exit = anchor(lane(reading), 'top');
  const result = { x: width / 2, y: HEIGHT - 28 };

  return (
    <>
      <Lane {...lane(reading)} tone={SCORES[reading].tone} outlined />
      <Arrow from={exit} to={{ x: exit.x, y: WORKER_HEIGHT + 3 }} tone={SCORES[reading].tone} weight={2.5} />
      {[reading, other].map((side) => (
        <Label key={side} {...anchor(lane(side), 'top', -7)} anchor="middle" tone={SCORES[side].tone} strong>
          Score: {SCORES[side].name}
        </Label>
      ))}
      {size === 'few' ? (
        <>
          {JOBS_OF.few.map((job) => (
            <Fragment key={job.id}>
              <Line
                from={anchor(card(job, 'delayed'), 'right', 3)}
                to={anchor(card(job, 'prioritized'), 'left', 3)}
                {...(job.id === URGENT ? { tone: 'ink', weight: 4 } : { weight: 1 })}
              />
              {taken.includes(job.id) ? (
                [reading, other].map((side) => (
                  <Job
                    key={side}
                    {...card(job, side)}
                    detail={`✓ ${SCORES[side].describe(job)}`}
                    state="finished"
                    instant
                  />
                ))
              ) : (
                <Job {...card(job, other)} state="absent" instant />
              )}
            </Fragment>
          ))}
          <Result {...result} anchor="middle">
            <code>{URGENT}</code> {taken.includes(URGENT) ? 'ran' : 'runs'} {ordinal(runOrder.indexOf(URGENT) + 1)}
          </Result>
        </>
      ) : (
        <>
          <Crowd key={other} jobs={preview} area={rows(other)} dotSize={4} />
          <Crowd jobs={jobs} area={rows(reading)} dotSize={9} />
          <UrgentShare jobs={jobs} {...result} />
        </>
      )}
      <KeyList
        name={keyOf(reading)}
        members={members.slice(0, ROWS)}
        marks={(_, rank) => ({ head: rank === 0, due: isDue(jobs[rank]!) })}
      >
        {(_, rank) =>
          size === 'few' && <Job {...card(jobs[rank]!, reading)} state={isDue(jobs[rank]!) ? 'due' : 'waiting'} />
        }
      </KeyList>
      <RunOrder x={0} y={0} width={width} height={WORKER_HEIGHT} jobs={taken} status={`at ${clockTime(now)}`} />
    </>
  );
}
