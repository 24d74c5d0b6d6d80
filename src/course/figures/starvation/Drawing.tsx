import { count } from '#lib/words.ts';
import { Ground, Nameplate, over, Trail, useLanded, Verdict, Worker } from '#ui/drawing/cast/index.ts';
import { Bar, KeyList, Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, type ReactNode } from 'react';
import { ModeRow } from '../shared/drawings/ModeRow.tsx';
import { Jobs } from './Jobs.tsx';
import { layOut, MARGIN, type Layout } from './layout.ts';
import { POLICIES, timeOfDay, type StarvationActions, type StarvationState } from './scenario.ts';
import './starvation.css';
import { countLow, HOUR, keysOf, OPENS, PENALTY, runningAt, TIERS, type Arrival, type Policy } from './traffic.ts';
import { Waits } from './Waits.tsx';

/** The top of the text under the choice of policy, in px. */
const HEADING = 56;

const RULES: Readonly<Record<Policy, string>> = {
  strict: 'high goes first',
  ageing: `low wins if ${PENALTY.low} min older`,
  separate: 'a worker each',
};

/**
 * Jobs stand in line for two workers. Whenever the head hops onto a worker, a new high-priority job jumps over the
 * low-priority ones and fills the gap. They never get any nearer, so their waiting times grow and their faces redden.
 */
export function Drawing(props: DrawingProps<StarvationState, StarvationActions>): ReactNode {
  const { frame, act, width, height, isNarrow } = props;
  const { state, keys } = frame;
  const { policy, traffic, now } = state;
  const layout = layOut(props, policy);
  const { floor } = layout;
  const queues = keysOf(policy).map((key, index) => {
    const { places, desk } = layout.queues[index]!;
    const jobs = keys.sortedSet(key).map(({ member }) => traffic.waiting.find(({ id }) => id === member)!);
    const room = places.length - (jobs.length > places.length ? 1 : 0);
    return { key, places, desk, jobs, drawn: jobs.slice(0, room), rest: jobs.slice(room) };
  });
  const started = countLow(traffic.runs);
  const moods = useLanded(layout.workers.map((_, index) => (runningAt(traffic.runs, index, now) ? 'busy' : 'asleep')));
  return (
    <>
      <Ground y={floor} />
      <ModeRow
        label="Policy"
        options={POLICIES}
        value={policy}
        onChange={(chosen) => act('policy', chosen)}
        area={{ x: MARGIN, y: 6, width: width - 2 * MARGIN }}
      />
      {/* On a phone, the second worker stands in the top corner. */}
      <Label x={MARGIN} y={isNarrow ? height - 26 : HEADING}>
        <b data-tone="ink">{timeOfDay(now)}</b>
        <br />
        {!isNarrow && RULES[policy]}
      </Label>
      {layout.workers.map(({ x, y }, index) => (
        <Fragment key={`${x} ${y}`}>
          {y < floor && <Bar x={0} y={y} width={2 * x - MARGIN} height={4} instant />}
          <Worker x={x} y={y} scale={layout.scale} mood={moods[index]!} />
        </Fragment>
      ))}
      {queues.map(({ key, desk, jobs, ...line }, index) => (
        <Fragment key={key}>
          <Nameplate x={desk} y={floor + 3} name={policy === 'separate' ? 'Worker' : 'Workers'}>
            {policy === 'separate' && `for ${TIERS[index]}`}
          </Nameplate>
          <Overtaking jobs={jobs} drawn={line.drawn.length} layout={layout} />
          <Waits floor={floor} state={state} {...line} />
          <KeyList
            name={key}
            members={keys.sortedSet(key)}
            marks={(_, rank) => ({ head: rank === 0 })}
            describe={(_, rank) => `has waited ${count(now - jobs[rank]!.addedAt, 'minute')}`}
          />
        </Fragment>
      ))}
      <Label x={queues[0]!.desk} y={floor + 48} anchor="middle" width={queues[0]!.desk * 2 - MARGIN} isSilent>
        time waited
      </Label>
      <Jobs state={state} lines={queues.map(({ drawn }) => drawn)} layout={layout} />
      <Verdict
        x={width - MARGIN}
        y={HEADING - 4}
        anchor="end"
        text={`${started} of ${started + countLow(traffic.waiting)} low started`}
        caption={`${count(traffic.runs.length - started, 'high job')} started ${started === 0 ? 'instead' : 'too'}`}
        tone={started === 0 && now >= OPENS + HOUR / 2 ? 'lost' : 'ink'}
      />
    </>
  );
}

interface OvertakingProps {
  readonly jobs: readonly Arrival[];
  /** How many of them are drawn. */
  readonly drawn: number;
  readonly layout: Layout;
}

/** The arrow by which the newest high-priority job went ahead of older jobs, if it did. */
function Overtaking({ jobs, drawn, layout: { queues, flight, scale } }: OvertakingProps): ReactNode {
  const rank = jobs.findLastIndex(({ tier }) => tier === 'high');
  const passed = rank < 0 ? 0 : jobs.slice(rank).filter(({ addedAt }) => addedAt < jobs[rank]!.addedAt).length;
  if (passed === 0) return null;
  const { places, entrance } = queues[0]!;
  const y = flight - 22;
  return (
    <>
      <Trail
        points={over(y)({ x: entrance, y }, { x: places[Math.min(rank, drawn)]!, y: flight + 2 })}
        tone="priority"
      />
      <Label x={entrance} y={y - 62 * scale} anchor="end" tone="priority" strong>
        a new job overtakes {count(passed, 'older job')}
      </Label>
    </>
  );
}
