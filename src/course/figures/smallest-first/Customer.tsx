import { Customer as Person, CUSTOMER_SIZE, useLanded, type CustomerMood } from '#ui/drawing/cast/index.ts';
import { Item, useStage } from '#ui/drawing/index.ts';
import { count, ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { URGENT } from './scenario.ts';

interface CustomerProps {
  /** The email's rank in the set, or -1 once it has been sent. */
  readonly rank: number;
  /** How many jobs ran before the email, or -1 until it has been sent. */
  readonly waited: number;
}

interface Reaction {
  readonly lead: string;
  readonly result: string;
  readonly mood: CustomerMood;
}

const TONES = { unhappy: 'lost', hopeful: 'due', happy: 'success' } as const;

/** What the customer says about the email. @param isBrief for a narrow bubble */
function react({ rank, waited }: CustomerProps, isBrief: boolean): Reaction {
  if (waited === 0) return { lead: 'That was quick.', result: 'I’m back in!', mood: 'happy' };
  if (waited > 0)
    return {
      lead: `${isBrief ? '' : 'Finally! '}I had to wait for`,
      result: count(waited, 'other job'),
      mood: 'unhappy',
    };
  return {
    lead: isBrief ? `My ${URGENT} email is` : `I’m locked out! My ${URGENT} email is`,
    result: `${rank === 0 ? 'next' : ordinal(rank + 1)} in line`,
    mood: rank === 0 ? 'hopeful' : 'unhappy',
  };
}

/** The person who is waiting for the password reset email. */
export function Customer(props: CustomerProps): ReactNode {
  const { width, isNarrow } = useStage();
  const [shown, current] = [react(useLanded(props, `${props.rank} ${props.waited}`), isNarrow), react(props, false)];
  const scale = isNarrow ? 0.68 : 0.92;
  const x = width - (CUSTOMER_SIZE.width * scale) / 2 - (isNarrow ? 7 : 20);
  return (
    <>
      <Person x={x} y={CUSTOMER_SIZE.height * scale + (isNarrow ? 6 : 10)} scale={scale} mood={shown.mood} />
      <Item x={x - (CUSTOMER_SIZE.width * scale) / 2 - 9} y={isNarrow ? 5 : 10} className="speech" instant>
        <p aria-hidden="true">
          {shown.lead} <b data-tone={TONES[shown.mood]}>{shown.result}</b>
        </p>
      </Item>
      <p className="visually-hidden">
        The customer says: “{current.lead} {current.result}”
      </p>
    </>
  );
}
