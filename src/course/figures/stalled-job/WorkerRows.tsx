import {
  Label,
  Timed,
  TimedPath,
  TimedText,
  useStage,
  Worker,
  type JobState,
  type Mood,
  type Rect,
} from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { ROWS, RUN, WORKER_HEIGHT, type RowProps } from './layout.ts';
import { FREEZE_SECONDS, timelineSeconds, type Period } from './simulation.ts';

/** In px: the narrowest card that has room for the job's name. */
const MIN_NAME_WIDTH = 53;
const TEXT_TOP = RUN.top + 13;

type SpanProps = Pick<RowProps, 'now' | 'x'> & Period & { readonly y: number };

/** The part of a period that has passed. */
const elapsed =
  ({ from, to, x, y }: SpanProps) =>
  (time: number): Rect => ({
    x: x(from),
    y: y + RUN.top,
    width: Math.max(x(Math.min(time, to)) - x(from), 0),
    height: RUN.height,
  });

interface RowHeadingProps extends Pick<SpanProps, 'x' | 'y'> {
  readonly letter: string;
  readonly mood: Mood;
}

/** The worker at the start of its row. On a phone it shrinks, to leave the width for the timeline. */
function RowHeading({ letter, mood, x, y }: RowHeadingProps): ReactNode {
  const size = useStage().isNarrow
    ? { name: letter, y: y + 10, height: 36, inline: true }
    : { name: `Worker ${letter}`, y, height: WORKER_HEIGHT };
  return <Worker {...size} mood={mood} x={0} width={x(0) - 4} />;
}

/** A job's card, which grows for as long as the job runs. */
function Run({ state, ...span }: SpanProps & { readonly state: JobState }): ReactNode {
  if (span.now < span.from) return null;
  const at = elapsed(span);
  return (
    <Timed at={at} className={`job is-${state}`}>
      <b>
        <TimedText text={(time) => (at(time).width < MIN_NAME_WIDTH ? '' : 'invoice')} />
      </b>
      {state === 'finished' && at(span.to).width >= MIN_NAME_WIDTH && <b data-tone="success">✓ done</b>}
    </Timed>
  );
}

/** Worker A's run, and what the fault does to it. */
export function FirstWorker({ state: { settings, run }, now, x }: RowProps): ReactNode {
  const { width } = useStage();
  const { fault, at } = settings;
  const [first, second] = run.attempts;
  const row = { now, x, y: ROWS.workerA };
  const isOver = now >= first.to;
  const state = isOver ? (second ? 'lost' : 'finished') : 'running';
  const isFrozen = fault === 'freeze';
  const isInterrupted = (isFrozen || fault === 'kill') && now >= at;
  const outage = { from: at, to: isFrozen ? at + FREEZE_SECONDS : timelineSeconds(settings) };
  const isTroubled = state === 'lost' || (isInterrupted && now < outage.to);
  const mood = isTroubled ? (isFrozen ? 'worried' : 'crashed') : isOver ? 'awake' : 'busy';
  const ending = run.error ?? (fault === 'sigterm' && 'then exits');
  const endingX = x(first.to) + 6;
  return (
    <>
      <RowHeading letter="A" mood={mood} x={x} y={row.y} />
      <Run {...row} from={first.from} to={isInterrupted ? at : first.to} state={state} />
      {isFrozen && <Run {...row} from={outage.to} to={first.to} state={state} />}
      {isInterrupted && (
        <>
          <Timed className="band is-hatched" tone="lost" at={elapsed({ ...row, ...outage })} />
          <Label x={x(at + FREEZE_SECONDS / 2)} anchor="middle" y={row.y + TEXT_TOP} tone="lost" strong>
            {isFrozen ? 'frozen' : 'dead'}
          </Label>
        </>
      )}
      {isOver && ending && (
        <Label x={endingX} y={row.y + TEXT_TOP} width={width - endingX} tone={second ? 'lost' : 'ink'} strong>
          {ending}
        </Label>
      )}
    </>
  );
}

/** How long worker B sits idle after a crash, and its run of the recovered job. */
export function SecondWorker({ state: { settings, run }, now, x }: RowProps): ReactNode {
  const { fault, at } = settings;
  const second = run.attempts[1];
  const y = ROWS.workerB;
  const isOver = second !== undefined && now >= second.to;
  const mood = isOver ? 'awake' : second && now >= second.from ? 'busy' : 'asleep';
  const waitEnd = (time: number): number => Math.max(Math.min(x(time), x(second!.from) - 3), x(at));
  return (
    <>
      <RowHeading letter="B" mood={mood} x={x} y={y} />
      {fault === 'kill' && now >= at && (
        <TimedPath d={(time) => `M${x(at)},${y + 20}v16m0,-8H${waitEnd(time)}m0,-8v16`} tone="lost" weight={3} />
      )}
      {second && <Run {...{ now, x, y }} from={second.from} to={second.to} state={isOver ? 'finished' : 'running'} />}
    </>
  );
}
