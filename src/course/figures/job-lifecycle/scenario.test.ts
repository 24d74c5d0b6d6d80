import { MAIL } from '#engine/queue/keys.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { isList, JOB_STATES } from './job-states.ts';
import { jobLifecycle } from './scenario.ts';

test.each([
  ['1.next.next.next', 'delayed wait active completed'],
  ['1.toggle-delay.next.next', 'wait active completed'],
  ['1.toggle-priority.next.next', 'delayed prioritized active'],
  ['1.toggle-delay.toggle-priority.next.throw.next', 'prioritized active delayed prioritized'],
  ['1.next.next.throw.next.next.throw', 'delayed wait active delayed wait active failed'],
  ['1.throw', 'delayed'],
  // Starting again resets the attempts.
  ['1.next.next.throw.next.next.throw.next.next.next.throw', 'delayed wait active delayed'],
])('%s takes the route "%s" and leaves the job in one key', (link, route) => {
  const { state, keys } = new Replay(jobLifecycle, link).view().frame;
  expect(state.visited.join(' ')).toBe(route);
  const occupied = JOB_STATES.filter(
    (name) => (isList(name) ? keys.list(MAIL[name]) : keys.sortedSet(MAIL[name])).length > 0,
  );
  expect(occupied).toEqual(state.visited.slice(-1));
});
