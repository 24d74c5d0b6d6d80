import {
  Customer,
  CUSTOMER_SIZE,
  hop,
  Nameplate,
  Tray,
  useLanded,
  Verdict,
  WORKER_SIZE,
  type Outcome,
} from '#ui/drawing/cast/index.ts';
import { anchor, Arrow, centred, Label } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { Banknote } from '../shared/drawings/Banknote.tsx';
import { LINE_HEIGHT, type Layout } from './layout.ts';
import { lostJob, type Instant } from './outcome.ts';
import { DURATION, type Attempt } from './simulation.ts';
import { TRIP_MS } from './story.ts';

/** In px, at the worker's scale of 1. */
const NOTE_PITCH = 72;

function judgeCharges([first, repeat]: readonly Attempt[], isOver: boolean): Outcome | undefined {
  if (repeat) return { text: 'Charged twice', caption: 'replica still had it', tone: 'lost' };
  if (first?.secondsLate)
    return { text: `Paid ${first.secondsLate} s late`, caption: 'worker was cut off', tone: 'lost' };
  return first && isOver ? { text: 'Charged once', tone: 'success' } : undefined;
}

/** What the customer gets: a charge for each run of `charge`, and perhaps the email. Each job has its own verdict. */
export function Consequences({ instant, layout }: { readonly instant: Instant; readonly layout: Layout }): ReactNode {
  const { worker, customer, verdicts } = layout;
  const charges = instant.run.attempts.filter(({ id }) => id === 'charge');
  const verdict = judgeCharges(charges, instant.now === DURATION);
  const paid = useLanded(charges.length);
  const isLost = lostJob(instant) !== undefined;
  const y = worker.y - LINE_HEIGHT * worker.scale;
  const reach = (WORKER_SIZE.width * worker.scale) / 2;
  const [from, to] = [
    { x: worker.x + reach, y },
    { x: customer.x - reach, y },
  ];
  const pitch = NOTE_PITCH * worker.scale;
  const isStacked = to.x - from.x < 2 * pitch;
  const head = customer.y - CUSTOMER_SIZE.height * customer.scale;
  const bubble = centred({ x: customer.x, y: head - 1.5 * LINE_HEIGHT }, 104 * worker.scale, 2.4 * LINE_HEIGHT);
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
      {isLost && (
        <>
          <Tray {...bubble} />
          <Label {...anchor(bubble, 'top', -3)} anchor="middle" tone="lost" strong>
            Where’s
            <br />
            my email?
          </Label>
          <Verdict {...verdicts.email} text="Email lost" caption="replica never got it" tone="lost" />
        </>
      )}
      {instant.run.attempts.some(({ id }) => id === 'email') && (
        <Verdict {...verdicts.email} text="Email sent" tone="success" />
      )}
      {verdict && <Verdict {...verdicts.charge} {...verdict} />}
    </>
  );
}
