import { expect, test } from 'vitest';
import { follow, search, SEARCH_LIMITS } from './search.ts';

/** Two processes with `steps` moves each. The state is how far each has got, unless the whole order matters. */
function interleave(steps, { keepsOrder = false, onEnd = (_order) => {} } = {}) {
  return async (choose) => {
    const order = [];
    for (;;) {
      const options = ['A', 'B'].filter((name) => order.filter((move) => move === name).length < steps);
      const move = choose(options, () => (keepsOrder ? order : order.toSorted()).join(''));
      if (move === undefined) return onEnd(order.join(''));
      order.push(move);
    }
  };
}

test('runs every order exactly once', async () => {
  const orders = [];
  const result = await search(interleave(2, { keepsOrder: true, onEnd: (order) => orders.push(order) }));
  expect(orders.toSorted()).toEqual(['AABB', 'ABAB', 'ABBA', 'BAAB', 'BABA', 'BBAA']);
  expect(result).toEqual({ orders: 6, runs: 6, isComplete: true });
});

test('counts all orders when runs merge', async () => {
  // 20 choose 10, from one run per square of the grid and one more.
  expect(await search(interleave(10))).toEqual({ orders: 184_756, runs: 101, isComplete: true });
});

const onlyReads = (choose) =>
  interleave(10)((options, getState) => choose(options, getState, { footprint: { reads: ['a'], writes: [] } }));

test('needs far fewer runs when the moves share no key, and covers the same orders', async () => {
  const { orders, runs } = await search(onlyReads);
  expect(orders).toBe(184_756);
  expect(runs).toBeLessThanOrEqual(21);
});

test.each([{ runs: 5 }, { moves: 20 }, { depth: 3 }])('says when the limit %o cuts it short', async (limit) => {
  const result = await search(interleave(4, { keepsOrder: true }), { ...SEARCH_LIMITS, ...limit });
  expect(result.isComplete).toBe(false);
  expect(result.orders).toBe(result.runs);
});

const failLate = (order) => {
  if (order === 'BBAABA') throw new Error('found');
};

test('returns an order that reproduces the failure', async () => {
  const run = interleave(3, { keepsOrder: true, onEnd: failLate });
  const { failed } = await search(run);
  await expect(run(follow(failed.order))).rejects.toThrow('found');
});

test('following an order skips moves that no longer apply', async () => {
  expect(await interleave(1, { onEnd: (order) => order })(follow(['B', 'B', 'crash', 'A']))).toBe('BA');
});
