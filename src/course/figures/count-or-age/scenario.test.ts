import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { frameOf } from '../testing/frame-of.ts';
import { evaluateAlert, sample } from './metrics.ts';
import { countOrAge, RANGES } from './scenario.ts';
import { TIMES } from './simulation.ts';

test('the burst peaks at 30 jobs, and none waits more than 30 s', async () => {
  const { state } = await frameOf(countOrAge, '1');
  const values = sample(state.run, 'count');
  expect([Math.max(...values), values[TIMES.peak], values[TIMES.calm]]).toEqual([30, 30, 0]);
  expect(Math.max(...state.run.map(([, from, to]) => (to ?? Infinity) - from))).toBeLessThan(30_000);
});

test('the count alert fires only for the burst, and the age alert only for the outage', async () => {
  const { state } = await frameOf(countOrAge, '1.kill');
  const [count, age] = [evaluateAlert(state, 'count'), evaluateAlert(state, 'age')];
  expect(count).toMatchObject({ falseAlarmAt: expect.any(Number), caughtAfter: undefined });
  expect(age).toMatchObject({ falseAlarmAt: undefined, caughtAfter: 81 });
  expect([sample(state.run, 'count').at(-1), sample(state.run, 'age').at(-1)]).toEqual([4, 140]);
});

test('no count threshold catches the outage without a false alarm', async () => {
  for (let jobs = RANGES.count.min; jobs <= RANGES.count.max; jobs++) {
    const { state } = await frameOf(countOrAge, `1.kill.count-${jobs}`);
    const { falseAlarmAt, caughtAfter } = evaluateAlert(state, 'count');
    expect(falseAlarmAt !== undefined || caughtAfter === undefined).toBe(true);
  }
});

test('reads the count and the oldest job’s timestamp at the playhead', async () => {
  const { exchanges } = await frameOf(countOrAge, '1.kill.now-200');
  expect(exchanges.slice(-3).map(({ reply }) => reply)).toEqual([
    2,
    ['42'],
    expect.stringMatching(/^17066485596\d\d$/),
  ]);
});

test('the moments show the age alert firing only once its threshold is crossed', () => {
  const { moments } = new Replay(countOrAge, '1.kill').view();
  expect(moments.map(({ time }) => time)).toEqual([28, 60, 150, 160, 200, 231, 240, 280]);
  const caught = moments.find(({ state }) => evaluateAlert(state, 'age').caughtAfter !== undefined);
  expect(caught).toMatchObject({ time: 231, sentence: 'The age alert catches the outage.' });
});

test('opens with the whole burst behind it, and plays the crash immediately', () => {
  expect(new Replay(countOrAge, '1.rewind').view().frame.time).toBe(150);
  expect(new Replay(countOrAge, '1.rewind.crash').view().moments[0].sentence).toBe(
    'The worker dies in a quiet period.',
  );
});
