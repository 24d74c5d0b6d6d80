import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { KEYS, PACKINGS, packed } from './events.ts';
import { gapsOf, orderOf } from './order.ts';
import { QUESTIONS, QUESTION_IDS } from './questions.ts';
import { scoreOrMember } from './scenario.ts';

const frameAfter = (link: string) => new Replay(scoreOrMember, link).view().frame;

/** scenarios.test.ts checks these replies against a real server. */
test.each([
  ['user', 'score', true],
  ['user', 'member', true],
  ['user', 'hybrid', true],
  ['window', 'score', true],
  ['window', 'member', true],
  ['window', 'hybrid', false],
  ['users', 'score', true],
  ['users', 'member', false],
  ['users', 'hybrid', true],
  ['time', 'score', false],
  ['time', 'member', false],
  ['time', 'hybrid', false],
  ['names', 'score', false],
  ['names', 'member', false],
  ['names', 'hybrid', false],
  ['pop', 'score', true],
  ['pop', 'member', false],
  ['pop', 'hybrid', true],
] as const)('query %s on layout %s is correct: %s', (question, packing, can) => {
  const { sentence, state } = frameAfter(`1.ask-${question}-${packing}`);
  const { returned, wanted } = state.answers[packing]!;
  expect(returned.toSorted().join() === wanted.toSorted().join()).toBe(can);
  expect(sentence).toMatch(can ? / gives the right answer\.$/ : / fails/);
});

test('gives a reason for exactly the queries that fail', () => {
  for (const id of QUESTION_IDS) {
    for (const packing of PACKINGS) {
      const can = frameAfter(`1.ask-${id}-${packing}`).sentence.endsWith(' gives the right answer.');
      expect('but' in QUESTIONS[id].attempts[packing], `${id} ${packing}`).toBe(!can);
    }
  }
});

test('a lexicographic range over unequal scores returns members outside its bounds', () => {
  expect(frameAfter('1.ask-time-hybrid').state.answers.hybrid?.returned).toEqual([
    '1706648550:upload',
    '1706648450:share',
    '1706648400:login',
    '1706648500:click',
  ]);
});

test('leaves popped members out of later answers', () => {
  const { keys, sentence } = frameAfter('1.ask-pop-score.ask-pop-score.ask-users-score');
  expect(keys.sortedSet('by-score')).toHaveLength(4);
  expect(sentence).toBe('“Both in the score” gives the right answer.');
  expect(frameAfter('1.ask-pop-score.ask-pop-score.ask-pop-score.ask-users-score').sentence).toMatch(
    /“Both in the score” returns nothing/,
  );
});

test('says when a reply is only right by luck', () => {
  expect(frameAfter('1.ask-pop-hybrid.ask-pop-hybrid.ask-time-hybrid').sentence).toMatch(
    /“One in each” is only right by luck/,
  );
});

test('a custom range of users picks up a stray user as text', () => {
  const { state, sentence } = frameAfter('1.range-20-99');
  expect(state.answers.member?.returned).toEqual(['user:20:1706648450:share', 'user:7:1706648420:export']);
  expect(sentence).toBe(
    'Only “Both in the member” fails. Text sorts by character, so `7:` sorts between `20:` and `99:`.',
  );
  expect(frameAfter('1.range-20-99').exchanges.at(-1)?.command[1]).toBe(KEYS.member);
});

test('draws each range around exactly the members that Redis returns', () => {
  for (const id of QUESTION_IDS) {
    const { state } = frameAfter(`1.all-${id}`);
    for (const packing of PACKINGS) {
      const members = orderOf(packing).map((event) => packed(event, packing)[1]);
      const stored = frameAfter('').keys.sortedSet(KEYS[packing]);
      expect(members).toEqual(stored.map(({ member }) => member));
      const gaps = gapsOf(QUESTIONS[id].attempts[packing].command, packing)?.map(Math.round);
      if (gaps) expect(members.slice(gaps[0], gaps[1]), `${id} ${packing}`).toEqual(state.answers[packing]!.returned);
    }
  }
});

test('puts the end of users 9 to 99 before its start, but only as text', () => {
  const backwards = PACKINGS.filter((packing) => {
    const [start, end] = gapsOf(QUESTIONS.users.attempts[packing].command, packing)!;
    return end < start;
  });
  expect(backwards).toEqual(['member']);
});

test('opens with one layout that works, and keeps its answer beside the one that fails', () => {
  const { answers, compared } = frameAfter('').state;
  expect(compared).toBeUndefined();
  expect(answers).toEqual({ score: { returned: ['upload', 'share'], wanted: ['upload', 'share'] } });
  expect(frameAfter('1.compare-member').state.answers).toMatchObject({ ...answers, member: { returned: [] } });
});

test('compares the first layout with the one that fails', () => {
  expect(frameAfter('1.all-users').state.compared).toBe('member');
  expect(frameAfter('1.all-window').state.compared).toBe('hybrid');
});

test('does not pop again to show another layout', () => {
  const { keys, state } = frameAfter('1.all-pop.compare-hybrid');
  expect(state.compared).toBe('hybrid');
  expect(keys.sortedSet(KEYS.hybrid)).toHaveLength(5);
});
