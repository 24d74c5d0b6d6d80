import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { holdings } from './holdings.ts';
import { KEY } from './race.ts';
import { claimRace } from './scenario.ts';

const after = (link: string) => new Replay(claimRace, link).view().frame;
const turns = (order: string): string => [...order].map((worker) => `.turn-${'ABC'.indexOf(worker)}`).join('');
const zrems = (link: string) =>
  after(link)
    .state.race.turns.filter(({ command }) => command[0] === 'ZREM')
    .map(({ reply }) => reply);

test('only one ZREM returns 1, so ignoring the reply runs the job twice', () => {
  const link = `1${turns('ABAB')}`;
  expect(zrems(link)).toEqual([1, 0]);
  expect(after(link).state.race.workers.map(({ runs }) => runs)).toEqual([['pay'], ['pay']]);
  expect(after(link).sentence).toMatch(/`pay` runs twice\.$/);
  expect(after(link).keys.sortedSet(KEY)).toEqual([]);
});

test('checking the reply or using a script makes the same order safe', () => {
  const obeyed = after(`1${turns('ABAB')}.rule-obey`);
  expect(obeyed.state.race.workers.map(({ runs }) => runs)).toEqual([['pay'], []]);
  expect(obeyed.sentence).toMatch(/Each job runs once\.$/);
  const script = after(`1.jobs-2${turns('BA')}.rule-script`);
  expect(script.state.race.workers.map(({ runs }) => runs)).toEqual([[], ['pay', 'sms']]);
  expect(script.state.race.turns.map(({ command }) => command[0])).toEqual(['EVAL', 'EVAL']);
});

test('a worker that finds nothing reads again, and has no more turns than the others', () => {
  const { state } = after(`1${turns('AABB')}`);
  expect(state.race.turns.slice(2).map(({ command, reply }) => [command[0], reply])).toEqual([
    ['ZRANGEBYSCORE', []],
    ['ZRANGEBYSCORE', []],
  ]);
  expect(after(`1${turns('AABBB')}`).sentence).toBe('There is no turn left for B.');
});

test('a survey says “more than once”, because three workers can run a job three times', () => {
  expect(after(`1.workers-3${turns('ABCABC')}`).sentence).toContain('runs 3 times');
  expect(after('1.workers-3.survey').sentence).toBe(
    'When workers ignore the reply, a job runs more than once in 72 of the 90 possible orders.',
  );
});

test('a survey leaves the current race unchanged', () => {
  expect(after('1.turn-0.survey').state.race.turns).toHaveLength(1);
});

test('steps through a bad order, defaulting to the first', () => {
  expect(after('1.survey.open-2').sentence).toBe('Bad order 2 of 4: A B B A. Step the workers in this order.');
  expect(after('1.survey.open-2.next.next.next.next').sentence).toMatch(/`pay` runs twice\.$/);
  expect(after('1.survey.next.next.next.next').sentence).toMatch(/`pay` runs twice\.$/);
  expect(after('1.survey.open-5').sentence).toBe('There is no bad order 5 here.');
  expect(after('1.next').sentence).toBe('There is no order to follow.');
});

test('runs a whole order in one step, and restarts', () => {
  const { sentence, exchanges, state } = after('1.order-ignore-2.again');
  expect(after('1.order-ignore-2').sentence).toBe('The order is A B A B. `pay` runs twice.');
  expect(after('1.order-ignore-2').exchanges.map(({ command }) => command[0])).toEqual([
    'ZRANGEBYSCORE',
    'ZRANGEBYSCORE',
    'ZREM',
    'ZREM',
  ]);
  expect(state.race.turns).toEqual([]);
  expect(exchanges.map(({ reply }) => reply)).toEqual([['pay']]);
  expect(sentence).toBe('The race starts again. Choose which worker goes first.');
  expect(after('1.order-script-3').sentence).toBe('There is no order 3 here.');
});

test('finishes a race in round-robin order, and reruns a finished one', () => {
  expect(after('1.turn-1.finish').state.race).toEqual(after(`1${turns('BAAB')}`).state.race);
  expect(after('1.turn-1.finish.finish').state.race).toEqual(after(`1${turns('ABAB')}`).state.race);
});

test('three workers can run one job three times', () => {
  expect(after(`1.workers-3${turns('ABCABC')}`).sentence).toMatch(/`pay` runs 3 times\.$/);
});

test('stops following an opened order after a different turn', () => {
  expect(after('1.survey.open-1.turn-1').state.opened).toBeUndefined();
  const { opened, survey } = after('1.survey.open-1.turn-0').state;
  expect(opened).toEqual(survey!.ignore.bad[0]);
});

test('plays the race one event at a time', () => {
  const shown = new Replay(claimRace, '1.finish')
    .view()
    .moments.map(({ state, keys }) => [
      keys.sortedSet(KEY).length,
      ...[0, 1].map((worker) => holdings(state, worker).get('pay')),
    ]);
  expect(shown).toEqual([
    [1, undefined, undefined],
    [1, 'seen', undefined],
    [1, 'seen', 'seen'],
    [0, 'owned', 'seen'],
    [0, 'ran', 'seen'],
    [0, 'ran', 'refused'],
  ]);
});

test('a step after the end starts a new race', () => {
  expect(after('1.finish.step-1').state.race).toEqual(after('1.turn-1').state.race);
});

test('the survey follows the rule until the next race', () => {
  expect(after('1.survey.rule-obey').sentence).toContain('none of the 6');
  expect(after('1.survey.step-0').state.isSurveyShown).toBe(false);
});

test('changing the rule after a race has started says that it is the same race', () => {
  expect(after('1.finish.rule-obey').sentence).toMatch(/^This is the same race\..* Each job runs once\.$/);
  expect(after('1.rule-obey').sentence).not.toContain('same race');
});

const progressOf = ({ state }) =>
  state.race.workers.map((_, worker) => [...holdings(state, worker).values()].join(' '));

test.each([
  ['two workers', '1.finish', 'B', ['ran', 'refused']],
  ['three workers', '1.workers-3.finish', 'B and C', ['ran', 'refused', 'refused']],
  ['two jobs', '1.jobs-2.finish', 'B', ['ran ran', 'refused refused']],
  ['a race that ends with a read', `1.workers-3${turns('ABBACC')}`, 'A', ['refused', 'ran', '']],
  ['an unfinished race', `1.workers-3${turns('ABCAB')}`, 'B', ['ran', 'refused', 'seen']],
])('turning the check on shows each loser holding its copy and then dropping it, with %s', (_, link, losers, held) => {
  const { moments, frame } = new Replay(claimRace, `${link}.rule-obey`).view();
  expect(moments.map(progressOf)).toEqual([held]);
  expect(moments[0].sentence).toContain(`returns 0 to ${losers} again`);
  expect(progressOf(frame)).toEqual(held.map((jobs) => jobs.replaceAll('refused', 'skipped')));
});

test.each([
  ['the check is turned off', '1.finish.rule-obey.rule-ignore'],
  ['the workers use a script', '1.finish.rule-script'],
  ['no worker got a 0', `1${turns('AABB')}.rule-obey`],
  ['every order is shown', '1.finish.survey.rule-obey'],
])('changes the rule instantly when %s', (_, link) => {
  expect(new Replay(claimRace, link).view().moments).toEqual([]);
});
