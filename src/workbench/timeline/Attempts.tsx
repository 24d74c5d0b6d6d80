import { jobLabel } from '#engine/runtime/index.ts';
import { quantity } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { busyShare, columnsOf, findCrowds, type Stretch } from './density.ts';
import { lookOf, roughNumber, shortLabel } from './format.ts';
import { ROW, type Attempt } from './layout.ts';
import { Bars, extentStyle, firstThatFits, isInView, type TimeScale } from './marks.tsx';

const HEIGHT = 22;
const topOf = ({ slot }: Attempt): number => 6 + slot * ROW.slot;

/** A process's attempts as bars, or as the share of the time that they take where bars would exaggerate it. */
export function Attempts({ x, attempts }: { readonly x: TimeScale; readonly attempts: readonly Attempt[] }): ReactNode {
  const [start, end] = x.domain() as [number, number];
  const pixel = (end - start) / (x(end) - x(start));
  const visible = attempts.filter(({ from, to }) => isInView(x, from, to));
  const crowds = findCrowds(visible, pixel);
  const crowded = new Set(crowds.flatMap((crowd) => crowd.attempts));
  const bars = visible
    .filter((attempt) => !crowded.has(attempt))
    .map((attempt) => ({
      from: attempt.from,
      to: attempt.to,
      top: topOf(attempt),
      look: lookOf(attempt.span),
      labels: () => [jobLabel(attempt.job), shortLabel(attempt.job)],
    }));
  return (
    <>
      <Bars x={x} bars={bars} />
      {crowds.map((crowd) => (
        <Crowd key={crowd.attempts[0]!.span.order} x={x} crowd={crowd} pixel={pixel} />
      ))}
    </>
  );
}

interface CrowdProps {
  readonly x: TimeScale;
  readonly crowd: Stretch;
  readonly pixel: number;
}

function Crowd({ x, crowd, pixel }: CrowdProps): ReactNode {
  const { left, width } = extentStyle(x, crowd.from, crowd.to);
  const columns = columnsOf(crowd, pixel);
  const outline = (parts: readonly Stretch[], least: number): string =>
    parts
      .filter(({ attempts }) => attempts.length > 0)
      .map((part) => {
        const height = Math.max(busyShare(part) * HEIGHT, least);
        return `M${x(part.from) - left} ${HEIGHT}v${-height}H${x(part.to) - left}V${HEIGHT}z`;
      })
      .join('');
  const failures = columns.map((column) => ({
    ...column,
    attempts: column.attempts.filter(({ span }) => lookOf(span) !== 'active'),
  }));
  const busy = `busy ${roughNumber(100 * busyShare(crowd))}%`;
  const label = firstThatFits(
    [`${quantity(crowd.attempts.length, 'brief attempt')}, ${busy} of the time`, `${busy} of the time`, busy],
    width,
  );
  return (
    <span className="run-crowd" style={{ left, width, top: topOf(crowd.attempts[0]!) }}>
      <svg>
        <path data-tone="success" d={outline(columns, 1.5)} />
        <path data-tone="lost" d={outline(failures, 4)} />
      </svg>
      {label && <span>{label}</span>}
    </span>
  );
}
