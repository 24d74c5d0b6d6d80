import { scoredMembers } from '#engine/redis/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { JOBS } from '../shared/data/jobs.ts';
import { CROWD } from './crowd.ts';
import { describeWait, FIRST_SECOND, LAST_SECOND, keyOf, timeOf, type ClockState } from './delayed-set.ts';
import { clock } from './scenario.ts';

const at = (link: string): ReturnType<Replay<ClockState, never>['view']>['frame'] =>
  new Replay(clock, link).view().frame;
const scores = (link: string): number[] => {
  const frame = at(link);
  return frame.keys.sortedSet(keyOf(frame.state.scoring)).map(({ score }) => score);
};

test('due is what stands at or left of now, and the next wake is the first to the right', () => {
  const frame = at('1.now-1706648550');
  expect(frame.exchanges[0]?.reply).toEqual(['welcome', 'invoice']);
  expect(frame.state.due).toBe(2);
  expect(frame.state.nextWake?.member).toBe('digest');
  expect(frame.sentence).toBe('It is 21:02:30, and 2 jobs are due.');
});

test('the worker looks up its sleep with the lesson’s command', () => {
  expect(at('1.claim').exchanges.at(-1)).toEqual({
    command: ['ZRANGE', 'delayed_queue', '0', '0', 'WITHSCORES'],
    reply: ['digest', '1706648640'],
  });
});

test('the clock stops at the last claim when it is dragged back', () => {
  const { state, sentence } = at('1.claim.drag-1706648400');
  expect(state.now).toBe(1_706_648_595);
  expect(sentence).toBe('The clock can’t go back before the last claim, at 21:03:15.');
});

test.each([
  ['1.claim.drag-1706648700', true],
  ['1.claim.now-1706648640', true],
  ['1.drag-1706648430.claim.drag-1706648700', true],
  ['1.play._pause-1-1706648620.drag-1706648700', true],
  ['1.drag-1706648700', false],
  ['1.claim.drag-1706648635', false],
  ['1.claim.worker-crashed.drag-1706648700', false],
  ['1.jobs-crowd.claim.drag-1706648700', false],
  ['1.play.drag-1706648700', false],
])('explains a sleep that outlasts a due time, but only once the worker has planned one: %s', (link, isExplained) => {
  expect(at(link).sentence.endsWith('due. The worker sleeps until you wake it.')).toBe(isExplained);
});

test('interrupting Play keeps the jobs that were waiting and the time on the clock', () => {
  const { state, keys } = at('1.play._pause-1-1706648620.move-backup-1706648630');
  expect(state).toMatchObject({ now: 1_706_648_620, worker: 'asleep', claimed: ['invoice', 'welcome'] });
  expect(keys.sortedSet('delayed_queue').map(({ member }) => member)).toEqual(['backup', 'digest', 'report', 'survey']);
});

test('before the first job nothing is due, after the last there is no next wake', () => {
  expect(at('1.now-1706648400').state.due).toBe(0);
  const end = at('1.now-1706649000');
  expect(end.state.due).toBe(JOBS.length);
  expect(end.state.nextWake).toBeUndefined();
});

test('in textbook seconds two jobs share a score, in EchoMQ’s none do', () => {
  expect(new Set(scores('')).size).toBe(JOBS.length - 1);
  expect(new Set(scores('1.scoring-echomq')).size).toBe(JOBS.length);
});

test('both scorings name the same times, and EchoMQ keeps the order of adding within a millisecond', () => {
  const echomq = at('1.scoring-echomq').keys.sortedSet(keyOf('echomq'));
  for (const { member, score } of echomq) {
    expect(timeOf(score, 'echomq')).toBe(JOBS.find(({ id }) => id === member)?.due);
  }
  expect(echomq.map(({ member }) => member)).toEqual(['welcome', 'invoice', 'report', 'digest', 'survey', 'backup']);
});

test('merges a drag of one job into one step, but keeps drags of different jobs apart', () => {
  const replay = new Replay(clock);
  replay.act('move', 'backup', FIRST_SECOND + 30);
  replay.act('move', 'backup', FIRST_SECOND + 10);
  replay.act('move', 'survey', FIRST_SECOND);
  const { length, frame } = replay.view();
  expect(length).toBe(2);
  expect(frame.keys.sortedSet(keyOf('seconds')).slice(0, 2)).toEqual([
    { member: 'survey', score: FIRST_SECOND },
    { member: 'backup', score: FIRST_SECOND + 10 },
  ]);
});

test('records how late each job was, and never reschedules a claimed job', () => {
  expect(at('1.claim').state).toMatchObject({ claimed: ['invoice', 'welcome'], lateness: [45_000, 135_000] });
  expect(scores(`1.claim.move-welcome-${LAST_SECOND}`)).toEqual(scores('1.claim'));
});

test('the worker wakes, reads and claims before it sleeps, and reading removes nothing', () => {
  const { moments, frame } = new Replay(clock, '1.claim').view();
  const story = [...moments, frame].map(({ state, keys }) => [state.worker, keys.sortedSet(keyOf('seconds')).length]);
  expect(story).toEqual([
    ['awake', 6],
    ['reading', 6],
    ['claiming', 4],
    ['asleep', 4],
  ]);
});

test('Play sleeps until each due time, so only the overdue jobs are late', () => {
  const { moments, frame } = new Replay(clock, '1.play').view();
  const reads = moments.filter(({ state }) => state.worker === 'reading');
  expect(reads.map(({ time }) => time! - FIRST_SECOND)).toEqual([240, 390, 480]);
  expect(moments[0]!.state).toMatchObject({ worker: 'claiming', claimed: ['invoice', 'welcome'] });
  expect(frame.state.lateness).toEqual([0, 0, 0, 0, 45_000, 135_000]);
  expect(at('1.play.play').state).toEqual(frame.state);
});

test('dragging the clock after Play schedules the jobs again, but setting it does not', () => {
  expect(at('1.play.drag-1706648640').state).toMatchObject({ due: 4, claimed: [] });
  expect(scores('1.play.now-1706648640')).toEqual([]);
  expect(scores('1.claim.drag-1706648640')).toEqual(scores('1.claim'));
});

test('with a crashed worker, every job comes due and none runs until it restarts', () => {
  expect(at('1.worker-crashed.play').state).toMatchObject({ now: LAST_SECOND, due: 6, claimed: [] });
  expect(at('1.worker-crashed.play.claim').state).toMatchObject({ worker: 'asleep', due: 0 });
});

test('with a crashed worker, the picture keeps up with the clock and stops at every due time', () => {
  const times = new Replay(clock, '1.worker-crashed.play').view().moments.map(({ time }) => time - FIRST_SECOND);
  expect(times).toEqual(expect.arrayContaining([240, 390, 480]));
  expect(Math.max(...times.slice(1).map((time, index) => time - times[index]))).toBe(10);
});

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

test.each(['seconds', 'echomq'] as const)(
  'ten thousand jobs in %s: the replies are the real server’s',
  async (scoring) => {
    const key = keyOf(scoring);
    const replay = new Replay(clock, `1.scoring-${scoring}.jobs-crowd`);
    const members = replay.view().frame.keys.sortedSet(key);
    expect(members.length).toBe(CROWD.length);
    await real.call('DEL', key);
    await real.pipeline(members.map(({ member, score }) => ['ZADD', key, String(score), member]));
    for (const now of [FIRST_SECOND, FIRST_SECOND + 180, FIRST_SECOND + 300, LAST_SECOND]) {
      replay.act('now', now);
      const { state, exchanges } = replay.view().frame;
      expect(exchanges.map(({ command }) => command[0])).toEqual(['ZCOUNT', 'ZRANGE']);
      const [due, next] = await real.pipeline(exchanges.map(({ command }) => command));
      expect(state.due).toBe(due);
      expect(scoredMembers(next!)).toEqual(state.nextWake ? [state.nextWake] : []);
      expect(members[state.due]).toEqual(state.nextWake);
    }
  },
);

test('dragging through ten thousand jobs reads two replies and looks at no key again', () => {
  const replay = new Replay(clock, '1.jobs-crowd');
  const { keys } = replay.view().frame;
  for (let now = FIRST_SECOND; now <= LAST_SECOND; now += 1) {
    replay.act('now', now);
    expect(replay.view().frame.keys).toBe(keys);
  }
  expect(replay.view().length).toBe(1);
});

test('says why Play claims none of ten thousand jobs, and how many a claim takes', () => {
  expect(at('1.jobs-crowd.play').sentence).toBe(
    'At 10,000 jobs, Play leaves the worker asleep. A claim takes ten at a time.',
  );
  expect(at('1.jobs-crowd.play.claim').sentence).toBe(
    'The worker claimed 10 jobs. It has 9,990 due jobs left to claim.',
  );
  expect(at('1.jobs-crowd.worker-crashed.play').sentence).toBe(
    'It is 21:10:00, and 10,000 jobs are due. The worker has crashed, so nothing runs.',
  );
});

test('a link that switches to ten thousand jobs and back again and again stops early, and says where', async () => {
  const replay = new Replay(clock);
  await replay.open(`1${'.jobs-crowd.jobs-few'.repeat(200)}`);
  const { position, length, problem, frame } = replay.view();
  expect(length).toBe(400);
  expect(problem).toMatch(new RegExp(`^Stopped at step ${position} of 400: `));
  // Who tries both sizes a few times is not stopped.
  expect(position).toBeGreaterThan(10);
  expect(position).toBeLessThan(60);
  expect(frame.keys.sortedSet(keyOf('seconds'))).toHaveLength(frame.state.size === 'few' ? JOBS.length : CROWD.length);
  expect(replay.link().match(/jobs-/g)).toHaveLength(position);
});

test.each(['scoring-echomq', 'jobs-crowd'])('says that %s refills the set once jobs have been claimed', (change) => {
  expect(new Replay(clock, `1.play.${change}`).view().frame.sentence).toMatch(/^The set is refilled/);
  expect(new Replay(clock, `1.${change}`).view().frame.sentence).not.toContain('refilled');
});

test.each(['seconds', 'echomq'])(
  'reschedules a job with one ZADD XX when the scores are in the %s format',
  (scoring) => {
    const { exchanges, sentence } = new Replay(clock, `1.scoring-${scoring}.move-report-1706649000`).view().frame;
    expect(exchanges.map(({ command }) => [command[0], command[2]])).toEqual([['ZADD', 'XX']]);
    expect(sentence).toBe('`report` is now due at 21:10:00, which makes it last.');
  },
);

const second = (offset) => FIRST_SECOND + offset;
const goalsWhere = (check, link) => clock.goals.filter((goal) => goal[check](at(link))).map(({ name }) => name);

test.each([
  [0, ['on-time']],
  [60, ['on-time']],
  [65, []],
  [150, ['wake-on-time']],
  [195, []],
])('judges Play from %i s by when `welcome` is claimed, and by the time that the reader chose', (offset, reached) => {
  expect(goalsWhere('isReached', `1.drag-${second(offset)}.play`)).toEqual(reached);
});

test('the reader can interrupt Play after it claims `welcome`, and go on to `invoice`', () => {
  const link = `1.drag-${second(0)}.play._pause-3.drag-${second(150)}`;
  expect(at(link).state.claimed).toEqual(['welcome']);
  expect(goalsWhere('needsReset', link)).not.toContain('wake-on-time');
  expect(goalsWhere('isReached', `${link}.play`)).toEqual(['on-time', 'wake-on-time']);
});

test.each([
  [`move-backup-${second(30)}.claim`, true],
  [`move-backup-${second(30)}.play.claim`, true],
  [`move-backup-${second(30)}.drag-${second(20)}.claim`, true],
  [`move-backup-${second(30)}`, false],
  [`move-backup-${second(100)}.claim`, false],
  [`move-backup-${second(180)}.claim`, false],
  [`claim.move-backup-${second(30)}.claim`, false],
  [`scoring-echomq.move-backup-${second(60)}.claim`, false],
])('judges whether %s restarts the worker with `backup` ahead of `welcome`', (actions, isReached) => {
  expect(goalsWhere('isReached', `1.worker-crashed.${actions}`).includes('overtake')).toBe(isReached);
});

test.each(['play', `drag-${second(0)}.play`, 'claim', `drag-${second(0)}.claim`, 'worker-crashed.claim'])(
  'shows every caption of %s for at least a second',
  (actions) => {
    const captions = [];
    for (const { sentence, ms } of new Replay(clock, `1.${actions}`).view().moments) {
      if (captions.at(-1)?.sentence === sentence) captions.at(-1).ms += ms;
      else captions.push({ sentence, ms });
    }
    expect(Math.min(...captions.map(({ ms }) => ms))).toBeGreaterThanOrEqual(1000);
    expect(captions.length).toBeGreaterThan(0);
  },
);

test.each(['1', '1.play'])('explains an EchoMQ score and its ties after %s', (link) => {
  expect(at(`${link}.scoring-echomq`).sentence).toMatch(/ms × 4096 plus a tie-breaker, so ties go by arrival/);
});

test('a claim that is a few seconds late completes nothing, and both timing challenges ask for a fresh start', () => {
  const link = `1.drag-${second(65)}.claim`;
  expect(goalsWhere('isReached', link)).toEqual([]);
  expect(goalsWhere('needsReset', link)).toEqual(expect.arrayContaining(['on-time', 'wake-on-time']));
});

test('after claiming welcome on time, or waking too early, the reader can go on to invoice', () => {
  const link = `1.drag-${second(60)}.claim.drag-${second(145)}.claim`;
  expect(goalsWhere('needsReset', link)).not.toContain('wake-on-time');
  expect(goalsWhere('isReached', `${link}.drag-${second(150)}.claim`)).toEqual(['on-time', 'wake-on-time']);
});

test.each([
  [`1.worker-crashed.drag-${second(240)}.claim`, true],
  [`1.worker-crashed.play.drag-${second(385)}.claim`, true],
  [`1.worker-crashed.drag-${second(235)}.claim`, false],
  [`1.worker-crashed.drag-${second(390)}.claim`, false],
  [`1.drag-${second(300)}.claim`, false],
  [`1.worker-crashed.claim.move-digest-${second(100)}.move-report-${second(100)}.claim`, false],
])('judges whether %s restarts the worker with exactly four jobs due', (link, isReached) => {
  expect(goalsWhere('isReached', link).includes('restart-four')).toBe(isReached);
});

test('a drag in a link is replayed exactly, however near it is to a due time', () => {
  expect(at(`1.drag-${second(61)}`).state.now).toBe(second(61));
});

test('says how late one job or a tied pair was, and when the next job is due', () => {
  const links = [`drag-${second(60)}`, `drag-${second(70)}`, `drag-${second(210)}`, `claim.drag-${second(240)}`];
  expect(links.map((link) => at(`1.${link}.claim`).sentence)).toEqual([
    'The worker claimed `welcome` on time. The next job is in 90 s.',
    'The worker claimed `welcome` 10 s late. The next job is in 80 s.',
    'The worker claimed `welcome` and `invoice`. The next job is in 30 s.',
    'The worker claimed `digest` and `report` on time. The next job is in 150 s.',
  ]);
});

test.each([
  [261.4, '201 s late'],
  [261, '201 s late'],
  [60.9, 'due now'],
  [59.2, 'in 1 s'],
])('at %f s, a job due at 60 s is labelled from the second that the clock shows: %s', (time, label) => {
  expect(describeWait(60, time)).toBe(label);
});
