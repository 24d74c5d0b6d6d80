import { list } from '#lib/words.ts';
import { Customer, Nameplate, useLanded, Verdict } from '#ui/drawing/cast/index.ts';
import { Arrow } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import { Banknote, PRICE } from '../shared/drawings/Banknote.tsx';
import type { Layout } from './layout.ts';
import { isOver, PAYMENT, type Turn } from './race.ts';
import { nameOf, timesText, type RaceState } from './scenario.ts';

/** Says why the customer paid what they did. A single charge is not explained until the race is over. */
function explain({ race, isReplyPending, isCheckPending }: RaceState, [, ...repeats]: readonly Turn[]): string {
  if (repeats.length > 0) return `${list(repeats.map(({ worker }) => nameOf(worker)))} ignored the 0`;
  if (isReplyPending || isCheckPending || !isOver(race)) return 'so far';
  return { ignore: 'by lucky timing', obey: 'only the winner ran it', script: 'the script is atomic' }[race.rule];
}

/** The customer, and a charge from each worker that has run the payment. */
export function Charges({ state, layout }: { readonly state: RaceState; readonly layout: Layout }): ReactNode {
  const charges = state.race.turns
    .slice(0, state.isReplyPending ? -1 : undefined)
    .filter(({ runs }) => runs.includes(PAYMENT));
  const paid = useLanded(charges.length);
  return (
    <>
      <Customer {...layout.customer} mood={(['hopeful', 'happy'] as const)[paid] ?? 'unhappy'} />
      <div aria-hidden="true">
        <Nameplate {...layout.customer} name="Customer" tone={paid > 1 ? 'lost' : undefined}>
          {paid === 0 ? `owes $${PRICE}` : `paid $${paid * PRICE}`}
        </Nameplate>
        {charges.map(({ worker }, nth) => {
          const { wire, chargeAt, jobAt } = layout.stations[worker]!;
          const from = { ...jobAt(0), opacity: 0 };
          return (
            <Fragment key={worker}>
              {wire && <Arrow {...wire} tone={nth === 0 ? 'success' : 'lost'} weight={2.2} />}
              <Banknote
                {...chargeAt(nth)}
                kind={nth === 0 ? 'first' : 'repeat'}
                move={{ from, route: layout.routes.charge, delay: 250, ms: 500 }}
              />
            </Fragment>
          );
        })}
      </div>
      {charges.length > 0 && (
        <Verdict
          key={charges.length}
          {...layout.verdict}
          text={`Charged ${timesText(charges.length)}`}
          caption={explain(state, charges)}
          tone={charges.length > 1 ? 'lost' : 'success'}
        />
      )}
    </>
  );
}
