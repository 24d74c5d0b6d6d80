import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { frameOf } from '../testing/frame-of.ts';
import { cutLink } from './scenario.ts';
import { JOBS, KEYS } from './simulation.ts';

// tests/conformance/production/connections.test.ts compares every ending with real servers.

test.each(['1', '1.cut-worker', '1.cut-producer.cut-replica', '1.end-failover.again'])(
  'nothing has happened yet after %s',
  async (link) => {
    const { keys } = await frameOf(cutLink, link);
    expect(keys.sortedSet(KEYS.delayed)).toMatchObject([{ member: 'charge' }]);
    expect(keys.sortedSet(KEYS.completed)).toEqual([]);
  },
);

test.each([
  ['1.end-failover', '`charge` ran twice and `email` was lost', ['charge']],
  ['1.cut-replica.cut-replica.end-failover', 'Each job ran once.', JOBS],
  ['1.cut-worker.end-reconnect', 'once, but `charge` was 5 s late', JOBS],
  ['1.toggle-replica.end-failover', 'Each job ran once.', JOBS],
])('%s reports "%s"', async (link, text, completed) => {
  const { sentence, keys } = await frameOf(cutLink, link);
  expect(sentence).toContain(text);
  expect(keys.sortedSet(KEYS.completed).map(({ member }) => member)).toEqual(completed);
});

test('the moments show the live server going back to the replica’s old data', () => {
  const { moments } = new Replay(cutLink, '1.end-failover').view();
  const delayed = moments.map(({ keys }) => keys.sortedSet(KEYS.delayed).map(({ member }) => member));
  expect(delayed).toEqual([['charge'], [], ['email'], ['email'], ['charge'], []]);
  expect(moments.at(-1)!.sentence).toBe('The worker runs `charge` a second time.');
});

test('a toggle after an ending rewinds and changes only that link', async () => {
  const { state } = await frameOf(cutLink, '1.toggle-worker.end-failover.toggle-producer');
  expect(state.settings).toEqual({ cut: ['producer', 'replica'] });
});
