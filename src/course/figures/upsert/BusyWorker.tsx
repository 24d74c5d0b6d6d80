import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { anchor, Item, Job, KeyList, Result, Slot, Worker } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { hourAndMinute, slotOf } from '../shared/data/hours.ts';
import { column, ROWS } from './layout.ts';
import type { UpsertActions, UpsertState } from './scenario.ts';

/** `lost` is the slot of the latest lost run. */
type Props = DrawingProps<UpsertState, UpsertActions> & { readonly lost: number | undefined };

/** The worker, which stays busy until the reader makes it fetch a job. */
export function BusyWorker({ lost, ...props }: Props): ReactNode {
  const { keys, state } = props.frame;
  const { box, card } = column(props, 2);
  const active = keys.list(MAIL.active);
  return (
    <>
      <Worker {...box} mood={state.isPaused ? 'asleep' : 'busy'} status={state.isPaused ? 'paused' : 'busy'} isColumn />
      {state.isPaused || active.length > 0 ? (
        <Slot {...card(1)} />
      ) : (
        <Job name="other job" detail="running" state="running" {...card(1)} />
      )}
      <KeyList name={MAIL.active} members={active} marks={() => ({ claimed: true })}>
        {(id) => <Job name="digest" detail={`for ${hourAndMinute(slotOf(id))}`} state="running" {...card(1)} />}
      </KeyList>
      {lost !== undefined && (
        <Result {...anchor(card(2), 'top', -24)} anchor="middle" tone="lost" caption="never runs">
          {hourAndMinute(lost)}
        </Result>
      )}
      <Item {...card(ROWS - 1, 44)}>
        <Button onClick={() => props.act('ask')}>Fetch job</Button>
      </Item>
    </>
  );
}
