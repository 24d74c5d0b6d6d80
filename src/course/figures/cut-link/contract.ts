import { press, type Gesture } from '../testing/contract.ts';

// After a failover, Start again resets the figure for a challenge, so it is not a step.
export const gestures: readonly Gesture[] = [press('Fail over')];

export const goals = {
  'only-late': '1.cut-worker.end-reconnect',
  'only-lost': '1.cut-worker.cut-replica.end-failover',
  'only-repeated': '1.cut-producer.cut-replica.end-failover',
};

export const crowded = [
  '.end-failover',
  '.cut-producer.cut-worker.cut-replica',
  '.cut-worker.cut-replica.end-failover',
  '.cut-producer.cut-replica.end-failover',
  '.cut-worker.end-reconnect',
  '.toggle-producer',
];
