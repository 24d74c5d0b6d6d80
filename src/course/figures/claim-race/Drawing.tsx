import { Actor, anchor, Item, Job, KeyList, Label, Result, Slot } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { cardOn, sideBySide, stacked } from './layout.ts';
import { Outcomes } from './Outcomes.tsx';
import './race.css';
import { hasTurn, isOver, KEY, PAYMENT } from './race.ts';
import { RaceWorker } from './RaceWorker.tsx';
import { nameOf, timesText, type RaceActions, type RaceState } from './scenario.ts';

export function Drawing({
  frame: { state, keys },
  act,
  width,
  height,
  isNarrow,
  isMidway,
}: DrawingProps<RaceState, RaceActions>): ReactNode {
  const { race } = state;
  const due = keys.sortedSet(KEY);
  if (state.isSurveyShown) {
    return (
      <>
        <KeyList name={KEY} members={due} marks={() => ({ due: true })} />
        <Outcomes race={race} />
      </>
    );
  }
  const { length } = race.workers;
  const { redis, workers, customer } =
    isNarrow || length > 2 ? stacked(width, height, length) : sideBySide(width, height);
  const charges = race.turns
    .slice(0, state.isReplyPending ? -1 : undefined)
    .filter(({ runs }) => runs.includes(PAYMENT));
  const tone = charges.length === 0 ? undefined : charges.length === 1 ? 'success' : 'lost';
  const statement = {
    x: customer.x + 10,
    y: customer.y + customer.height * 0.32,
    width: customer.width - 20,
    height: customer.height * 0.33,
  };
  return (
    <>
      <Actor kind="server" name="Redis" {...redis.box} />
      {due.length === 0 && <Slot {...cardOn(redis.shelf, 0, 1)} />}
      <Label {...anchor(redis.shelf, 'bottom', 5)} anchor="middle" tone="due" strong>
        {due.length === 0 ? 'empty' : race.turns.length === 0 ? 'due now' : 'still here'}
      </Label>
      <KeyList name={KEY} members={due} marks={() => ({ due: true })}>
        {({ member }, rank) => <Job name={member} state="due" {...cardOn(redis.shelf, rank, due.length)} />}
      </KeyList>
      {workers.map((station, index) => (
        <RaceWorker
          key={nameOf(index)}
          {...{ state, index, ...station }}
          source={cardOn(redis.shelf, 0, 1)}
          canStep={isMidway || isOver(race) || hasTurn(race, index)}
          onStep={() => act('step', index)}
        />
      ))}
      <Actor kind="user" name="Customer’s card" tone={tone} {...customer} />
      {charges.map(({ worker }, nth) => (
        <Item
          key={worker}
          className="race-charge"
          tone={nth === 0 ? 'success' : 'lost'}
          from={cardOn(workers[worker]!.shelf, 0, 1)}
          {...cardOn(statement, nth, charges.length)}
        >
          <b>−$40</b>
        </Item>
      ))}
      {charges.length === 0 && (
        <Label {...anchor(statement, 'top', -10)} anchor="middle">
          not charged yet
        </Label>
      )}
      {charges.length > 0 && (
        <Result {...anchor(statement, 'bottom', customer.height * 0.04)} anchor="middle" tone={tone}>
          charged {timesText(charges.length)}
        </Result>
      )}
    </>
  );
}
