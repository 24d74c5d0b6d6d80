import { fireTime, MAIL, MAX_PRIORITY } from '#engine/queue/index.ts';
import { loadScripts } from '#engine/queue/scripts.ts';
import { toText } from '#engine/redis/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { solutions } from '../contract.ts';
import { NOW } from '../run-script.ts';
import { scriptScenario } from '../scenario.ts';
import { loadLineRuns } from '../script-files.ts';
import { sourceLines } from '../source-lines.ts';
import { keyOf, watchedKeys } from '../walkthrough.ts';
import { loadWalkthrough, WALKTHROUGH_NAMES, type WalkthroughName } from '../walkthroughs/index.ts';
import { statementAt } from './statement.ts';

/** In ms. Some scheduler branches run only exactly on a slot. */
const SLOT_TIMES = [60_000, 120_000];
/** In characters. A longer statement would squeeze the lanes on a phone. */
const MAX_STATEMENT = 160;

async function open(name: WalkthroughName, link = '') {
  const walkthrough = await loadWalkthrough(name);
  const scripts = await loadScripts(...walkthrough.scripts);
  const lines = sourceLines(toText(scripts[walkthrough.scripts[0]!]!.content), await loadLineRuns(walkthrough.file));
  const scenario = scriptScenario(name, walkthrough, scripts, lines);
  return { walkthrough, lines, scenario, replay: new Replay(scenario, link) };
}

test.each(WALKTHROUGH_NAMES)('%s: every stop is reachable and fits, at any extreme of the inputs', async (name) => {
  const { walkthrough, lines, replay } = await open(name);
  const { lanes, stops } = walkthrough.tour;
  expect(watchedKeys(walkthrough)).toEqual(expect.arrayContaining(lanes.map((lane) => keyOf(walkthrough, lane))));
  let inputs: number[][] = [[]];
  for (const { first, min, max } of Object.values(walkthrough.fields)) {
    inputs = inputs.flatMap((others) =>
      [...new Set([first, min, max, ...SLOT_TIMES.filter((ms) => min < ms && ms < max)])].map((value) =>
        others.concat(value),
      ),
    );
  }
  const reached = new Set<string>();
  for (const values of inputs) {
    replay.reset();
    replay.act('rerun', ...values);
    await replay.settled();
    expect(replay.view().problem).toBe('');
    for (const { title, text, line } of replay.view().frame.state.stops) {
      reached.add(title);
      expect(text).not.toMatch(/undefined|NaN|null|``| {2}/);
      expect(text.length, text).toBeLessThanOrEqual(125);
      const statement = statementAt(lines, line);
      expect(statement).toContain(lines[line - 1]!.text.trim());
      expect(statement.length, statement).toBeLessThanOrEqual(MAX_STATEMENT);
    }
  }
  expect(stops.map(({ title }) => title).filter((title) => !reached.has(title))).toEqual([]);
});

test.each(WALKTHROUGH_NAMES)('%s: the challenge takes more than following the tour', async (name) => {
  const { scenario, replay } = await open(name);
  const { text, isReached } = scenario.goals![0]!;
  for (const index of replay.view().frame.state.stops.keys()) {
    replay.act('stop', index);
    await replay.settled();
    expect(isReached(replay.view().frame)).toBe(false);
  }
  await replay.open(`${solutions[name].replace('job', 'rerun')}.stop-99`);
  expect(isReached(replay.view().frame)).toBe(!text.includes('debugger'));
});

test.each<[WalkthroughName, string, string]>([
  ['addPrioritizedJob', '1.stop-3', 'priority 1 × 2³² + arrival 4, which puts it behind `welcome`'],
  [
    'addPrioritizedJob',
    '1.rerun-4-1706648400000.stop-3',
    'priority 4 × 2³² + arrival 4, which puts it behind `backup`',
  ],
  ['promote', '1.rerun-1-0', 'returns −3'],
  ['updateJobScheduler', '1.stop-2', 'skips 21:01:00'],
  ['updateJobScheduler', '1.rerun-0.stop-2', 'has not been missed'],
  ['interval-as-text', '1.stop-1', '`60000` does not equal `"60000"`'],
])('%s at %s explains what happened in that run', async (name, link, text) => {
  expect((await open(name, link)).replay.view().frame.sentence).toContain(text);
});

test.each([0, 1, 2, MAX_PRIORITY])(
  'retryJob says why `digest` is ahead of a job with priority %i',
  async (priority) => {
    const { sentence, keys } = (await open('retryJob', `1.rerun-${priority}.stop-99`)).replay.view().frame;
    const sharesWait = priority === 0;
    // Workers take jobs from the right of `wait`.
    expect(keys.list(MAIL.wait)).toEqual(sharesWait ? ['yours', 'digest'] : ['digest']);
    expect(keys.sortedSet(MAIL.prioritized).some(({ member }) => member === 'yours')).toBe(!sharesWait);
    expect(sentence).toContain(sharesWait ? 'The sweep ran first' : 'Workers check `wait` first');
  },
);

test.each([
  [0, 0],
  [60_000, 0],
  [60_001, 1],
  [90_000, 1],
  [120_000, 2],
  [600_000, 10],
])('updateJobScheduler draws the slots of a run %i ms late, with %i skipped', async (late, skipped) => {
  const { state, keys } = (await open('updateJobScheduler', `1.rerun-${late}.stop-99`)).replay.view().frame;
  const [, added, checked] = state.stops;
  const first = NOW + 60_000;
  expect([added!, checked!].map(({ dueBound }) => fireTime(dueBound!))).toEqual([NOW + late, NOW + late]);
  expect(added!.runSlots).toEqual([{ time: first }]);
  expect(checked!.runSlots).toEqual([
    ...(skipped > 0 ? [{ time: first, skipped }] : []),
    { time: keys.sortedSet(MAIL.repeat)[0]!.score },
  ]);
});

test('a statement that spans lines is shown whole', async () => {
  const { lines } = await open('moveToDelayed');
  const { number } = lines.find(({ text }) => text.includes('ZREVRANGEBYSCORE'))!;
  expect(statementAt(lines, number)).toMatch(/^local result = .* maxScore, minScore, .* 0, 1\)$/);
});

test('Back moves by stop in the tour and by line in the debugger', async () => {
  const { replay } = await open('moveToActive');
  await replay.open('1.stop-1.stop-2');
  await replay.back();
  expect(replay.view()).toMatchObject({ position: 1, frame: { state: { stop: 1 } } });
  replay.act('to', 20);
  await replay.back();
  expect(replay.view().frame.state).toMatchObject({ stop: undefined, position: 19 });
});

test('the tour opens before the first command, and a job stays in view between two keys', async () => {
  const { replay } = await open('moveToActive');
  const { state, exchanges } = replay.view().frame;
  expect([state.position, exchanges]).toEqual([0, []]);
  const pop = state.stops.find(({ title }) => title === 'Pop the smallest score')!;
  expect(pop.moves).toMatchObject([{ job: 'yours', from: MAIL.prioritized, to: undefined }]);
  expect(state.stops.at(-1)!.moves).toMatchObject([{ job: 'yours', from: MAIL.prioritized, to: MAIL.active }]);
});

test.each<[WalkthroughName, string, string[]]>([
  ['promoteDelayedJobs', 'each due job until it joins a key', ['', 'invoice,yours', 'yours', '', '']],
  ['addPrioritizedJob', 'a new job until it joins a key', ['yours', 'yours', 'yours', '', '']],
  ['atomic-not-rollback', 'the jobs that it loses', ['', 'first,second,third', 'second,third', 'second,third']],
  ['addJobScheduler', 'no job that it deletes', ['', '', '', '', '']],
])('%s holds %s', async (name, _, expected) => {
  const { stops } = (await open(name)).replay.view().frame.state;
  expect(stops.map(({ held }) => held.join())).toEqual(expected);
});

test('the tour records the keys in which the script found no job', async () => {
  const { stops } = (await open('moveToActive')).replay.view().frame.state;
  expect(stops.flatMap(({ foundNothingIn }) => foundNothingIn ?? [])).toEqual([MAIL.delayed, MAIL.wait]);
});
