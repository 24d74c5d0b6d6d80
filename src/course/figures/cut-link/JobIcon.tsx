import type { CSSProperties, ReactNode } from 'react';

/** Outlines on a 24 × 18 grid: a banknote and an envelope. */
const BANKNOTE = 'M1 2h22v14H1zM15 9a3 3 0 1 0-6 0 3 3 0 0 0 6 0M4 9h1.5M18.5 9H20';
const ENVELOPE = 'M1 1h22v16H1zM1 1l11 9 11-9';
const CROSSED_OUT = 'M-1 19 25-1';

interface JobIconProps {
  readonly id: string;
  readonly isLost: boolean;
  readonly style: CSSProperties;
}

/** Tells the two jobs apart by shape. */
export function JobIcon({ id, isLost, style }: JobIconProps): ReactNode {
  return (
    <svg viewBox="-2 -2 28 22" fill="none" stroke="currentColor" strokeWidth={1.6} style={style} aria-hidden="true">
      <path d={(id === 'charge' ? BANKNOTE : ENVELOPE) + (isLost ? CROSSED_OUT : '')} />
    </svg>
  );
}
