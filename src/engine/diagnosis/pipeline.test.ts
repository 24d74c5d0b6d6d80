/** Inputs that combine a snapshot, replies, server details and messages. */
import { expect, test } from 'vitest';
import { diagnoseText, exchange } from './testing/diagnose-text.ts';
import { simulateSnapshot } from './testing/simulate-snapshot.ts';

const WORKING = `
  new Worker('mail', async () => {}, { connection });
  setInterval(() => queue.add('send', {}), 500);`;
const healthy = await simulateSnapshot(WORKING, 10_200);
const paused = await simulateSnapshot(`await queue.pause(); await queue.add('send', {});`, 1000);
const pausedReply = (name: string) => exchange(`HGETALL bull:${name}:meta`, ['paused', '1']);
const FULL = 'used_memory:100\nmaxmemory:100';

/** The ids of each subject's diagnoses, without background notes. */
const idsIn = (...parts: string[]) =>
  diagnoseText(parts.join('\n')).subjects.map(({ diagnoses }) =>
    diagnoses.filter(({ isAside }) => !isAside).map(({ id }) => id),
  );

test('replies add their faults to a snapshot of the same queue, and nothing else', () => {
  expect(idsIn(healthy, exchange('LLEN bull:mail:wait', 3))).toEqual([['healthy']]);
  expect(idsIn(healthy, pausedReply('mail'))).toEqual([['paused']]);
  expect(diagnoseText(`${healthy}\n${pausedReply('mail')}`).subjects[0].vitals).toContainEqual({
    label: 'Jobs start promptly',
    state: 'worrying',
    value: 'The queue is paused',
  });
});

test('a fault that both show is reported once, with the snapshot’s evidence', () => {
  expect(diagnoseText(`${paused}\n${pausedReply('mail')}`).subjects).toEqual(diagnoseText(paused).subjects);
});

test('a fault in another queue leaves a snapshot healthy, unless the server has one too', () => {
  expect(idsIn(healthy, pausedReply('other'))).toEqual([['paused', 'key-purpose'], ['healthy']]);
  expect(idsIn(healthy, pausedReply('other'), FULL)).toEqual([
    ['out-of-memory', 'paused', 'key-purpose'],
    ['inconclusive'],
  ]);
});

test('a server fault is reported once, even if INFO and a message both show it', () => {
  expect(idsIn(healthy, FULL, 'OOM command not allowed')).toEqual([['out-of-memory']]);
});

test('a message keeps a snapshot from being called healthy', () => {
  expect(idsIn(healthy, 'Error: job stalled more than allowable limit')).toEqual([['stall-limit'], ['inconclusive']]);
});
