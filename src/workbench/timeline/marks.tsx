import { grouped } from '#engine/redis/index.ts';
import type { Tone } from '#ui/drawing/index.ts';
import { mean, range } from 'd3-array';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { area, curveStepAfter } from 'd3-shape';
import type { ReactNode } from 'react';
import type { Span, Write } from '#engine/runtime/index.ts';
import { meansFrom, MIN_BAR_WIDTH } from './density.ts';
import { LOOKS, roughNumber, type Look } from './format.ts';
import { peaksFrom } from './layout.ts';

/** From ms to px. It is clamped, so that a bar's label stays in view. */
export type TimeScale = ScaleLinear<number, number>;

export const CHARACTER_WIDTH = 7.5;
const CAPITAL_WIDTH = 10;
const DOT_SPACING = 5;

export function isInView(x: TimeScale, from: number, to = from): boolean {
  const [start, end] = x.domain();
  return to >= start! && from <= end!;
}

export function extentStyle(x: TimeScale, from: number, to: number): { left: number; width: number } {
  return { left: x(from), width: x(to) - x(from) };
}

export function firstThatFits(labels: readonly string[], width: number): string | undefined {
  return labels.find((text) => text.length * CHARACTER_WIDTH + 10 < width);
}

export interface TimeBar {
  readonly from: number;
  readonly to: number;
  readonly top: number;
  readonly look: Look;
  /** The first that fits is shown. */
  readonly labels: () => readonly string[];
}

/** Bars in order of time. Those that would be hidden by another are skipped, so the width limits their number. */
export function Bars({ x, bars }: { readonly x: TimeScale; readonly bars: readonly TimeBar[] }): ReactNode {
  const drawnTo = new Map<string, number>();
  const drawn: ReactNode[] = [];
  for (const { from, to, top, look, labels } of bars) {
    if (!isInView(x, from, to) || x(to) < (drawnTo.get(look + top) ?? 0)) continue;
    drawnTo.set(look + top, x(to) + 3);
    const width = Math.max(x(to) - x(from) - 1, MIN_BAR_WIDTH);
    const label = firstThatFits(labels(), width);
    drawn.push(
      <span
        key={drawn.length}
        className="run-bar"
        data-look={look}
        data-tone={LOOKS[look].tone}
        style={{ left: x(from), width, top }}
      >
        {label && <span>{label}</span>}
      </span>,
    );
  }
  return drawn;
}

/** A tick for each write, named where there is room. */
export function WriteTicks({ x, writes }: { readonly x: TimeScale; readonly writes: readonly Write[] }): ReactNode {
  const shown: Write[] = [];
  for (const write of writes) {
    const last = shown.at(-1);
    if (isInView(x, write.at) && (!last || x(write.at) - x(last.at) >= 4)) shown.push(write);
  }
  return shown.map(({ at, words: [name = ''] }, i) => (
    <span key={at} className="run-write" style={{ left: x(at) - 1 }}>
      {x(shown[i + 1]?.at ?? Infinity) - x(at) > name.length * CAPITAL_WIDTH + 8 && name}
    </span>
  ));
}

export function Outcome({ look, left }: { readonly look: Look; readonly left?: number }): ReactNode {
  return (
    <svg className="run-outcome" viewBox="0 0 18 18" aria-hidden="true" data-tone={LOOKS[look].tone} style={{ left }}>
      <circle cx={9} cy={9} r={8} />
      <path d={look === 'completed' ? 'm5.5 9.3 2.4 2.4 4.6-5' : 'm6 6 6 6m0-6-6 6'} />
    </svg>
  );
}

interface CountsProps {
  readonly x: TimeScale;
  readonly height: number;
  readonly tone: Tone;
  /** Whether the count only ever grows. */
  readonly isTotal?: boolean;
  readonly spans: readonly Pick<Span, 'from' | 'to'>[];
}

/** How many spans overlap over time. The area is the mean in each px, and dots mark peaks too brief to raise it. */
export function Counts({ x, height, tone, spans, isTotal }: CountsProps): ReactNode {
  const [left, right] = x.range() as [number, number];
  const columns = range(left, right + 1);
  const times = columns.map(x.invert);
  const peaks = peaksFrom(spans, times);
  const means = isTotal ? peaks : meansFrom(spans, times);
  const most = Math.max(...peaks);
  const y = scaleLinear([0, most || 1], [height - 3, 19]);
  const outline = area<number>((_, i) => columns[i]!, y(0), y).curve(curveStepAfter);
  const dots = range(0, columns.length, DOT_SPACING).flatMap((i) => {
    const top = y(Math.max(...peaks.slice(i, i + DOT_SPACING)));
    const areaTop = y(Math.max(...means.slice(Math.max(i - 1, 0), i + DOT_SPACING + 1)));
    return areaTop - top > 3 ? `M${columns[i]! + DOT_SPACING / 2} ${top}h0` : [];
  });
  const label = isTotal ? `total ${grouped(most)}` : `peak ${grouped(most)}`;
  const average = mean(means)!;
  const text = dots.length > 0 ? `${label}, average ${average < 0.001 ? '< 0.001' : roughNumber(average)}` : label;
  const peakX = columns[peaks.indexOf(most)]!;
  return (
    <svg className="run-counts" data-tone={tone} height={height}>
      <path d={outline(means)!} />
      <path d={outline.lineY1()(means)!} />
      <path className="run-peaks" d={dots.join('')} />
      <text x={Math.min(Math.max(peakX, left + 12), right - text.length * CHARACTER_WIDTH)} y={14}>
        {text}
      </text>
    </svg>
  );
}
