import { MAIL } from '#engine/queue/keys.ts';
import { queueCommands, Simulator } from '#engine/redis/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { max, median, range, sum } from 'd3-array';
import { expect, test } from 'vitest';
import { isUrgent, lineAt, listSpareTime, meanWait, runQueue, waitOf } from './run.ts';
import { busyWorkers, TYPICAL_SEED } from './scenario.ts';

const viewAfter = (link) => new Replay(busyWorkers, link).view();

function runWith(settings) {
  const redis = new Simulator({ commands: queueCommands });
  const send = (...words) => redis.call(...words.map(String));
  return runQueue(send, { isRandom: true, workers: 2, hasPriorities: false, seed: TYPICAL_SEED, ...settings });
}

test.each([
  ['', '0.0', 0, 'a worker is free whenever one arrives'],
  ['1.arrivals-random', '9.4', 28, 'a line of up to 6 jobs'],
  ['1.topic-workers.workers-3', '1.3', 10, 'from 9.4 s to 1.3 s'],
  ['1.topic-priorities.priorities-on', '9.4', 33, 'the others now wait 12 s. The average is still 9.4 s'],
])('after “%s”, jobs wait %s s on average and %i s at most', (link, average, longest, sentence) => {
  const { frame } = viewAfter(link);
  expect(meanWait(frame.state.run.jobs).toFixed(1)).toBe(average);
  expect(Math.round(max(frame.state.run.jobs, waitOf))).toBe(longest);
  expect(frame.sentence.replaceAll('\u00A0', ' ')).toContain(sentence);
});

test('opens on a typical seed, and a third worker at least halves the wait for every seed', () => {
  const waits = range(TYPICAL_SEED, TYPICAL_SEED + 200).map((seed) =>
    [2, 3].map((workers) => meanWait(runWith({ seed, workers }).jobs)),
  );
  expect(Math.abs(median(waits, ([two]) => two) - waits[0][0])).toBeLessThan(1);
  expect(waits.filter(([two, three]) => three > two / 2)).toEqual([]);
});

test('priorities shorten the urgent jobs’ wait and leave the average unchanged', () => {
  for (const seed of range(TYPICAL_SEED, TYPICAL_SEED + 50)) {
    const { jobs } = runWith({ seed, hasPriorities: true });
    expect(meanWait(jobs)).toBeCloseTo(meanWait(runWith({ seed }).jobs), 9);
    expect(meanWait(jobs.filter(isUrgent))).toBeLessThan(meanWait(jobs));
  }
});

test('draws the line that Redis holds, at every moment and at the end', () => {
  const { moments, frame } = viewAfter('1.topic-priorities.priorities-on');
  for (const { state, time, keys } of [...moments, frame]) {
    const drawn = lineAt(state.run, state.peak ?? time).map(({ member, score }) => ({ member, score }));
    expect(keys.sortedSet(MAIL.prioritized)).toEqual(drawn);
  }
  expect(Math.round(sum(moments, ({ ms }) => ms) / 1000)).toBe(10);
});

test('marks spare time only while nobody is waiting', () => {
  const run = runWith({});
  const spare = listSpareTime(run);
  expect(spare.length).toBeGreaterThan(3);
  expect(spare.flatMap(([from, to]) => lineAt(run, (from + to) / 2))).toEqual([]);
});

test('Shuffle compares both settings on the same new arrivals', () => {
  const { run, previous } = viewAfter('1.topic-workers.workers-3.shuffle').frame.state;
  expect(run).toEqual(runWith({ seed: TYPICAL_SEED + 1, workers: 3 }));
  expect(previous).toEqual(runWith({ seed: TYPICAL_SEED + 1 }));
});

const keysUsed = (link) => [...new Set(viewAfter(link).frame.exchanges.map(({ command }) => command[1]))].toSorted();

test('keeps jobs in the wait list until priorities are on, without changing their waits', () => {
  expect(keysUsed('1.open-workers.workers-3')).toEqual([MAIL.wait]);
  expect(keysUsed('1.open-priorities.priorities-on')).toEqual([MAIL.pc, MAIL.prioritized]);
  expect(runWith({ usesWaitList: true }).jobs.map(waitOf)).toEqual(runWith({}).jobs.map(waitOf));
});
