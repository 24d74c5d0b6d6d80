import { MAIL } from '#engine/queue/keys.ts';
import { GET_DELAYED_SCORE, runBullmqFunction } from '#engine/queue/testing/bullmq-function.ts';
import { Replay } from '#engine/replay/index.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { cellsOf } from './slots.ts';
import { BAND, DUE, NAMES, slotOf, sameMillisecondBand } from './scenario.ts';

const frameAfter = (link: string) => new Replay(sameMillisecondBand, link).view().frame;
const membersAfter = (link: string) => frameAfter(link).keys.sortedSet(MAIL.delayed);
const assignmentsAfter = (link: string) => membersAfter(link).map(({ member, score }) => [member, slotOf(score)]);

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

/** Adds a job on the real server with the score that bullmq's own function gives it. */
async function addOnServer(member: string): Promise<void> {
  const score = await runBullmqFunction(real, GET_DELAYED_SCORE, MAIL.delayed, DUE);
  await real.call('ZADD', MAIL.delayed, String(score), member);
}

test('keeps `invoice` behind `report`, although its name sorts first', () => {
  expect(assignmentsAfter('1.alone')).toEqual([['report', 0]]);
  expect(assignmentsAfter('1.alone.add')).toEqual([
    ['report', 0],
    ['invoice', 1],
  ]);
});

test('describes an empty and a full millisecond', () => {
  const empty = '1.remove-report.remove-invoice.remove-survey.remove-backup';
  expect(frameAfter(`${empty}.add`).sentence).toBe(
    '`welcome` gets tie-breaker 0, because no other job has this due time.',
  );
  expect(frameAfter('1.fill.add.remove-report').sentence).toContain('The last tie-breaker is still taken');
});

test('skips the hole left by a removed job', async () => {
  expect(assignmentsAfter('1.remove-survey.add')).toEqual([
    ['report', 0],
    ['invoice', 1],
    ['backup', 3],
    ['welcome', 4],
  ]);
  // Removing the highest job frees its slot for reuse.
  expect(assignmentsAfter('1.remove-backup.add').at(-1)).toEqual(['welcome', 3]);

  for (const id of ['report', 'invoice', 'survey', 'backup']) await addOnServer(id);
  await real.call('ZREM', MAIL.delayed, 'survey');
  await addOnServer('welcome');
  const scores = (await real.call('ZRANGE', MAIL.delayed, '0', '-1', 'WITHSCORES')) as string[];
  expect(scores).toEqual(membersAfter('1.remove-survey.add').flatMap(({ member, score }) => [member, String(score)]));
});

test('the 4096th job takes the last slot; from the 4097th on they tie, and bytes decide', async () => {
  const filled = membersAfter('1.fill');
  expect(filled.length).toBe(4095);
  expect(frameAfter('1.fill').sentence).toBe(
    'This millisecond has 4095 jobs, and only the last tie-breaker is available.',
  );
  expect(assignmentsAfter('1.fill.add').at(-1)).toEqual(['welcome', 4095]);
  expect(assignmentsAfter('1.fill.add.add.add').slice(-4)).toEqual([
    ['j-4094', 4094],
    ['digest', 4095],
    ['refund', 4095],
    ['welcome', 4095],
  ]);
  expect(frameAfter('1.fill.add.add').sentence).toContain('It ties with 1 job');

  await real.call('DEL', MAIL.delayed);
  await real.call('ZADD', MAIL.delayed, ...filled.flatMap(({ member, score }) => [String(score), member]));
  for (const id of ['welcome', 'refund', 'digest']) await addOnServer(id);
  expect(await real.call('ZRANGE', MAIL.delayed, '-4', '-1')).toEqual(['j-4094', 'digest', 'refund', 'welcome']);
  expect(await real.call('ZCOUNT', MAIL.delayed, String(BAND.max), String(BAND.max))).toBe(3);
});

/** The drawing's cells in words. @param next the slot that the next job gets */
const cellsAfter = (link: string, next: number, newest = ''): string =>
  cellsOf(membersAfter(link), next, newest)
    .map(({ job, summary, slot }) => job?.member ?? summary ?? slot)
    .join(', ');

test('draws the holes, and counts the jobs that do not fit', () => {
  const first = 'report, invoice, survey, backup';
  expect(cellsAfter('1', 4)).toBe(`${first}, 4, 5, 6, 7, 8, 4086 more free, 4095`);
  expect(cellsAfter('1.remove-survey.add', 5)).toMatch(/^report, invoice, 2, backup, welcome, 5,/);
  expect(cellsAfter(`1${'.add'.repeat(5)}`, 9)).toBe(
    `${first}, 2 more jobs, digest, audit, resize, 9, 4085 more free, 4095`,
  );
  expect(cellsAfter('1.fill.add.add', 4095)).toBe(
    `${first}, 4087 more jobs, j-4091, j-4092, j-4093, j-4094, refund, welcome`,
  );
});

test('a pile of ties always includes the newest job', () => {
  expect(cellsAfter(`1.fill${'.add'.repeat(7)}`, 4095, 'welcome')).toMatch(/audit, digest, job-11, welcome$/);
});

test('a slot counts as skipped only when a job is added above it', () => {
  const links = ['1.add.remove-survey.add', '1.add.remove-survey', '1.add.remove-welcome.add', '1.fill.add.add'];
  expect(links.map((link) => frameAfter(link).state.hasSkipped)).toEqual([true, false, false, false]);
});

test('“Fill it up” doesn’t stand in for either of the adds that the challenge to leave a hole asks for', () => {
  const [{ isReached }] = sameMillisecondBand.goals;
  const links = ['1.alone.fill.remove-report.add', '1.alone.add.remove-report.fill', '1.fill.add.remove-report.add'];
  expect(links.map((link) => isReached(frameAfter(link)))).toEqual([false, false, true]);
});

test.each(['1', '1.add', '1.remove-report', '1.fill', '1.fill.add.add'])(
  '%s uses the lesson’s term, tie-breaker',
  (link) => {
    expect(frameAfter(link).sentence).toMatch(/tie-breaker/);
    expect(frameAfter(link).sentence).not.toMatch(/slot/);
  },
);

test.each([
  ['1', true],
  ['1.alone', true],
  ['1.alone.fill.add.add', true],
  ['1.alone.remove-report', false],
  ['1.alone.remove-report.fill', false],
  ['1.alone.remove-report.fill.add.add', false],
  ['1.alone.fill.remove-report', false],
  [`1.alone${NAMES.map((name) => `.remove-${name}.add`).join('')}`, false],
])('the challenge to leave a hole asks for a reset only if obeying it would fail after %s', (link, isPossible) => {
  const [{ isReached, needsReset }] = sameMillisecondBand.goals;
  const [{ member }] = membersAfter(`${link}.add`);
  const tap = NAMES.includes(member) ? `.remove-${member}` : '';
  expect(isReached(frameAfter(`${link}.add${tap}.add`))).toBe(isPossible);
  expect(needsReset(frameAfter(link))).toBe(!isPossible);
});
