import { bitLength, exactPrioritizedScore, lostBits, SCORE_FIELDS, unpackPrioritized } from '#engine/queue/index.ts';
import { BitRuler } from '#ui/keys/BitRuler.tsx';
import type { ReactNode } from 'react';

interface ScoreBitsProps {
  /** In score order. */
  readonly jobs: readonly (readonly [name: string, priority: number, arrival: number])[];
  /** Which bit decides the order of two neighbours, or whether each score fits in a double. */
  readonly show: 'order' | 'precision';
}

function explainPrecision(score: bigint): string {
  const length = `the score has ${bitLength(score)} bits`;
  if (lostBits(score) === 0) return `Within the limit, ${length}, and a double keeps them all.`;
  const { arrival } = unpackPrioritized(Number(score));
  return `Past the limit, ${length}, and a double can’t keep the last bit. It rounds the score to ${Number(score)}, which ties with arrival ${arrival}.`;
}

/** A static picture of prioritized jobs' scores in binary. */
export function ScoreBits({ jobs, show }: ScoreBitsProps): ReactNode {
  const rows = jobs.map(([name, priority, arrival]) => {
    const score = exactPrioritizedScore(priority, arrival);
    return { name, score, ...(show === 'precision' && { note: explainPrecision(score) }) };
  });
  return <BitRuler fields={SCORE_FIELDS.prioritized} rows={rows} isCompared={show === 'order'} />;
}
