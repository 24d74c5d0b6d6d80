import { Label, Path, Result } from '#ui/drawing/index.ts';
import { ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { URGENT } from './scenario.ts';

interface CustomerProps {
  /** The email's rank in the set, or -1 once it has been sent. */
  readonly rank: number;
  /** The right edge of the speech bubble, in px. */
  readonly right: number;
}

const PERSON = 'M19 19a17 17 0 1 0 34 0a17 17 0 1 0-34 0M30 14v4M42 14v4M14 50c4-17 40-17 44 0';
const LOOKS = {
  waiting: { tone: 'lost', mouth: 'M29 28q7-7 14 0', shackle: 'm4 0v-5a6 6 0 0 1 12 0v5' },
  sent: { tone: 'success', mouth: 'M29 24q7 8 14 0', shackle: 'm14 0v-6a6 6 0 0 1 12 0v2' },
} as const;

/** The person who is waiting for the password reset email, in the top left corner of the stage. */
export function Customer({ rank, right }: CustomerProps): ReactNode {
  const isSent = rank < 0;
  const { tone, mouth, shackle } = LOOKS[isSent ? 'sent' : 'waiting'];
  const bubble = `M91 2H${right - 10}q10 0 10 10v44q0 10-10 10H91q-10 0-10-10V34l-15-8 15-6v-8q0-10 10-10z`;
  return (
    <>
      <Path d={PERSON + mouth} tone="ink" weight={2} instant />
      <Label x={36} y={53} anchor="middle" tone="ink" strong>
        Customer
      </Label>
      <Path d={bubble} instant />
      <Label x={92} y={11} tone="ink">
        {isSent ? 'I got my' : 'I’m locked out!'} <code>{URGENT}</code> {isSent ? 'email.' : 'is'}
      </Label>
      <Result x={92} y={31} tone={tone}>
        {isSent ? 'I’m back in' : `${rank === 0 ? 'next' : ordinal(rank + 1)} in line`}
      </Result>
      <Path d={`M${right - 40} 42h20v14h-20z${shackle}`} tone={tone} weight={2} instant />
    </>
  );
}
