import {
  Customer,
  CUSTOMER_SIZE,
  hop,
  Nameplate,
  useLanded,
  Verdict,
  WORKER_SIZE,
  type Outcome,
} from '#ui/drawing/cast/index.ts';
import { Arrow, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { Banknote } from '../shared/drawings/Banknote.tsx';
import { LINE_HEIGHT, type Layout } from './layout.ts';
import { lostJob, type Instant } from './outcome.ts';
import type { Attempt } from './simulation.ts';
import { TRIP_MS } from './story.ts';

/** The distance between banknotes, in px. */
const NOTE_PITCH = { wide: 86, narrow: 53 };

function judgeCharges([first, repeat]: readonly Attempt[]): Outcome {
  if (!first) return { text: 'Not charged', tone: 'ink' };
  if (repeat) return { text: 'Charged twice', tone: 'lost' };
  if (first.secondsLate) return { text: `Paid ${first.secondsLate} s late`, tone: 'lost' };
  return { text: 'Charged once', tone: 'success' };
}

function judgeEmail(instant: Instant): Outcome {
  if (lostJob(instant)) return { text: 'Email lost', tone: 'lost' };
  const isSent = instant.run.attempts.some(({ id }) => id === 'email');
  return isSent ? { text: 'Email sent', tone: 'success' } : { text: 'No email yet', tone: 'muted' };
}

/** What the customer gets: a charge for each run of `charge`, and perhaps the email. Both are always stated. */
export function Consequences({ instant, layout }: { readonly instant: Instant; readonly layout: Layout }): ReactNode {
  const { width, isNarrow } = useStage();
  const { worker, customer } = layout;
  const charges = instant.run.attempts.filter(({ id }) => id === 'charge');
  const paid = useLanded(charges.length);
  const isLost = lostJob(instant) !== undefined;
  const y = worker.y - LINE_HEIGHT * worker.scale;
  const reach = (WORKER_SIZE.width * worker.scale) / 2;
  const [from, to] = [
    { x: worker.x + reach, y },
    { x: customer.x - reach, y },
  ];
  const pitch = NOTE_PITCH[isNarrow ? 'narrow' : 'wide'];
  const isStacked = to.x - from.x < 2 * pitch;
  const head = customer.y - CUSTOMER_SIZE.height * customer.scale;
  const line = isNarrow ? 23 : 31;
  const right = width - (isNarrow ? 6 : 16);
  return (
    <>
      <Arrow from={from} to={to} tone={paid > 1 ? 'lost' : 'muted'} weight={2.2} />
      <Customer {...customer} mood={isLost || paid > 1 ? 'unhappy' : paid > 0 ? 'happy' : 'hopeful'} />
      <Nameplate {...customer} name="Customer" />
      <p className="visually-hidden">Charges so far: {charges.length}</p>
      {charges.map(({ at }, nth) => (
        <Banknote
          key={at}
          kind={nth === 0 ? 'first' : 'repeat'}
          x={to.x - pitch * (isStacked ? 0.6 : nth + 0.6)}
          y={y - pitch * (isStacked ? 0.35 + nth / 2 : 0.35)}
          move={{ from: { ...from, opacity: 0 }, route: hop(0), delay: TRIP_MS }}
        />
      ))}
      <Verdict x={right} y={head - 2 * line - 4} anchor="end" {...judgeCharges(charges)} />
      <Verdict x={right} y={head - line - 4} anchor="end" {...judgeEmail(instant)} />
    </>
  );
}
