import type { ReactNode } from 'react';
import { PathCanvas } from '../../paths.tsx';
import { TimedPath } from '../../playhead.tsx';
import { placement, useStage } from '../../stage-context.ts';
import type { Tone } from '../../tone.ts';
import type { Measures } from './measures.ts';
import type { ClaimedJob, Perch, TimedJob } from './types.ts';

interface PinsProps {
  readonly perches: readonly Perch[];
  readonly claimed: readonly ClaimedJob[];
  readonly now: number;
  readonly measures: Measures;
}

/** Two rings around the current point, which a 2 px stroke fills in. */
const DOT = 'm-1.5 0a1.5 1.5 0 1 0 3 0a1.5 1.5 0 1 0-3 0m-1.5 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0';

/** When a job stopped waiting, or `time` if it still is. */
const endOf = (job: TimedJob | ClaimedJob, time: number): number => ('claimedAt' in job ? job.claimedAt : time);

/** What ties each job to the axis: its pole, a red tail for as long as it was overdue, and a dot once it has gone. */
export function Pins({ perches, claimed, now, measures }: PinsProps): ReactNode {
  const stage = useStage();
  const { x, axis, ground } = measures;
  const waiting = perches.map(({ job }) => job);

  const late = [...claimed, ...waiting]
    .filter((job) => job.due < endOf(job, now) || (job.due === now && waiting.includes(job)))
    .toSorted((a, b) => a.due - b.due);
  // The longest tail is on top, so that no tail crosses the start of another.
  const pitch = Math.min((axis - ground - 5) / (late.filter((job) => job.due < endOf(job, now)).length + 0.6), 6);
  const tails = (time: number): string =>
    late
      .map((job, index) =>
        job.due < endOf(job, time) ? `M${x(job.due)},${ground + 5 + pitch * index}H${x(endOf(job, time))}` : '',
      )
      .join('');

  const toneOf = (job: TimedJob | ClaimedJob): Tone =>
    job.due < endOf(job, now) ? 'lost' : 'claimedAt' in job ? 'success' : job.due === now ? 'due' : 'muted';
  const tailY = (job: TimedJob): number => (late.includes(job) ? ground + 5 + pitch * late.indexOf(job) : axis);
  const pins = [...claimed.map((job) => ({ job, y: tailY(job) })), ...perches];
  const poles = (tone: Tone): string =>
    pins
      .filter(({ job }) => toneOf(job) === tone)
      .map(({ job, y }) => `M${x(job.due)},${y}V${axis}${DOT}`)
      .join('');

  return (
    <>
      {late.length > 0 && <TimedPath d={tails} tone="lost" weight={Math.max(pitch - 2, 1.5)} />}
      {(['muted', 'due', 'success', 'lost'] as const).map((tone) => (
        <PathCanvas key={tone} tone={tone} weight={2}>
          <path d={poles(tone)} />
        </PathCanvas>
      ))}
      {/* Each job has a backdrop in the colour of its zone, so the now line never cuts through it. */}
      {perches.map(({ job, boxes, ...feet }) =>
        boxes.map((box) => (
          <div
            key={`${job.member} ${box.y}`}
            className={job.due <= now ? 'job-pad is-due' : 'job-pad'}
            style={placement({ ...box, x: feet.x + box.x, y: feet.y + box.y }, stage)}
          />
        )),
      )}
    </>
  );
}
