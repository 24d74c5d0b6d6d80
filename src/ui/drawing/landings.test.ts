import { expect, test, vi } from 'vitest';
import { Landings } from './landings.ts';

test('waits for the moves that start later in the same render, but not for those of the next', async () => {
  const [landings, onLanded] = [new Landings(), vi.fn()];
  landings.wait(undefined, onLanded);
  const land = landings.takeOff({ id: 'reset' });
  await Promise.resolve();
  landings.takeOff({ id: 'later' });
  expect(onLanded).not.toHaveBeenCalled();
  land();
  land();
  expect(onLanded).toHaveBeenCalledOnce();
});

test('a job that leads waits only for itself, and one that makes room waits for everything', async () => {
  const [landings, landed] = [new Landings(), []];
  const [lead, aside, slow] = [{ id: 'lead', isLead: true }, { id: 'aside' }, { id: 'slow' }].map((flight) =>
    landings.takeOff(flight),
  );
  for (const id of ['lead', 'aside']) landings.wait(id, () => landed.push(id));
  await Promise.resolve();
  aside();
  lead();
  expect(landed).toEqual(['lead']);
  slow();
  expect(landed).toEqual(['lead', 'aside']);
});

test('does not wait if nothing moves, and does not call a wait that was cancelled', async () => {
  const [landings, kept, cancelled] = [new Landings(), vi.fn(), vi.fn()];
  landings.wait(undefined, kept);
  landings.wait(undefined, cancelled)();
  await Promise.resolve();
  expect([kept.mock.calls.length, cancelled.mock.calls.length]).toEqual([1, 0]);
});
