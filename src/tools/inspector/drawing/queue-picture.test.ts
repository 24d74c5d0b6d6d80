import { expect, test } from 'vitest';
import { prioritizedScore } from '#engine/queue/scores.ts';
import type { Snapshot } from '#engine/diagnosis/snapshot/schema.ts';
import { diagnoseSnapshot, parseSnapshot } from '#engine/diagnosis/testing/take-snapshot.ts';
import { buildSamples } from '../samples.ts';
import { pictureQueue, type Column } from './queue-picture.ts';

const samples = await buildSamples();
const starved = parseSnapshot(samples['Starved jobs']!);
const healthy = parseSnapshot(samples['Healthy queue']!);
const picture = (snapshot: Snapshot): readonly Column[] => pictureQueue(snapshot, diagnoseSnapshot(snapshot));
const scheduler = { id: 'daily', score: '1', ic: 3, job: { id: 'repeat:daily:1', missing: true } };

test.each<[string[], Snapshot]>([
  [[], healthy],
  [['Priority 2: starved'], starved],
  [['Taken by workers: stalled', 'Finished: Lock lost'], parseSnapshot(samples['Stalled jobs']!)],
  [['Active: Paused'], { ...starved, meta: { paused: 1 } }],
  [['Priority 2: starved', 'Active: Concurrency limit'], { ...starved, meta: { concurrency: 2 } }],
  [['Schedulers: stopped'], { ...healthy, schedulers: [scheduler] }],
])('marks %j', (expected, snapshot) => {
  const marks = picture(snapshot).flatMap(({ title, barrier, groups }) => [
    barrier && `${title}: ${barrier.text}`,
    ...groups.map(({ label, fault }) => fault && `${label}: ${fault.text}`),
  ]);
  expect(marks.filter(Boolean)).toEqual(expected);
});

test('accounts for every job when there are too many priorities to draw', () => {
  const priorities = Array.from({ length: 10 }, (_, at) => ({
    count: 10,
    ahead: 990 - 10 * at,
    job: { id: `job-${at}`, score: String(prioritizedScore(100 - at, 1)) },
  }));
  const keys = { ...starved.keys, prioritized: { ...starved.keys.prioritized, count: 1000 } };
  expect(picture({ ...starved, priorities, keys })[1]!.groups.map(({ count }) => count)).toEqual([900, 10, 10, 10, 70]);
});
