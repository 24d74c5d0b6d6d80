import { MAIL } from '#engine/queue/keys.ts';
import { Replay, type Frame } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { fullMemory, LOCK, NAMED_JOBS, type MemoryState } from './scenario.ts';
import { suggestStep } from './simple-forms.tsx';

const after = (steps: string): Frame<MemoryState> => new Replay(fullMemory, `1.${steps}`).view().frame;
const countCompleted = (steps: string): number => after(steps).keys.sortedSet(MAIL.completed).length;

test('noeviction refuses the jobs that do not fit and loses nothing', () => {
  expect(after('add').state).toMatchObject({ refused: 2, lost: [] });
});

test('retention is only applied when a job finishes', () => {
  expect(countCompleted('keep-4')).toBe(10);
  expect(countCompleted('keep-4.add')).toBe(4);
  expect(countCompleted('add.keep-4.add')).toBe(12);
  expect(countCompleted('add.keep-4.finish-export')).toBe(4);
});

test('a count of 0 leaves older jobs alone', () => {
  expect(countCompleted('keep-0.add')).toBe(10);
});

test('cleaning spares unfinished jobs', () => {
  expect(after('add.clean').state.stored).toEqual(NAMED_JOBS);
});

test('allkeys-lru evicts the hashes of the oldest jobs and leaves their ids', () => {
  const { state, keys } = after('policy-allkeys_2dlru.add');
  expect(state).toMatchObject({ refused: 0, lost: ['invoice', 'refund'] });
  expect(keys.sortedSet(MAIL.delayed)).toHaveLength(3);
  expect(after('policy-allkeys_2dlru.add.add.finish-export').state.fault).toBe('missing-key');
});

test('volatile-lru evicts the lock and still refuses jobs', () => {
  expect(after('policy-volatile_2dlru.add.finish-export').state).toMatchObject({
    refused: 2,
    lost: [LOCK],
    fault: 'missing-lock',
  });
});

test('the tank fills one job at a time, and refusals come only once it is full', () => {
  const { moments } = new Replay(fullMemory, '1.add').view();
  expect(moments.map(({ state }) => [state.incoming, state.stored.length, state.refused])).toEqual([
    ['11', 14, 0],
    [undefined, 15, 0],
    ['12', 15, 0],
    [undefined, 16, 0],
    [undefined, 16, 1],
    [undefined, 16, 2],
  ]);
});

const stateAfter = (link) => new Replay(fullMemory, link).view().frame.state;

test('tries each policy on the same jobs', () => {
  expect(stateAfter('1.restart-volatile_2dlru.add.restart-allkeys_2dlru.add')).toEqual(
    stateAfter('1.policy-allkeys_2dlru.add'),
  );
});

const promptAfter = (link) => suggestStep(new Replay(fullMemory, link).view().frame);

test.each(['noeviction', 'allkeys_2dlru', 'volatile_2dlru'])(
  'asks for jobs before it reports what %s did',
  (policy) => {
    expect(promptAfter(`1.restart-${policy}`)).toMatch(/^Add four jobs/);
    expect(promptAfter(`1.restart-${policy}.add`)).not.toMatch(/^Add four jobs/);
  },
);

test.each(['allkeys', 'volatile'])('sends no count that would hide the DEL of an eviction under %s-lru', (keys) => {
  const { exchanges } = new Replay(fullMemory, `1.restart-${keys}_2dlru.add`).view().frame;
  const names = exchanges.map(({ command }) => command[0]);
  expect(names).toContain('DEL');
  expect(names).not.toContain('ZCARD');
});
