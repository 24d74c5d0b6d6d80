import { HOUR, MINUTE } from '#lib/time.ts';
import { MAIL } from '#engine/queue/keys.ts';
import { Replay } from '#engine/replay/index.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Both, START } from '#engine/queue/testing/both.ts';
import { LENGTH, nextRun, REPORT } from './scenario.ts';

const frameAfter = (link: string) => new Replay(nextRun, link).view().frame;
const jobAt = (ms: number): string => `repeat:report:${ms}`;

test('keeps one schedule entry and creates the next job before the current one ends', () => {
  const { keys, exchanges } = frameAfter('1.take.take.take');
  const next = START + 3 * HOUR;
  expect(keys.sortedSet(MAIL.repeat)).toEqual([{ member: 'report', score: next }]);
  expect(keys.sortedSet(MAIL.delayed)).toEqual([{ member: jobAt(next), score: next * 4096 }]);
  expect(keys.list(MAIL.active)).toEqual([jobAt(START + 2 * HOUR)]);
  expect(exchanges.at(-2)).toEqual({ command: ['ZADD', MAIL.repeat, String(next), 'report'], reply: 0 });
});

test('stops when its job is deleted, and restarts on upsert without catching up', () => {
  expect(frameAfter('1.take.remove.take.take.take').keys.sortedSet(MAIL.delayed)).toEqual([]);
  expect(frameAfter('1.take.remove.take.take.take').keys.sortedSet(MAIL.repeat)).toEqual([
    { member: 'report', score: START + HOUR },
  ]);
  expect(frameAfter('1.take.remove.take.take.declare').keys.sortedSet(MAIL.delayed)).toEqual([
    { member: jobAt(START + 3 * HOUR), score: (START + 3 * HOUR) * 4096 },
  ]);
});

test('takes a job in one moment, and creates its successor in the next', () => {
  const { moments, frame } = new Replay(nextRun, '1.take').view();
  const delayed = [...moments, frame].map(({ keys }) => keys.sortedSet(MAIL.delayed).map(({ member }) => member));
  expect(delayed).toEqual([[jobAt(START)], [], [jobAt(START + HOUR)]]);
});

test('records where the chain broke', () => {
  expect(frameAfter('1.take.remove.take.declare.take').state).toMatchObject({
    deleted: [START + HOUR],
    chained: [START + HOUR, START + 3 * HOUR],
  });
});

let both: Both;
beforeAll(async () => {
  both = await Both.start();
});
afterAll(() => both.stop());

test('matches BullMQ on a real server', async () => {
  await both.reset();
  let now = START;
  const goTo = async (time: number): Promise<void> => {
    await both.advance(time - now);
    now = time;
  };
  const declare = (): Promise<unknown> => {
    const { id, every, startDate } = REPORT;
    return both.must('upsertJobScheduler', id, { every, startDate });
  };
  const take = async (time: number): Promise<void> => {
    for (const id of (await both.call('LRANGE', MAIL.active, '0', '-1')) as string[]) {
      await goTo(now + LENGTH);
      await both.must('complete', id, 'token');
    }
    await goTo(time);
    const { job } = (await both.must('moveToActive', 'token')) as { job?: { id: string } };
    if (job) await both.must('updateJobScheduler', job.id);
  };
  const remove = (slot: number): Promise<unknown> => both.call('ZREM', MAIL.delayed, jobAt(slot));

  let link = '1';
  const expectSame = async (action = ''): Promise<void> => {
    link += action && `.${action}`;
    const { keys } = frameAfter(link);
    for (const key of [MAIL.repeat, MAIL.delayed, MAIL.completed]) {
      expect(keys.sortedSet(key), link).toEqual(await both.scored(key));
    }
    expect(keys.list(MAIL.active), link).toEqual(await both.call('LRANGE', MAIL.active, '0', '-1'));
  };
  await goTo(START - 15 * MINUTE);
  await declare();
  await expectSame();
  for (const hour of [0, 1]) {
    await take(START + hour * HOUR);
    await expectSame('take');
  }
  await declare();
  await expectSame('declare');
  await remove(START + 2 * HOUR);
  await expectSame('remove');
  await take(START + 2 * HOUR + 5 * MINUTE);
  await expectSame('take');
  await declare();
  await expectSame('declare');
  await take(START + 3 * HOUR);
  await expectSame('take');
});

test('starts again from the first job', () => {
  const { state, keys } = new Replay(nextRun, '1.take.remove.take.again').view().frame;
  const first = new Replay(nextRun).view().frame;
  expect(state).toEqual(first.state);
  expect(keys.sortedSet(MAIL.delayed)).toEqual(first.keys.sortedSet(MAIL.delayed));
  expect(keys.sortedSet(MAIL.completed)).toEqual([]);
});
