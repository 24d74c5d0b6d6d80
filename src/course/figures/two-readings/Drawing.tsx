import { Toggle } from '#ui/controls/index.ts';
import {
  anchor,
  Arrow,
  grid,
  inset,
  Item,
  Job,
  KeyList,
  Label,
  Lane,
  Line,
  priorityTone,
  Slot,
  Worker,
  type JobProps,
  type Rect,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { clockTime, ordinal } from '#lib/words.ts';
import { range } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import type { Job as Email } from '../shared/data/jobs.ts';
import { Crowd } from './Crowd.tsx';
import {
  ALL_JOBS,
  ARRIVALS,
  JOBS_OF,
  keyOf,
  type Reading,
  type TwoReadingsActions,
  type TwoReadingsState,
} from './scenario.ts';
import './two-readings.css';

type Props = DrawingProps<TwoReadingsState, TwoReadingsActions>;

export const HEIGHT = { wide: 420, narrow: 424 };
const SIDES = ['delayed', 'prioritized'] as const;
/** How many jobs a column or the worker has room for. */
const ROWS = 6;
const BUTTON_HEIGHT = 40;

export function Drawing(props: Props): ReactNode {
  const { frame, act, width, height, isNarrow } = props;
  const { reading, size, now } = frame.state;
  const isByTime = reading === 'delayed';
  const other = isByTime ? 'prioritized' : 'delayed';
  const members = frame.keys.sortedSet(keyOf(reading));
  const jobs = members.map(({ member }) => ALL_JOBS.get(member)!);
  const preview = JOBS_OF[size]
    .filter((job) => jobs.includes(job))
    .toSorted((a, b) => (isByTime ? a.tier - b.tier : a.due - b.due));
  const orders = { delayed: isByTime ? jobs : preview, prioritized: isByTime ? preview : jobs };

  const worker = { x: 0, y: 0, width, height: isNarrow ? 92 : 64 };
  const top = worker.height + (isNarrow ? 22 : 28);
  const isCramped = width < 340;
  const laneWidths = isNarrow
    ? { delayed: 120, prioritized: isCramped ? 124 : 148 }
    : { delayed: width * 0.34, prioritized: width * 0.34 };
  const middle = (laneWidths.delayed + width - laneWidths.prioritized) / 2;
  const lane = (side: Reading): Rect => ({
    x: side === 'delayed' ? 0 : width - laneWidths[side],
    y: top,
    width: laneWidths[side],
    height: height - top - BUTTON_HEIGHT - 4,
  });
  const card = (job: Email, side: Reading): JobProps & Rect => ({
    name: job.id,
    detail:
      side === 'delayed'
        ? `${clockTime(job.due)}${job.due <= now ? ' · due' : ''}`
        : `priority ${job.tier} · ${isCramped ? '#' : 'arrival '}${ARRIVALS.get(job.id)}`,
    ...grid(inset(lane(side), isNarrow ? 7 : 20, 7), { rows: ROWS, gap: 5 })(orders[side].indexOf(job)),
  });
  const tone = isByTime ? 'due' : 'priority';
  const exit = anchor(lane(reading), 'top');

  return (
    <>
      {SIDES.map((side) => (
        <Fragment key={side}>
          <Lane {...lane(side)} tone={side === reading ? tone : 'muted'} />
          <Item x={lane(side).x} y={height - BUTTON_HEIGHT} width={laneWidths[side]} height={BUTTON_HEIGHT} instant>
            <Toggle pressed={side === reading} onChange={(isOn) => isOn && act('reading', side)}>
              Score by {side === 'delayed' ? 'time' : 'priority'}
            </Toggle>
          </Item>
        </Fragment>
      ))}
      <Arrow from={exit} to={{ x: exit.x, y: worker.height + 3 }} tone={tone} weight={2.5} />
      <Label x={middle} y={(worker.height + top) / 2 - 9} anchor="middle">
        smallest score first
      </Label>
      {size === 'few' ? (
        preview.map((job) => (
          <Fragment key={job.id}>
            <Line
              from={anchor(card(job, 'delayed'), 'right')}
              to={anchor(card(job, 'prioritized'), 'left')}
              curve="horizontal"
              {...(job === jobs[0] && { tone: isByTime ? tone : priorityTone(job.tier), weight: 4 })}
            />
            <Slot {...inset(card(job, reading), 0.5)} />
            <Job {...card(job, other)} look="ghost" tone="muted" instant />
          </Fragment>
        ))
      ) : (
        <>
          <Crowd key={other} jobs={preview} {...inset(lane(other), 12)} dotSize={4} />
          <Crowd jobs={jobs} {...inset(lane(reading), 12)} dotSize={9} />
          {range(1, 5).map((priority) => (
            <Label
              key={priority}
              x={middle}
              y={top + 64 * priority - 36}
              anchor="middle"
              tone={priorityTone(priority)}
              strong
            >
              {isNarrow ? 'P' : 'priority '}
              {priority}
            </Label>
          ))}
        </>
      )}
      <KeyList
        name={keyOf(reading)}
        members={members.slice(0, ROWS)}
        marks={(_, rank) => ({ head: rank === 0, due: isByTime && jobs[rank]!.due <= now })}
      >
        {(_, rank) =>
          size === 'few' && (
            <Job
              {...card(jobs[rank]!, reading)}
              tone={isByTime ? 'due' : priorityTone(jobs[rank]!.tier)}
              look={rank === 0 ? 'filled' : undefined}
            />
          )
        }
      </KeyList>
      <TakenJobs {...props} box={worker} />
    </>
  );
}

/** The worker and the latest jobs that it has taken, in order. */
function TakenJobs({ frame, width, isNarrow, box }: Props & { readonly box: Rect }): ReactNode {
  const { taken, now } = frame.state;
  const latest = taken.slice(-ROWS);
  const slot = isNarrow
    ? grid({ x: 6, y: 30, width: width - 12, height: 56 }, { columns: 3, rows: 2, gap: 4 })
    : grid({ x: 108, y: 14, width: width - 116, height: 36 }, { columns: ROWS, gap: 5 });
  return (
    <>
      <Worker {...box} status={`now ${clockTime(now)}`} inline={isNarrow} />
      {range(latest.length, ROWS).map((index) => (
        <Fragment key={index}>
          <Slot {...slot(index)} />
          <Label x={anchor(slot(index), 'centre').x} y={anchor(slot(index), 'centre').y - 9} anchor="middle">
            {ordinal(index + 1)}
          </Label>
        </Fragment>
      ))}
      {latest.map((name, index) => (
        <Job key={name} id={name} name={name} {...slot(index)} />
      ))}
    </>
  );
}
