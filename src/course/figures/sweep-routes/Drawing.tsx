import { dueBound, MAIL } from '#engine/queue/index.ts';
import { anchor, Arrow, Dot, grid, Job, Label, Line, Result, Worker, type Point } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, type ReactNode } from 'react';
import { count } from '#lib/words.ts';
import { DELAYED_BOTTOM, DelayedRow } from './DelayedRow.tsx';
import { ReadyJobs } from './ReadyJobs.tsx';
import type { SweepActions, SweepState } from './scenario.ts';

const OUTCOME = { busy: 'stuck', calling: 'found', done: 'swept' } as const;
/** How many jobs fit in the gateway, and the height that each takes. */
const GATEWAY = { jobs: 3, pitch: 27 } as const;
const STATUS = { busy: 'busy', calling: 'sweeps', done: 'free' } as const;

/** The only way out of the delayed set is a gate, which the worker cannot pull open while it runs a job. */
export function Drawing(props: DrawingProps<SweepState, SweepActions>): ReactNode {
  const { frame, width, height } = props;
  const { state, keys } = frame;
  const { now, jobs, worker, held, moved, removed = [] } = state;
  const isBusy = worker === 'busy';
  const due = keys.sortedSet(MAIL.delayed).filter(({ score }) => score <= dueBound(now)).length;
  const heldPriority = jobs.find(({ id }) => id === held)?.priority;
  const passing = held === undefined ? removed : [held, ...removed];
  const total = due + passing.length + moved.length;

  const laneHeight = height * 0.35;
  const lane = grid({ x: 0, y: height - laneHeight, width, height: laneHeight }, { columns: 2, gap: width / 40 });
  const gate = { x: Math.max(width / 2, width * 0.3 + 92), y: DELAYED_BOTTOM + height * 0.06 };
  const fork = { x: gate.x, y: lane(0).y - height * 0.07 };
  const cardWidth = Math.min(width * 0.21, 90);
  const leaf = cardWidth / 2 + 6;
  const box = { x: Math.max(gate.x - 270, 0), y: lane(0).y - 108, width: Math.min(width * 0.15 + 78, 150), height: 86 };
  const gateTone = isBusy ? 'lost' : 'ink';
  const hinge = (side: number): Point => ({ ...gate, x: gate.x + side * leaf });
  const tip = (side: number): Point => (isBusy ? gate : { ...hinge(side), y: gate.y + leaf });

  return (
    <>
      <DelayedRow {...props} gate={gate} />
      <Worker {...box} mood={isBusy ? 'busy' : 'awake'} status={STATUS[worker]} />
      <Job
        name={isBusy ? 'long job' : '✓ long job'}
        state={isBusy ? 'running' : 'finished'}
        {...{ x: box.x + 8, y: box.y + 53, width: box.width - 16, height: 27 }}
      />
      <Line from={anchor(box, 'right')} to={hinge(-1)} tone="ink" weight={2} />
      {[-1, 1].map((side) => (
        <Fragment key={side}>
          <Line from={hinge(side)} to={tip(side)} tone={gateTone} weight={6} />
          <Dot {...hinge(side)} radius={7} tone={gateTone} hollow />
        </Fragment>
      ))}
      {passing.length === 0 && (
        <Label x={gate.x} y={gate.y + 12} anchor="middle" tone={gateTone} backdrop strong>
          {isBusy ? 'gate shut' : 'gate open'}
        </Label>
      )}
      <Line from={gate} to={fork} tone={isBusy ? 'muted' : 'due'} weight={isBusy ? 1.5 : 3} dashed={isBusy} />
      <Result
        x={Math.min(gate.x + leaf + 18, width - 62)}
        y={fork.y - 46}
        tone={isBusy && due > 0 ? 'lost' : 'ink'}
        caption={OUTCOME[worker]}
      >
        {total > 0 ? count(total, 'job') : 'None'}
      </Result>
      {passing.slice(0, GATEWAY.jobs).map((id, index) => (
        <Job
          key={id}
          id={id}
          name={id}
          state="due"
          x={gate.x - cardWidth / 2}
          y={fork.y - (index + 1) * GATEWAY.pitch + 3}
          width={cardWidth}
          height={GATEWAY.pitch - 3}
        />
      ))}
      {passing.length > GATEWAY.jobs && (
        <Label x={gate.x + leaf + 20} y={DELAYED_BOTTOM + 8} backdrop>
          +{passing.length - GATEWAY.jobs}
        </Label>
      )}
      {[false, true].map((hasPriority) => {
        const priorities = heldPriority === undefined ? moved.map(({ tier }) => tier) : [heldPriority];
        const isUsed = !isBusy && priorities.some((priority) => priority > 0 === hasPriority);
        const tone = !isUsed ? 'muted' : hasPriority ? 'priority' : 'ink';
        const to = { x: width * (hasPriority ? 0.7 : 0.36), y: lane(0).y - 3 };
        return (
          <Fragment key={String(hasPriority)}>
            <Arrow from={fork} to={to} tone={tone} weight={isUsed ? 3 : 1.5} dashed={!isUsed} />
            <Label x={to.x + (hasPriority ? 8 : -8)} y={to.y - 18} anchor={hasPriority ? 'start' : 'end'} tone={tone}>
              {hasPriority ? 'has priority' : 'no priority'}
            </Label>
          </Fragment>
        );
      })}
      <ReadyJobs {...{ keys, jobs }} moved={moved.map(({ id }) => id)} waitLane={lane(0)} priorityLane={lane(1)} />
    </>
  );
}
