import type { ReactNode } from 'react';
import { textWidth, Verdict, type Outcome } from '../../cast/index.ts';
import type { Measures } from './measures.ts';
import { spread } from './spread.ts';

export interface TimedVerdict extends Omit<Outcome, 'caption'> {
  /** The time that it stands above. */
  readonly time: number;
}

interface VerdictsProps {
  readonly verdicts: readonly TimedVerdict[];
  readonly now: number;
  readonly measures: Measures;
}

/** Outcomes above the axis, moved apart and, if there is room, off the now line. */
export function Verdicts({ verdicts, now, measures: { x, width, ground, isNarrow } }: VerdictsProps): ReactNode {
  const inOrder = verdicts.toSorted((a, b) => a.time - b.time);
  const spans = inOrder.map(({ time, text }) => ({ x: x(time), width: textWidth(text, isNarrow ? 21 : 28) + 16 }));
  const nudges =
    spread(spans, 0, x(now), Infinity) ?? spread(spans, x(now), width, Infinity) ?? spread(spans, 0, width, Infinity);
  return inOrder.map(({ time, ...outcome }, index) => (
    <Verdict key={outcome.tone} {...outcome} x={x(time) + (nudges?.[index] ?? 0)} y={ground - 42} anchor="middle" />
  ));
}
