import { drop, Job, Nameplate, useLanded, Worker, type JobState, type Mood } from '#ui/drawing/cast/index.ts';
import { Label, Timed, TimedPath, TimedText } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { SPAN_HEIGHT, WorkerSpan } from '../shared/drawings/WorkerSpan.tsx';
import type { RowProps } from './layout.ts';
import { FREEZE_SECONDS, timelineSeconds } from './simulation.ts';

/** In px. It keeps a job that has just started off its worker. */
const CLEARANCE = 7;
const RUNNING = ['runs invoice', 'invoice', 'runs'];

function looksOfFirst({ state: { settings, run }, now }: RowProps): readonly [Mood, JobState] {
  const { fault, at } = settings;
  const [first, second] = run.attempts;
  const stuck = now >= first.unlockedAt ? 'late' : 'kept';
  if (fault === 'kill' && now >= at) return ['crashed', stuck];
  if (fault === 'freeze' && now >= at && now < at + FREEZE_SECONDS) return ['worried', stuck];
  if (now < first.to) return ['busy', 'ready'];
  return second ? ['worried', 'late'] : ['awake', 'finished'];
}

/** Worker A's run, and what the fault does to it. */
export function FirstWorker(props: RowProps): ReactNode {
  const { state, now, x, layout } = props;
  const { fault, at } = state.settings;
  const [first, second] = state.run.attempts;
  const y = layout.rows.workerA;
  const [mood, face] = looksOfFirst(props);
  const thaw = at + FREEZE_SECONDS;
  const heldUntil = fault === 'kill' ? second!.from : first.to;
  const ending = state.run.error ?? (fault === 'sigterm' && 'then exits');
  const running = { x, y, kind: face === 'finished' ? 'well' : 'running', labels: RUNNING } as const;
  return (
    <>
      <Worker x={layout.workerX} y={y} scale={layout.workerScale} mood={mood} />
      <Nameplate x={layout.workerX} y={y} name="Worker A" />
      <WorkerSpan {...running} from={first.from} to={fault === 'freeze' ? at : first.to} />
      {fault === 'kill' && (
        <WorkerSpan
          x={x}
          y={y}
          kind="down"
          from={at}
          to={timelineSeconds(state.settings)}
          labels={['worker is dead', 'dead']}
        />
      )}
      {fault === 'freeze' && (
        <>
          <WorkerSpan x={x} y={y} kind="down" from={at} to={thaw} labels={['frozen']} />
          <WorkerSpan {...running} from={thaw} to={first.to} />
        </>
      )}
      <Timed at={(time) => ({ x: Math.max(x(Math.min(time, heldUntil)), x(0) + CLEARANCE), y })}>
        <Job
          name="invoice"
          label=""
          x={0}
          y={0}
          scale={layout.jobScale}
          state={face}
          side="right"
          detail={
            fault === 'kill' &&
            now >= at && (
              <b data-tone="lost">
                {now < heldUntil ? 'stuck in' : 'was'}
                <br />
                {now < heldUntil ? 'active' : 'stuck'}
              </b>
            )
          }
        />
      </Timed>
      {now >= first.to && ending && (
        <Label x={x(first.to) + 3} y={y + 1} tone={second ? 'lost' : 'ink'} strong>
          {ending}
        </Label>
      )}
    </>
  );
}

/** How long worker B sits idle after a crash, and its run of the recovered job. */
export function SecondWorker({ state: { settings, run }, now, x, layout }: RowProps): ReactNode {
  const { fault, at } = settings;
  const second = run.attempts[1];
  const { workerA, workerB: y } = layout.rows;
  const hasStarted = second !== undefined && now >= second.from;
  const isOver = hasStarted && now >= second.to;
  const mood = useLanded<Mood>(isOver ? 'awake' : hasStarted ? 'busy' : 'asleep');
  const idleUntil = (time: number): number => Math.max(Math.min(time, second!.from), at);
  return (
    <>
      <Worker x={layout.workerX} y={y} scale={layout.workerScale} mood={mood} />
      <Nameplate x={layout.workerX} y={y} name="Worker B" />
      {fault === 'kill' && now >= at && (
        <>
          <TimedPath
            d={(time) => `M${x(at)},${y + 3}v16m0,-8H${x(idleUntil(time)) - 2}m0,-8v16`}
            tone="lost"
            weight={3}
          />
          <Label x={x(at)} y={y - SPAN_HEIGHT} tone="lost" strong backdrop>
            idle <TimedText text={(time) => `${Math.round(idleUntil(time) - at)} s`} />
          </Label>
        </>
      )}
      {hasStarted && (
        <>
          <WorkerSpan
            x={x}
            y={y}
            kind={isOver ? 'well' : 'running'}
            from={second.from}
            to={second.to}
            labels={['runs invoice again', 'runs again', 'reruns']}
          />
          <Timed at={(time) => ({ x: x(Math.min(time, second.to)), y })}>
            <Job
              name="invoice"
              label=""
              x={0}
              y={0}
              scale={layout.jobScale}
              state={isOver ? 'finished' : 'ready'}
              move={{ from: { y: workerA - y }, route: drop, ms: 800, instant: isOver }}
            />
          </Timed>
        </>
      )}
    </>
  );
}
