import { runSource } from '#engine/runtime/testing/run-source.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { starvation, type StarvationState } from './scenario.ts';
import { FIRST_ARRIVAL, JOB_MINUTES, PENALTY, WORKER_STARTS, type Traffic } from './traffic.ts';

function at(link: string): StarvationState & Traffic {
  const { state } = new Replay(starvation, link).view().frame;
  return { ...state, ...state.traffic };
}
const lowRuns = (link: string): number => at(link).runs.filter(({ tier }) => tier === 'low').length;

test('starves low-priority jobs only under strict priority with no spare capacity', () => {
  expect(lowRuns('1.hour.hour.hour')).toBe(0);
  for (const change of ['high-7', 'policy-ageing', 'policy-separate']) {
    expect(lowRuns(`1.hour.${change}`)).toBeGreaterThan(0);
  }
});

test('has the same backlog with ageing, and a larger one with separate queues', () => {
  expect(at('1.hour.hour.hour').waiting).toHaveLength(17);
  expect(at('1.hour.hour.hour.policy-ageing').waiting).toHaveLength(17);
  expect(at('1.hour.hour.hour.policy-separate').waiting.length).toBeGreaterThan(17);
});

test.each(['policy-ageing', 'high-7', 'low-1'])('says that %s replays the morning', (change) => {
  expect(new Replay(starvation, `1.hour.${change}`).view().frame.sentence).toMatch(/^The morning is replayed\. By /);
});

test('each moment of an hour draws the jobs that are in Redis', () => {
  const { moments } = new Replay(starvation, '1.policy-ageing.high-13.hour').view();
  expect(moments.reduce((total, { ms }) => total + ms, 0)).toBe(6710);
  for (const { state, keys } of moments) {
    const drawn = state.traffic.waiting.map(({ id }) => id);
    expect(
      keys
        .sortedSet('jobs')
        .map(({ member }) => member)
        .toSorted(),
    ).toEqual(drawn.toSorted());
  }
});

test.each(['1.hour', '1.hour.hour', '1.hour.hour.hour'])('watching wins no challenge: %s', (link) => {
  const { frame } = new Replay(starvation, link).view();
  expect(starvation.goals!.filter(({ isReached }) => isReached(frame))).toEqual([]);
});

test.each([
  '1.hour',
  '1.hour.high-7',
  '1.hour.hour.policy-ageing',
  '1.hour.policy-ageing.high-14.low-5',
  '1.hour.policy-separate',
])('BullMQ starts the same jobs in the same minutes: %s', async (link) => {
  const { policy, now, runs, waiting } = at(link);
  const jobs = [...runs, ...waiting].toSorted((a, b) => a.id.localeCompare(b.id));
  const { printed } = await runSource(
    `import { Queue, Worker } from 'bullmq';
    import { setTimeout as sleep } from 'node:timers/promises';
    const { policy, jobs, PENALTY, WORKER_STARTS } = ${JSON.stringify({ policy, jobs, PENALTY, WORKER_STARTS })};
    const midnight = Date.now() - ${FIRST_ARRIVAL} * 60_000;
    const until = (minute) => sleep(Math.max(midnight + minute * 60_000 - Date.now(), 0));
    const connection = {};
    const high = new Queue('high', { connection });
    const low = policy === 'separate' ? new Queue('low', { connection }) : high;
    // Workers become free just after each minute's arrivals.
    async function handler(job) {
      const minute = Math.floor((Date.now() - midnight) / 60_000);
      console.log(job.name, minute);
      await until(minute + ${JOB_MINUTES} + 0.1);
    }
    [high, low].forEach(async ({ name }, index) => {
      await until(WORKER_STARTS[index] + 0.1);
      new Worker(name, handler, { connection, lockDuration: 3_600_000, stalledInterval: 3_600_000 });
    });
    for (const { id, tier, addedAt } of jobs) {
      await until(addedAt);
      const priority = { strict: tier === 'high' ? 1 : 2, ageing: addedAt + PENALTY[tier] }[policy];
      await { high, low }[tier].add(id, {}, { priority });
    }`,
    { duration: (now - FIRST_ARRIVAL + 0.5) * 60_000 },
  );
  expect(printed.toSorted()).toEqual(runs.map(({ id, startedAt }) => `${id} ${startedAt}`).toSorted());
});

test.each([
  ['policy-separate.high-14.low-1', false],
  ['policy-separate.high-14.low-1.hour', true],
  ['now-549.policy-separate.high-14.low-1', false],
  ['now-585.policy-separate.high-14.low-1.hour', true],
  ['hour.hour.hour.policy-separate.high-14.low-1', true],
  ['now-550.policy-separate.high-14.low-1', true],
  ['hour.hour.policy-separate.low-1', false],
  ['hour.high-14.low-1', false],
])('judges whether %s has left the low worker idle, with 14 high and 1 low', (actions, isReached) => {
  const goal = starvation.goals.find(({ name }) => name === 'idle-worker');
  expect(goal.isReached(new Replay(starvation, `1.${actions}`).view().frame)).toBe(isReached);
});
