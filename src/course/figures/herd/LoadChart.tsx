import { formatSeconds } from '#lib/time.ts';
import { Axis, Label, Path, TimedPath, useStage } from '#ui/drawing/index.ts';
import { greatest, max, range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { BAR_MS, peaksOf } from './peaks.ts';
import { BUCKET } from './plan.ts';
import { CAPACITY, lastWave, type Load, type Traffic } from './service.ts';

const MARGIN = 18;
/** The most jobs that a bar shows to scale. A taller bar is broken, so that the capacity is high enough to see. */
const CEILING = 3 * CAPACITY;
/** The room that a bar's number needs, in px. */
const [NUMBER_WIDTH, NUMBER_HEIGHT] = [40, 19];

interface LoadChartProps {
  readonly traffic: Traffic;
  /** In ms after the first failure. */
  readonly now: number;
  /** The base delay, in ms. */
  readonly delay: number;
  readonly top: number;
  readonly base: number;
  readonly hasTimes: boolean;
}

/** The peak load on a service over time, against its capacity. */
export function LoadChart({ traffic: { loads, crashes }, now, delay, top, base, hasTimes }: LoadChartProps): ReactNode {
  const { width } = useStage();
  const end = lastWave(delay);
  const x = scaleLinear([0, end + BAR_MS], [MARGIN, width - MARGIN]);
  const level = scaleLinear([0, CEILING], [base, top]);
  const barWidth = x(BAR_MS) - x(0) - 1;
  const bar = ([at, jobs]: [number, number]): string =>
    jobs > CEILING
      ? `M${x(at)},${base}V${top + 22}l${barWidth},-5V${base}zM${x(at)},${top}v18l${barWidth},-5V${top}z`
      : `M${x(at)},${base}V${level(jobs)}h${barWidth}V${base}z`;
  const bars = (isCounted: (load: Load) => boolean) => (time: number) =>
    peaksOf(loads.filter((load) => load.at <= time && isCounted(load)))
      .map(bar)
      .join('');
  const peaks = peaksOf(loads.filter(({ at }) => at <= now));
  const spikes = peaks.filter(([, jobs]) => jobs > CAPACITY);
  const aboveLine = level(CAPACITY) - NUMBER_HEIGHT;
  return (
    <>
      {/* Served jobs cover the foot of each bar, which leaves the rejected jobs red. */}
      <TimedPath d={bars(() => true)} tone="lost" fill="solid" weight={0} />
      <TimedPath d={bars(({ isServed }) => isServed)} tone="success" fill="solid" weight={0} />
      <TimedPath
        d={(time) => `M${x(Math.max(time, 0)) - 4},${base + 5}l4,-5l4,5z`}
        tone="ink"
        fill="solid"
        weight={0}
      />
      <Axis scale={x} y={base} ticks={hasTimes ? range(0, end + 1, delay) : []} format={formatSeconds} />
      <Path d={`M${MARGIN},${level(CAPACITY)}H${width - MARGIN}`} tone="ink" dashed instant />
      <Label x={x(0.71 * end)} y={aboveLine} anchor="middle" tone="ink">
        {width < 350 ? `max ${CAPACITY}` : `capacity: ${CAPACITY}`} per {BUCKET} ms
      </Label>
      {spikes.map(([at]) => {
        const wave = spikes.filter(([other]) => Math.abs(x(other) - x(at)) < NUMBER_WIDTH);
        if (wave[0]![0] !== at) return null;
        const [peakAt, peak] = greatest(wave, ([, jobs]) => jobs)!;
        const y = level(peak) - NUMBER_HEIGHT;
        // The number stands on its bar, or beside a bar that leaves no room above.
        const position =
          y >= top
            ? ({ x: x(peakAt) + barWidth / 2, y, anchor: 'middle' } as const)
            : ({ x: x(at) - 3, y: top, anchor: 'end' } as const);
        return (
          <Label key={at} {...position} tone="lost" strong isSilent>
            {peak}
          </Label>
        );
      })}
      {now < 0 && (
        <Label x={MARGIN} y={aboveLine} isSilent>
          Peak load
        </Label>
      )}
      {crashes.length === 0 && now >= loads.at(-1)!.at && (
        <Label x={x(delay) + 6} y={(level(CAPACITY) + base) / 2 - 9} tone="success" strong>
          peak: {max(peaks, ([, jobs]) => jobs)} jobs
        </Label>
      )}
    </>
  );
}
