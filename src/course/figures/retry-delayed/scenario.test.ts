import { MAIL } from '#engine/queue/keys.ts';
import { fireTime } from '#engine/queue/scores.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { OPENS } from '../shared/data/jobs.ts';
import { JOB, retryDelayed } from './scenario.ts';

test.each([
  ['1.fail', 38, 1],
  ['1.fail.time-4', 24, 0],
  ['1.time-5', 25, 1],
  ['1.backoff-36', 54, 2],
])('%s delays the job until %i s, at rank %i', (link, seconds, rank) => {
  const { keys } = new Replay(retryDelayed, link).view().frame;
  const { member, score } = keys.sortedSet(MAIL.delayed)[rank]!;
  expect([member, fireTime(score)]).toEqual([JOB, OPENS + seconds * 1000]);
  expect(keys.list(MAIL.active)).toEqual([]);
});

test('keeps the job active until the worker has worked out its due time', () => {
  const { moments } = new Replay(retryDelayed, '1.fail').view();
  expect(moments.map(({ state, time, keys }) => [state.phase, time, keys.list(MAIL.active)])).toEqual([
    ['running', 0, [JOB]],
    ['failed', 18, [JOB]],
    ['backing-off', 18, [JOB]],
  ]);
});
