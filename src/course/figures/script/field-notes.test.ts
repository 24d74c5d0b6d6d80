/** Checks each field note’s claim on a real server. */
import { HOUR } from '#lib/time.ts';
import { jobKey, MAIL } from '#engine/queue/keys.ts';
import { loadScripts } from '#engine/queue/scripts.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { keyspace } from '#engine/queue/testing/keyspace.ts';
import { firstValues, type Values } from './walkthrough.ts';
import { NOTE_NAMES, loadWalkthrough, type NoteName } from './walkthroughs/index.ts';
import { NOW, runScript } from './run-script.ts';

const TIER = 2 ** 32;
const DUE = 1_706_648_460_000;
const BAND = DUE * 4096;
const AFTER_2039 = 2 ** 41;

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

/** The real server's keys after a note's script: sorted sets as [member, score] in order, lists from left to right. */
async function after(name: NoteName, change: Values = {}): Promise<Record<string, unknown>> {
  const walkthrough = await loadWalkthrough(name);
  const scripts = await loadScripts(...walkthrough.scripts);
  const { before, trace } = runScript(walkthrough, scripts, { ...firstValues(walkthrough), ...change });
  const script = ['EVAL', trace.script.text, String(trace.keys.length), ...trace.keys, ...trace.args];
  await real.pipeline([['FLUSHALL'], ...before, script]);
  const kept = await keyspace((commands) => real.pipeline(commands));
  return Object.fromEntries(Object.entries(kept).map(([key, { value }]) => [key, value]));
}

const OUTCOMES: Readonly<Record<NoteName, { readonly [key: string]: unknown }>> = {
  'no-priority-first': {
    [MAIL.active]: ['yours'],
    [MAIL.prioritized]: [
      ['urgent', TIER + 1],
      ['report', 2 * TIER + 2],
    ],
  },
  'to-the-back-of-its-tier': {
    [MAIL.prioritized]: [
      ['second', TIER + 2],
      ['third', TIER + 3],
      ['yours', TIER + 4],
    ],
  },
  'rate-limited-tie': {
    [MAIL.prioritized]: [
      ['second', TIER],
      ['yours', TIER],
      ['third', TIER + 3],
    ],
  },
  // The right end of wait is served next.
  'stalled-jumps': {
    [MAIL.active]: undefined,
    [MAIL.wait]: ['plain', 'yours'],
    [MAIL.prioritized]: [['urgent', TIER + 2]],
  },
  'promote-jobs-forgets': {
    [MAIL.delayed]: undefined,
    [MAIL.wait]: undefined,
    [MAIL.prioritized]: [
      ['urgent', TIER + 1],
      ['report', 2 * TIER + 3],
      ['yours', 3 * TIER + 2],
    ],
  },
  'tier-past-2-21': {
    [MAIL.prioritized]: [
      ['one', 2 ** 53],
      ['two', 2 ** 53 + 2],
      ['five', 2 ** 53 + 4],
      ['four', 2 ** 53 + 4],
      ['three', 2 ** 53 + 4],
      ['six', 2 ** 53 + 6],
    ],
  },
  'counter-wrap': {
    [MAIL.prioritized]: [
      ['yours', TIER],
      ['first', TIER + 1],
      ['second', TIER + 2],
    ],
  },
  'equal-scores': {
    [MAIL.prioritized]: [
      ['report', TIER],
      ['yours', TIER],
      ['first', TIER + 1],
    ],
  },
  'ten-before-nine': { [MAIL.active]: ['10'] },
  'the-4097th': {
    [MAIL.delayed]: [
      ['many before', BAND + 4094],
      ['yours', BAND + 4095],
      ['zulu', BAND + 4095],
    ],
  },
  'nobody-fires': { [MAIL.delayed]: undefined, [MAIL.active]: ['yours'] },
  'the-workers-clock': { [MAIL.delayed]: undefined, [MAIL.active]: ['yours'] },
  'atomic-not-rollback': {
    [MAIL.delayed]: undefined,
    [MAIL.wait]: ['first'],
    [MAIL.prioritized]: undefined,
    [MAIL.active]: undefined,
  },
  // It was added at NOW, ran for 20 s and waits for 5 s: NOW + delay is no time at which it runs.
  'score-says-when': {
    [MAIL.active]: undefined,
    [MAIL.delayed]: [['yours', (NOW + 25_000) * 4096]],
  },
  // Added for NOW + 60 min, and after 50 min changed to 55.
  'changed-delay': {
    [MAIL.delayed]: [['yours', (NOW + 105 * 60_000) * 4096]],
  },
  'hash-gone': {
    [MAIL.active]: ['yours'],
    [jobKey(MAIL, 'yours')]: { processedOn: String(NOW), ats: '1' },
  },
  'lost-cron-run': {
    [MAIL.repeat]: [['report', NOW + 2 * HOUR]],
    [MAIL.delayed]: [[`repeat:report:${NOW + 2 * HOUR}`, (NOW + 2 * HOUR) * 4096]],
    [MAIL.wait]: undefined,
  },
  'changed-interval': {
    [MAIL.active]: [`repeat:sync:${NOW}`],
    [MAIL.wait]: [`repeat:sync:${NOW + 1000}`],
    [MAIL.delayed]: undefined,
  },
  // 23:00 plus the daily schedule's offset of 21 hours.
  'old-offset': { [MAIL.repeat]: [['sync', NOW + 23 * HOUR]] },
  'interval-as-text': {
    [MAIL.active]: [`repeat:sync:${NOW}`],
    [MAIL.wait]: [`repeat:sync:${NOW + 1000}`],
    [MAIL.delayed]: undefined,
  },
  'paused-duplicates': { [MAIL.wait]: [`repeat:sync:${NOW + 60_000}`, `repeat:sync:${NOW}`] },
  // Three have run, and a fourth is there.
  'limit-begins-anew': {
    [MAIL.active]: [2, 1, 0].map((run) => `repeat:sync:${NOW + run * 60_000}`),
    [MAIL.wait]: [`repeat:sync:${NOW + 180_000}`],
  },
  'zrem-kills-schedule': {
    [MAIL.repeat]: [['sync', NOW + 660_000]],
    [MAIL.delayed]: [[`repeat:sync:${NOW + 660_000}`, (NOW + 660_000) * 4096]],
    [MAIL.wait]: undefined,
  },
  'keys-in-another-order': {
    [MAIL.delayed]: undefined,
    [MAIL.wait]: undefined,
    [MAIL.prioritized]: [['urgent-1', TIER + 1]],
  },
  'idle-server-late': { [MAIL.active]: ['yours'], [MAIL.delayed]: undefined },
  'after-2039': {
    [MAIL.delayed]: [
      ['later', (AFTER_2039 + 101) * 4096],
      ['yours', (AFTER_2039 + 101) * 4096],
    ],
  },
};

test.each(NOTE_NAMES)('%s', async (name) => {
  const kept = await after(name);
  const outcome = OUTCOMES[name];
  expect(Object.fromEntries(Object.keys(outcome).map((key) => [key, kept[key]]))).toEqual(outcome);
});

test('changed inputs have the effects that the notes describe', async () => {
  expect((await after('no-priority-first', { priority: 1 }))[MAIL.active]).toEqual(['urgent']);
  expect((await after('stalled-jumps', { priority: 1 }))[MAIL.wait]).toEqual(['plain', 'yours']);
  expect(members((await after('tier-past-2-21', { priority: 2 ** 21 - 1 }))[MAIL.prioritized])).toEqual([
    'one',
    'two',
    'three',
    'four',
    'five',
    'six',
  ]);
  expect((await after('counter-wrap', { count: 2 ** 32 }))[MAIL.prioritized]).toEqual([
    ['first', TIER + 1],
    ['yours', TIER + 1],
    ['second', TIER + 2],
  ]);
  expect((await after('ten-before-nine', { one: 2, other: 19 }))[MAIL.active]).toEqual(['19']);
  expect((await after('the-4097th', { place: 10 }))[MAIL.delayed]).toEqual([
    ['many before', BAND + 10],
    ['zulu', BAND + 11],
    ['yours', BAND + 12],
  ]);
  expect((await after('the-workers-clock', { ahead: 29_999 }))[MAIL.active]).toBeUndefined();
  expect((await after('after-2039', { later: -101, yours: -100 }))[MAIL.delayed]).toEqual([
    ['later', (AFTER_2039 - 101) * 4096],
    ['yours', (AFTER_2039 - 100) * 4096],
  ]);
});

function members(value: unknown): unknown[] {
  return (value as unknown[][]).map(([member]) => member);
}
