import { Actor, grid, Label, Lane, Path, TimedPath, TimedText, useStage, type Point } from '#ui/drawing/index.ts';
import { sum } from 'd3-array';
import type { ReactNode } from 'react';
import { progressOf, type Progress } from './journey.ts';
import { DOWNTIME, type Traffic } from './service.ts';

export const CROWD_HEIGHT = 84;
/** The crowd stands in a square with this many dots on each side, this many px apart. */
const SIDE = 10;
const PITCH = 7.3;
const MARGIN = 9;

interface CrowdProps {
  readonly traffic: Traffic;
  /** From 0 to 1. */
  readonly jitter: number;
  /** In ms after the first failure. */
  readonly now: number;
  readonly y: number;
}

/** A zero-length line, which a round cap turns into a dot. */
const dot = ({ x, y }: Point): string => `M${x.toFixed(1)},${y.toFixed(1)}h0`;

function statusOf(isDown: boolean, crashes: number): string {
  if (isDown) return 'Crashed';
  return crashes > 0 ? 'Recovered' : 'Service up';
}

/** Jobs that cross a lane as their backoff runs out, and the service that takes them or turns them away. */
export function Crowd({ traffic: { journeys, crashes, loads, lost }, jitter, now, y }: CrowdProps): ReactNode {
  const { width } = useStage();
  const serviceWidth = Math.max(0.28 * width, 130);
  const gate = width - serviceWidth;
  const seat = grid({ x: gate + 9, y: y + 30, width: serviceWidth - 18, height: 29 }, { columns: 20, rows: 5, gap: 0 });
  const seatAt = (index: number): Point => ({ x: seat(index).x + seat(index).width / 2, y: seat(index).y + 3 });
  const crashCount = crashes.filter((at) => at <= now).length;
  const isDown = crashes.some((at) => at <= now && now < at + DOWNTIME);
  const servedBy = (time: number): number =>
    sum(loads, ({ at, jobs, isServed }) => (isServed && at <= time ? jobs : 0));
  const isOver = now >= loads.at(-1)!.at;
  const tone = isDown ? 'lost' : servedBy(now) > 0 ? 'success' : undefined;

  const inLane = (status: Progress['status']) => (time: number) =>
    journeys
      .map((journey, index) => {
        const progress = progressOf(journey, time);
        if (progress.status !== status) return '';
        const column = Math.floor(index / SIDE);
        const home = MARGIN + PITCH * column;
        // Jobs that arrive together queue up at the gate, and jobs that arrive alone walk right up to it.
        const target = gate - MARGIN - 2 - PITCH * (SIDE - 1 - column) * (1 - jitter);
        return dot({ x: home + (target - home) * progress.share, y: y + MARGIN + PITCH * (index % SIDE) });
      })
      .join('');
  const seated = (time: number): string =>
    journeys
      .filter((journey) => progressOf(journey, time).status === 'served')
      .map((_, index) => dot(seatAt(index)))
      .join('');

  return (
    <>
      <Lane x={0} y={y} width={gate - 4} height={CROWD_HEIGHT} />
      <Actor
        kind="service"
        name={statusOf(isDown, crashCount)}
        x={gate}
        y={y}
        width={serviceWidth}
        height={CROWD_HEIGHT}
        tone={tone}
      />
      <Path d={journeys.map((_, index) => dot(seatAt(index))).join('')} weight={1.5} instant />
      <TimedPath d={seated} tone="success" weight={4.5} />
      <TimedPath d={inLane('waiting')} tone="due" weight={5.5} />
      <TimedPath d={inLane('failed')} tone="lost" weight={5.5} />
      <Label x={gate + 11} y={y + 61} tone={tone} strong>
        <TimedText text={(time) => `${servedBy(time)} served`} />
      </Label>
      {now < 0 && (
        <Label x={2 * MARGIN + SIDE * PITCH} y={y + CROWD_HEIGHT / 2 - 9} tone="due" strong>
          retries →
        </Label>
      )}
      {isOver && (
        <Label
          x={MARGIN}
          y={y + CROWD_HEIGHT / 2 - 9}
          width={lost > 0 ? gate - 2 * MARGIN - SIDE * PITCH : undefined}
          tone={lost > 0 ? 'lost' : 'success'}
          strong
        >
          {lost > 0 ? `${lost} jobs failed` : 'Every job done'}
        </Label>
      )}
    </>
  );
}
