import { formatDuration } from '#lib/time.ts';
import { Item, Label, Timed, TimedText, type Rect, type Tone } from '#ui/drawing/index.ts';
import { count } from '#lib/words.ts';
import { bisectRight } from 'd3-array';
import type { ReactNode } from 'react';
import './poll-or-sleep.css';
import { worstLateness, type PollOrSleepState } from './scenario.ts';
import { ENDS, type Run } from './workers.ts';

interface TotalsProps extends Omit<Rect, 'height'> {
  readonly run: Run;
  readonly state: PollOrSleepState;
}

/** The bars are full at these values, unless a worker exceeds them. */
const FULL = { commands: 64, lateness: 10_000 };

/** A worker’s cost and lateness so far. Both workers' bars share a scale. */
export function Totals({ run, state: { jobs, poller, sleeper }, x, y, width }: TotalsProps): ReactNode {
  const sent = (now: number): number => bisectRight(run.sentAt, now);
  const late = (now: number): number =>
    now >= ENDS
      ? worstLateness(run)
      : Math.max(0, ...jobs.map(({ id, due }) => Math.min(Math.floor(now - due), run.lateness[id]!)));
  const mostSent = Math.max(poller.commands, sleeper.commands, FULL.commands);
  const latest = Math.max(worstLateness(poller), worstLateness(sleeper), FULL.lateness);
  const half = (width - 14) / 2;
  return (
    <>
      <Meter
        x={x}
        y={y}
        width={half}
        tone="ink"
        share={(now) => sent(now) / mostSent}
        text={(now) => count(sent(now), 'command')}
      />
      <Meter
        x={x + width - half}
        y={y}
        width={half}
        tone="lost"
        share={(now) => late(now) / latest}
        text={(now) => (late(now) > 0 ? `up to ${formatDuration(late(now), 'rough')} late` : 'nothing late')}
      />
    </>
  );
}

interface MeterProps extends Omit<Rect, 'height'> {
  readonly tone: Tone;
  readonly share: (now: number) => number;
  readonly text: (now: number) => string;
}

function Meter({ x, y, width, tone, share, text }: MeterProps): ReactNode {
  const bar = { x, y: y + 19, width, height: 10 };
  return (
    <>
      <Label x={x} y={y} tone="ink" strong>
        <TimedText text={text} />
      </Label>
      <Item {...bar} className="meter-track" instant />
      <Timed at={(now) => ({ ...bar, width: width * share(now) })} className="solid" tone={tone} />
    </>
  );
}
