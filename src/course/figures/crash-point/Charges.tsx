import { Customer, CUSTOMER_SIZE, drop, Nameplate, useLanded, Verdict, type Outcome } from '#ui/drawing/cast/index.ts';
import { KeyList } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { Banknote, PRICE } from '../shared/drawings/Banknote.tsx';
import type { Layout } from './layout.ts';
import type { CrashState } from './scenario.ts';

const WORKERS = ['Worker A', 'Worker B'];

function verdictOf({ charges, requests, outcome, completed: [, b] }: CrashState): Outcome {
  const text = ['Never charged', 'Charged once', 'Charged twice'][charges]!;
  if (charges > 1) return { text, caption: 'Redis never heard of A’s charge', tone: 'lost' };
  if (outcome === 'lost') return { text, caption: 'A had the only copy of the job', tone: 'lost' };
  if (outcome === 'stuck') return { text, caption: 'the job is stuck in active', tone: 'lost' };
  if (requests > charges) return { text, caption: 'the service had seen that key', tone: 'success' };
  return { text, caption: b.length > 0 ? 'B ran the job instead' : 'B found nothing to repeat', tone: 'success' };
}

/** The customer, a charge from each worker that got that far, and the verdict. */
export function Charges({ state, layout }: { readonly state: CrashState; readonly layout: Layout }): ReactNode {
  const { rows, stored, stepX } = layout;
  const { charges, completed, outcome } = state;
  const payers = WORKERS.filter((_, worker) => completed[worker]!.includes('charge'));
  const paid = useLanded(charges);
  const isWrong = paid > 1 || (outcome !== undefined && paid === 0);
  const customer = { x: stepX(1), y: stored.y, scale: layout.scale * 1.1 };
  const height = CUSTOMER_SIZE.height * customer.scale;
  return (
    <>
      <Customer {...customer} mood={isWrong ? 'unhappy' : paid > 0 ? 'happy' : 'hopeful'} />
      <div aria-hidden="true">
        <Nameplate {...customer} name="Customer" tone={isWrong ? 'lost' : undefined}>
          {paid === 0 ? `owes $${PRICE}` : `paid $${paid * PRICE}`}
        </Nameplate>
      </div>
      <KeyList
        name="payment requests"
        members={payers}
        describe={(_, nth) => (nth < charges ? `charged $${PRICE}` : 'ignored')}
      />
      {payers.map((name, nth) => (
        <Banknote
          key={name}
          kind={nth === 0 ? 'first' : nth < charges ? 'repeat' : 'void'}
          x={customer.x + height * 0.9}
          y={customer.y - height * (nth === 0 ? 0.7 : 0.25)}
          move={{
            from: { x: customer.x, y: rows.tracks[WORKERS.indexOf(name)]!, opacity: 0 },
            route: drop,
            delay: 380,
          }}
        />
      ))}
      {(outcome || charges > 1) && <Verdict x={customer.x} y={rows.verdict} anchor="middle" {...verdictOf(state)} />}
    </>
  );
}
