import { Actor, Bar, Dot, Label, Line, Path, Result, Slot, useStage } from '#ui/drawing/index.ts';
import { count } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import type { SweepState } from './scenario.ts';

export const TIMELINE_HEIGHT = 130;
/** The time between sweeps, as a share of the time it takes to move every job. */
const GAP = 1 / 11;

interface TimelineProps {
  readonly state: SweepState;
  /** How many jobs there are, and how many of them will have moved after the last sweep. */
  readonly total: number;
  readonly movable: number;
}

/** A head and shoulders, 22 px wide and 26 px tall. @param x its middle */
function person(x: number, top: number): string {
  return `M${x - 6},${top + 6}a6,6 0 1 0 12,0a6,6 0 1 0 -12,0M${x - 11},${top + 26}a11,11 0 0 1 22,0z`;
}

/** Redis's time. Each sweep is a block as long as its batch, and another client waits for the gap after it. */
export function Timeline({ state, total, movable }: TimelineProps): ReactNode {
  const { sweptTotals, limit, batch, held } = state;
  const { width, height } = useStage();
  const top = height - TIMELINE_HEIGHT;
  const block = { y: top + 30, height: 26 };
  const finished = [...new Set(sweptTotals)].filter((moved) => moved > 0);
  const planned = range(finished.at(-1) ?? 0, movable, limit).map((moved) => Math.min(moved + limit, movable));
  const ends = [...finished, ...planned];
  const x = scaleLinear([0, total * 1.42], [10, width - 10]);
  const gap = x(total * GAP) - x(0);
  const sweeps = ends
    .map((end, index) => ({ from: x(ends[index - 1] ?? 0) + index * gap, to: x(end) + index * gap }))
    .filter(({ to }) => to + gap <= width);
  // Removing the batch counts as one step, and so does each push.
  const progress = held?.length ? 1 - held.length / (batch.length + 1) : 0;
  const outcome = held
    ? ({ tone: 'lost', text: 'Client blocked', caption: 'by the sweep' } as const)
    : finished.length > 0
      ? ({ tone: 'success', text: '✓ Client served', caption: 'in the gap' } as const)
      : ({ tone: 'ink', text: count(ends.length, 'sweep'), caption: 'will block other clients' } as const);

  return (
    <>
      <Actor kind="server" name="Redis" status="over time →" inline x={0} y={top} width={width} height={64} />
      {sweeps.length < ends.length && (
        <Label x={width - 10} y={top + 9} anchor="end">
          +{ends.length - sweeps.length} later
        </Label>
      )}
      {sweeps.map(({ from, to }, index) => {
        const isFinished = index < finished.length;
        const isRunning = held !== undefined && index === finished.length;
        const elapsed = (to - from) * (isRunning ? progress : 1);
        const clientX = isRunning ? from + elapsed : to + gap / 2;
        const hasStarted = isFinished || isRunning;
        return (
          <Fragment key={ends[index]}>
            <Slot {...block} x={from} width={to - from} tone="lost" />
            {hasStarted && <Bar {...block} x={from} width={elapsed} tone="lost" />}
            {!isRunning && to - from > 64 && (
              <Label x={(from + to) / 2} y={block.y + 4} anchor="middle" tone="lost" backdrop={isFinished} strong>
                sweep {index + 1}
              </Label>
            )}
            {isFinished && (
              <Dot x={clientX} y={block.y + 13} radius={Math.min(gap / 2, 12)} tone="success">
                ✓
              </Dot>
            )}
            <Line
              from={{ x: from, y: top + 76 }}
              to={{ x: Math.max(from + elapsed - (isRunning ? 10 : 0), from), y: top + 76 }}
              tone={hasStarted ? 'lost' : 'muted'}
              weight={hasStarted ? 3 : 1.5}
              dashed={!hasStarted}
            />
            {!isRunning && to - from > 64 && (
              <Label x={(from + to) / 2} y={top + 79} anchor="middle" tone={isFinished ? 'lost' : 'muted'}>
                {isFinished ? 'waited' : 'will wait'}
              </Label>
            )}
            <Path
              d={person(Math.max(clientX, 12), top + 70)}
              tone={isRunning ? 'lost' : isFinished ? 'success' : 'muted'}
              fill={hasStarted ? 'solid' : 'tint'}
            />
          </Fragment>
        );
      })}
      <Result x={0} y={height - 28} tone={outcome.tone} caption={outcome.caption} inline>
        {outcome.text}
      </Result>
    </>
  );
}
