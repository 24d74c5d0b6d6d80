import { anchor, Arrow, grid, Job, KeyList, Label, Lane, Line, Result } from '#ui/drawing/index.ts';
import type { JobProps, Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { clockTime, ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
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
  const preview = JOBS_OF[size]
    .filter((job) => jobs.includes(job))
    .toSorted((a, b) => (isByTime ? a.tier - b.tier : a.due - b.due));
  const isDue = (job: Email): boolean => isByTime && job.due <= now;
  const runOrder = [...taken, ...jobs.map(({ id }) => id)];
  const urgent = jobs.find(({ id }) => id === URGENT);

  const laneWidth = Math.min(width * 0.43, 240);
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
    isMarked: job === urgent,
    ...grid(rows(side), { rows: ROWS, gap: 6 })((side === reading ? jobs : preview).indexOf(job)),
  });
  const exit = anchor(lane(reading), 'top');
  const result = { x: width / 2, y: HEIGHT - 28 };

  return (
    <>
      <Lane {...lane(reading)} tone={SCORES[reading].tone} outlined />
      <Arrow from={exit} to={{ x: exit.x, y: WORKER_HEIGHT + 3 }} tone={SCORES[reading].tone} weight={2.5} />
      {[reading, other].map((side) => (
        <Label key={side} {...anchor(lane(side), 'top', -7)} anchor="middle" tone={SCORES[side].tone} strong>
          {side === reading ? 'Score' : 'If score'} = {SCORES[side].name}
        </Label>
      ))}
      {size === 'few' ? (
        <>
          {preview.map((job) => (
            <Job key={job.id} {...card(job, other)} state="absent" instant />
          ))}
          <Result {...result} anchor="middle">
            <code>{URGENT}</code> {urgent ? 'runs' : 'ran'} {ordinal(runOrder.indexOf(URGENT) + 1)}
          </Result>
        </>
      ) : (
        <>
          <Crowd key={other} jobs={preview} area={rows(other)} dotSize={4} />
          <Crowd jobs={jobs} area={rows(reading)} dotSize={9} />
          <UrgentShare jobs={jobs} {...result} />
        </>
      )}
      {urgent && (
        <Line
          from={anchor(card(urgent, 'delayed'), 'right', 4)}
          to={anchor(card(urgent, 'prioritized'), 'left', 4)}
          curve="horizontal"
          tone="ink"
          weight={2.5}
        />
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
      <RunOrder x={0} y={0} width={width} height={WORKER_HEIGHT} jobs={taken} status={`now ${clockTime(now)}`} />
    </>
  );
}
