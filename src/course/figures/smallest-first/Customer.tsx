import { Customer as Person, CUSTOMER_SIZE, useLanded } from '#ui/drawing/cast/index.ts';
import { Item, useStage } from '#ui/drawing/index.ts';
import { ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { URGENT } from './scenario.ts';

interface Speech {
  readonly lead: string;
  readonly result: string;
}

/** What the customer says about the email at a rank. @param isBrief for a narrow bubble */
function describe(rank: number, isBrief: boolean): Speech {
  if (rank < 0) return { lead: isBrief ? 'I got the email.' : `I got my ${URGENT} email.`, result: 'I’m back in!' };
  const lead = isBrief ? `My ${URGENT} email is` : `I’m locked out! My ${URGENT} email is`;
  return { lead, result: `${rank === 0 ? 'next' : ordinal(rank + 1)} in line` };
}

interface CustomerProps {
  /** The email's rank in the set, or -1 once it has been sent. */
  readonly rank: number;
  /** Its rank in the picture, which differs while it is being dragged. */
  readonly drawnRank: number;
}

/** The person who is waiting for the password reset email. */
export function Customer({ rank, drawnRank }: CustomerProps): ReactNode {
  const { width, isNarrow } = useStage();
  const landed = useLanded(drawnRank);
  const [shown, current] = [describe(landed, isNarrow), describe(rank, false)];
  const scale = isNarrow ? 0.68 : 0.92;
  const x = width - (CUSTOMER_SIZE.width * scale) / 2 - (isNarrow ? 7 : 20);
  return (
    <>
      <Person
        x={x}
        y={CUSTOMER_SIZE.height * scale + (isNarrow ? 6 : 10)}
        scale={scale}
        mood={landed < 0 ? 'happy' : landed === 0 ? 'hopeful' : 'unhappy'}
      />
      <Item x={x - (CUSTOMER_SIZE.width * scale) / 2 - 9} y={isNarrow ? 5 : 10} className="speech" instant>
        <p aria-hidden="true">
          {shown.lead} <b data-tone={landed < 0 ? 'success' : landed === 0 ? 'due' : 'lost'}>{shown.result}</b>
        </p>
      </Item>
      <p className="visually-hidden">
        The customer says: “{current.lead} {current.result}”
      </p>
    </>
  );
}
