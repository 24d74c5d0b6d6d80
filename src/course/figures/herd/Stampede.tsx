import {
  Crowd,
  CROWD_ASPECT,
  Service,
  SERVICE_SIZE,
  Verdict,
  type JobState,
  type Mood,
} from '#ui/drawing/cast/index.ts';
import { Label, useStage, type Point } from '#ui/drawing/index.ts';
import { sort, sum } from 'd3-array';
import type { ReactNode } from 'react';
import { useLive } from '../shared/drawings/use-live.ts';
import { progressOf } from './journey.ts';
import { DOWNTIME, type Journey, type Traffic } from './service.ts';

export const MARGIN = 8;
const ROWS = 5;
const STATES = ['ready', 'late', 'lost', 'finished'] as const;
/** How long a served job takes to pass the service, and how early the service sees a crash coming, in base delays. */
const [PASSING, WARNING] = [0.12, 0.6];
/** The room that the verdict needs, in px. */
const VERDICT_WIDTH = 112;

interface StampedeProps {
  readonly traffic: Traffic;
  /** How many jobs are drawn. */
  readonly faces: number;
  /** From 0 to 1. */
  readonly jitter: number;
  /** The base delay, in ms. */
  readonly delay: number;
  readonly floor: number;
}

/** Jobs that run at the service as their backoff runs out. It either lets them through or throws them back. */
export function Stampede({
  traffic: { journeys, crashes, loads, lost },
  faces,
  jitter,
  delay,
  floor,
}: StampedeProps): ReactNode {
  const { width, isNarrow } = useStage();
  const now = useLive((time) => time);
  const [size, scale] = isNarrow ? [13, 0.75] : [17, 1.25];
  const pitch = size + 1;
  const crowdWidth = (pitch * faces) / ROWS;
  const exit = width - MARGIN - crowdWidth;
  const gate = exit - scale * SERVICE_SIZE.width - 12;
  const served = sum(loads, ({ at, jobs, isServed }) => (isServed && at <= now ? jobs : 0));
  const isDown = crashes.some((at) => at <= now && now < at + DOWNTIME);
  const isOver = now >= loads.at(-1)!.at;

  const drawn = journeys.slice(0, faces);
  const finishers = sort(
    drawn.filter(({ isServed }) => isServed),
    ({ arrivals }) => arrivals.at(-1),
  );
  const slotAt = (index: number): { offset: number; y: number } => ({
    offset: pitch * (Math.floor(index / ROWS) + 0.5),
    y: floor - 1 - pitch * CROWD_ASPECT * (index % ROWS),
  });

  function moodOf(): Mood {
    if (isDown) return 'crashed';
    if (crashes.some((at) => now < at && at - now < WARNING * delay)) return 'worried';
    return 'awake';
  }
  function place(journey: Journey, index: number): Point & { readonly state: JobState } {
    const { status, share } = progressOf(journey, now);
    const { offset, y } = slotAt(index);
    // Jobs that arrive together pile up at the service, and jobs that arrive alone run right up to it.
    const front = gate - pitch / 2 - (crowdWidth - offset - pitch / 2) * (1 - jitter);
    const sinceLast = now - journey.arrivals.at(-1)!;
    if (status === 'served') {
      // The last jobs hurry, so that all of them are in place for the verdict.
      const duration = Math.min(PASSING * delay, loads.at(-1)!.at - journey.arrivals.at(-1)!);
      const passed = sinceLast >= duration ? 1 : sinceLast / duration;
      const seat = slotAt(finishers.indexOf(journey));
      return {
        x: front + (width - MARGIN - seat.offset - front) * passed,
        y: y + (seat.y - y) * passed,
        state: 'finished',
      };
    }
    const home = MARGIN + offset;
    return {
      x: home + (front - home) * share,
      y,
      state: status === 'waiting' ? 'ready' : sinceLast < 0 ? 'late' : 'lost',
    };
  }
  const jobs = drawn.map(place);
  const outcome = `${crashes.length} ${crashes.length === 1 ? 'crash' : 'crashes'}`;
  const tone = crashes.length > 0 ? 'lost' : 'success';
  const room = gate - MARGIN - crowdWidth;
  return (
    <>
      {STATES.map((state) => (
        <Crowd key={state} state={state} size={size} points={jobs.filter((job) => job.state === state)} />
      ))}
      <Service x={(gate + exit) / 2} y={floor} scale={scale} mood={moodOf()} />
      <Label x={(gate + exit) / 2} y={floor + 1} anchor="middle" tone={isDown ? 'lost' : 'ink'} strong>
        {isDown ? 'Crashed' : 'Service'}
      </Label>
      <Label x={width - MARGIN} y={floor + 1} anchor="end" tone="ink">
        {served} served
      </Label>
      {now < 0 && (
        <Label x={MARGIN} y={floor + 1} tone="due" strong isSilent>
          retries →
        </Label>
      )}
      {isOver && lost > 0 && (
        <Label x={gate} y={floor + 1} anchor="end" tone="ink">
          {lost} failed
        </Label>
      )}
      {isOver &&
        (room >= VERDICT_WIDTH ? (
          <Verdict x={MARGIN} y={floor - 3.2 * size} anchor="start" tone={tone} text={outcome} />
        ) : (
          <Label x={MARGIN} y={floor - 3.2 * size} width={room} tone={tone} strong>
            {outcome}
          </Label>
        ))}
    </>
  );
}
