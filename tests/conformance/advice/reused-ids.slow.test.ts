/** A booking's reminder is sent, the booking is moved and moved back, and its job's id is freed each time. */
import { Queue, Worker } from 'bullmq';
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { direct, test, until } from '../../helpers/deployment.ts';
import { ADVICE_TEXT } from './advice-text.ts';

const KEYS = {
  'the id': ({ id }) => id,
  'the id and the appointment’s time': ({ id, data }) => `${id}-${data.time}`,
  'the id and the revision': ({ id, data }) => `${id}-${data.revision}`,
};

test.for([
  ['the id', ['09:00']],
  ['the id and the appointment’s time', ['09:00', '14:00']],
  ['the id and the revision', ['09:00', '14:00', '09:00']],
])('with %s as the key, the provider delivers %j', async ([key, expected], { app }) => {
  const connection = direct(await app.server());
  const delivered = new Map();
  async function handler(job) {
    delivered.getOrInsert(KEYS[key](job), job.data.time);
    if (job.attemptsMade === 0) throw new Error('The reply was lost');
  }
  const queue = app.own(new Queue('mail', { connection }), (client) => client.close());
  app.own(new Worker('mail', handler, { connection }), (worker) => worker.close());

  for (const [revision, time] of ['09:00', '14:00', '09:00'].entries()) {
    await queue.remove('booking-42');
    const job = await queue.add('remind', { revision, time }, { jobId: 'booking-42', attempts: 2 });
    await until(() => job.isCompleted());
  }
  expect([...delivered.values()]).toEqual(expected);
});

test('a running job’s id can’t be freed, so only a new id gets another reminder sent', async ({ app }) => {
  const connection = direct(await app.server());
  const queue = app.queue(connection);
  const worker = app.own(new Worker('mail', null, { connection }), (client) => client.close());
  await queue.add('first', {}, { jobId: 'booking-42' });
  await worker.getNextJob('token');
  expect(await queue.remove('booking-42')).toBe(0);
  await queue.add('same id', {}, { jobId: 'booking-42' });
  await queue.add('new id', {}, { jobId: 'booking-42-2' });
  expect((await queue.getWaiting()).map(({ name }) => name)).toEqual(['new id']);
});

/** Ways to treat the old reminder when `changeDelay()` throws. */
const REMOVALS = {
  never: () => false,
  always: () => true,
  'if it is waiting under a different id': (old, jobId, state) => old.id !== jobId && state === 'waiting',
};

test.for([
  ['never', 1, [1, 2]],
  ['always', 2, []],
  ['if it is waiting under a different id', 1, [2]],
  ['if it is waiting under a different id', 2, [2]],
])(
  'removing the old reminder %s, for an extension that arrives %i times, sends the revisions %j',
  async ([removal, deliveries, expected], { app }) => {
    const connection = direct(await app.server());
    const queue = app.queue(connection);
    const worker = app.own(new Worker('mail', null, { connection }), (client) => client.close());
    let reminder = await queue.add('remind', { revision: 1 }, { jobId: 'booking-42-1' });

    for (let delivery = 0; delivery < deliveries; delivery += 1) {
      const old = reminder;
      await expect(old.changeDelay(1)).rejects.toThrow('not in the delayed state');
      reminder = await queue.add('remind', { revision: 2 }, { jobId: 'booking-42-2', delay: 60_000 });
      if (REMOVALS[removal](old, reminder.id, await old.getState())) await queue.remove(old.id);
      // The new reminder comes due while the worker is busy.
      await queue.promoteJobs();
    }
    const sent = [];
    for (let job; (job = await worker.getNextJob('token', { block: false }));) sent.push(job.data.revision);
    expect(sent).toEqual(expected);
  },
);

test('the lesson gives both conditions for removing the old reminder', () => {
  expect(ADVICE_TEXT.get('lesson r4-01/promote-one-by-name')).toContain(
    'If the old reminder is still waiting under a different id, remove it',
  );
});

test('the note that frees an id and the starter both ask for a new key with a revision number', () => {
  for (const text of [ADVICE_TEXT.get('note same-jobid'), readFileSync('examples/starter/src/worker.js', 'utf8')]) {
    expect(text).toMatch(/A new message needs a new.*revision number/s);
  }
});
