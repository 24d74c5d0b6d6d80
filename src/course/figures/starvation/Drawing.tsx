import { Arrow, grid, Job, Label, Result, Worker, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { BAR_LEFT, CARD_WIDTH, Queue } from './Queue.tsx';
import { POLICIES, timeOfDay, type StarvationActions, type StarvationState } from './scenario.ts';
import { countLow, HOUR, keysOf, OPENS, PENALTY, runningAt, type Policy } from './traffic.ts';

export const HEIGHT = 380;
const WORKERS = { y: 24, height: 56 };
const QUEUES = { y: 101, height: 248 };
/** With separate queues, the high-priority one gets more of the width because its jobs wait longer. */
const HIGH_SHARE = 0.63;
const RULES: Readonly<Record<Policy, string>> = {
  strict: 'high always goes first',
  ageing: `low wins if ${PENALTY.low} min older`,
  separate: 'one worker each',
};

export function Drawing({ frame, width }: DrawingProps<StarvationState, StarvationActions>): ReactNode {
  const { policy, traffic, now } = frame.state;
  const workerBox = grid({ ...WORKERS, x: 0, width }, { columns: 2, gap: 6 });
  const divide = width * HIGH_SHARE;
  const queueBox = (index: number): Rect =>
    policy === 'separate'
      ? { ...QUEUES, x: index * divide, width: index === 0 ? divide - 6 : width - divide }
      : { ...QUEUES, x: 0, width };
  const started = countLow(traffic.runs);
  return (
    <>
      <Label x={0} y={0}>
        <b data-tone="ink">{POLICIES[policy]}:</b> {RULES[policy]}
      </Label>
      <Label x={width} y={0} anchor="end" tone="ink" strong>
        {timeOfDay(now)}
      </Label>
      {[34, divide + 34].map((x, worker) => (
        <div key={x}>
          <WorkerWithJob state={frame.state} worker={worker} box={workerBox(worker)} />
          <Arrow from={{ x, y: QUEUES.y }} to={{ x, y: WORKERS.y + WORKERS.height + 3 }} tone="ink" instant />
        </div>
      ))}
      <Label x={BAR_LEFT} y={QUEUES.y - 19}>
        time in the queue
      </Label>
      {keysOf(policy).map((key, index) => (
        <Queue key={key} name={key} frame={frame} box={queueBox(index)} />
      ))}
      <Result
        x={width / 2}
        y={HEIGHT - 28}
        anchor="middle"
        tone={started === 0 && now >= OPENS + HOUR / 2 ? 'lost' : 'ink'}
        caption="low-priority jobs started"
        inline
      >
        {started} of {started + countLow(traffic.waiting)}
      </Result>
    </>
  );
}

interface WorkerWithJobProps {
  readonly state: StarvationState;
  readonly worker: number;
  readonly box: Rect;
}

function WorkerWithJob({ state: { traffic, now }, worker, box }: WorkerWithJobProps): ReactNode {
  const run = runningAt(traffic.runs, worker, now);
  const done = traffic.runs.filter((other) => other.worker === worker && other !== run).length;
  // The smallest phones have room for only the face and the job.
  const text = box.width < 170 ? { name: '' } : { status: `${done} done` };
  const x = box.x + Math.min(box.width - CARD_WIDTH - 6, 140);
  return (
    <>
      <Worker {...box} {...text} mood={run ? 'busy' : 'asleep'} />
      {run && <Job key={run.id} id={run.id} name={run.tier} state="running" x={x} y={box.y + 13} width={CARD_WIDTH} />}
    </>
  );
}
