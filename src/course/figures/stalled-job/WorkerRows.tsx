import { Label, Timed, TimedPath, TimedText, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { RUN_HEIGHT, type RowProps } from './layout.ts';
import { recoverySeconds } from './scenario.ts';
import { FREEZE_SECONDS, timelineSeconds, type Period } from './simulation.ts';

/** In px: the narrowest cards that have room for the job's name and for its detail. */
const MIN_NAME_WIDTH = 56;
const MIN_DETAIL_WIDTH = 74;
const TEXT_TOP = 10;
const LOOKS = {
  running: { className: 'job', tone: 'ink' },
  completed: { className: 'job is-filled', tone: 'success' },
  failed: { className: 'job is-crossed', tone: 'lost' },
} as const;

type SpanProps = Omit<RowProps, 'state'> & Period;

/** The part of a period that has passed. */
const elapsed =
  ({ from, to, x, y }: SpanProps) =>
  (time: number): Rect => ({ x: x(from), y, width: Math.max(x(Math.min(time, to)) - x(from), 0), height: RUN_HEIGHT });

/** A job's card, which grows for as long as the job runs. */
function Run({
  outcome,
  detail,
  ...span
}: SpanProps & { readonly outcome: keyof typeof LOOKS; readonly detail?: string }): ReactNode {
  if (span.now < span.from) return null;
  const at = elapsed(span);
  return (
    <Timed at={at} {...LOOKS[outcome]}>
      <b>
        <TimedText text={(time) => (at(time).width < MIN_NAME_WIDTH ? '' : 'invoice')} />
      </b>
      {detail && (
        <span className="job-detail">
          <TimedText text={(time) => (at(time).width < MIN_DETAIL_WIDTH ? '' : detail)} />
        </span>
      )}
    </Timed>
  );
}

/** Worker A's run, and what the fault does to it. */
export function FirstRun({ state: { settings, run }, ...row }: RowProps): ReactNode {
  const { now, x, y } = row;
  const { fault, at } = settings;
  const [first, second] = run.attempts;
  const isFinished = now >= first.to;
  const outcome = isFinished ? (second ? 'failed' : 'completed') : 'running';
  const isFrozen = fault === 'freeze';
  const isInterrupted = isFrozen || fault === 'kill';
  const outage = { from: at, to: isFrozen ? at + FREEZE_SECONDS : timelineSeconds(settings) };
  return (
    <>
      <Run {...row} from={first.from} to={isInterrupted ? at : first.to} outcome={outcome} />
      {isFrozen && <Run {...row} from={outage.to} to={first.to} outcome={outcome} />}
      {isInterrupted && now >= at && (
        <>
          <Timed className="band is-hatched" tone="lost" at={elapsed({ ...row, ...outage })} />
          <Label x={x(at) + 8} y={y + TEXT_TOP} tone="lost" strong>
            {isFrozen ? 'frozen' : 'dead'}
          </Label>
        </>
      )}
      {isFinished && fault !== 'kill' && (
        <Label x={x(first.to) + 8} y={y + TEXT_TOP} tone={second ? 'lost' : 'success'} strong>
          {run.error ?? (fault === 'sigterm' ? 'completes, then exits' : 'completed')}
        </Label>
      )}
    </>
  );
}

/** How long worker B sits idle, and its run of the recovered job. */
export function SecondRun({ state, ...row }: RowProps): ReactNode {
  const { now, x, y } = row;
  const { at } = state.settings;
  const second = state.run.attempts[1];
  if (!second || now < at) {
    return (
      <Label x={x(0)} y={y + TEXT_TOP}>
        idle
      </Label>
    );
  }
  const left = x(at);
  const right = (time: number): number => Math.max(Math.min(x(time), x(second.from) - 4), left);
  const room = x(second.from) - left;
  const prefix = room > 170 ? 'the job waits for ' : room > 96 ? 'job waits ' : '';
  return (
    <>
      <TimedPath d={(time) => `M${left},${y + 23}v10m0,-5H${right(time)}m0,-5v10`} tone="lost" weight={2} />
      <Label x={Math.min(left, x(second.from) - 34)} y={y + 2} tone="lost" strong>
        <TimedText
          text={(time) => `${prefix}${Math.max(Math.min(Math.round(time - at), recoverySeconds(state)), 0)} s`}
        />
      </Label>
      <Run
        {...row}
        detail="runs again"
        from={second.from}
        to={second.to}
        outcome={now >= second.to ? 'completed' : 'running'}
      />
    </>
  );
}
