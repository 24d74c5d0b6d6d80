import { oneOf, whole, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { code } from '#lib/words.ts';
import { EVENTS, KEYS, PACKINGS, packed, type Packing } from './events.ts';
import { QUESTION_IDS, questionOf, type QuestionId, type Users } from './questions.ts';

/** The members that a query returned, and those it should have. */
export interface Answer {
  readonly returned: readonly string[];
  readonly wanted: readonly string[];
}

export interface AskedState {
  /** The latest query. */
  readonly id: QuestionId;
  /** Replaces that query with a range of users. */
  readonly users?: Users | undefined;
  /** The reply from each set queried so far. */
  readonly answers: Readonly<Partial<Record<Packing, Answer>>>;
}

export type AskedActions = {
  ask: readonly [QuestionId, Packing];
  all: readonly [QuestionId];
  range: Users;
};

const POSITIONS = { score: 'first', member: 'second', hybrid: 'third' };

type Context = ActionContext<AskedState | undefined>;

function ask({ send, prepare, state }: Context, id: QuestionId, packing: Packing, users?: Users): Result<AskedState> {
  const { wanted, attempts } = questionOf({ id, users });
  const attempt = attempts[packing];
  const memberOf = (event: (typeof EVENTS)[number]): string => packed(event, packing)[1];
  const there = EVENTS.filter((event) => prepare('ZSCORE', KEYS[packing], memberOf(event)) !== null);
  const members = new Set(there.map(memberOf));
  const reply = send(...attempt.command) as string[];
  const answer = {
    // A pop replies with the score as well.
    returned: reply.filter((word) => members.has(word)),
    wanted: wanted(there).map(memberOf),
  };
  return {
    state: {
      id,
      users,
      answers: { ...(state?.id === id && state.users === users && state.answers), [packing]: answer },
    },
    sentence: verdict(packing, answer, attempt.but),
  };
}

function askAll(context: Context, id: QuestionId, users?: Users): Result<AskedState> {
  // The card shows the last command, so the layout that the sentence explains goes last.
  const { attempts } = questionOf({ id, users });
  const explained = PACKINGS.find((packing) => attempts[packing].but) ?? 'hybrid';
  const state = [...PACKINGS.filter((packing) => packing !== explained), explained].reduce<AskedState | undefined>(
    (asked, packing) => ask({ ...context, state: asked }, id, packing, users).state,
    undefined,
  )!;
  const wrong = PACKINGS.filter((packing) => !isRight(state.answers[packing]!));
  if (!wrong[0]) return { state, sentence: 'All three layouts return exactly the right events.' };
  const attempt = attempts[wrong[0]];
  const summary = [`The ${POSITIONS[wrong[0]]} layout fails.`, 'Two layouts fail.', 'All three layouts fail.'][
    wrong.length - 1
  ]!;
  return { state, sentence: attempt.but ? `${summary} ${attempt.but}` : summary };
}

/** Whether a read returned what was asked for, and nothing else. */
export function isRight({ returned, wanted }: Answer): boolean {
  return returned.length === wanted.length && wanted.every((member) => returned.includes(member));
}

function verdict(packing: Packing, answer: Answer, but: string | undefined): string {
  const key = code(KEYS[packing]);
  if (!isRight(answer)) return `${key} fails. ${but ?? ''}`.trim();
  if (answer.wanted.length === 0) return `${key} returns nothing, because no matching events are left.`;
  return but === undefined ? `${key} gives the right answer.` : `${key} is only right by luck. ${but}`;
}

/** The same events under three keys, and what a read can find in each. */
export const scoreOrMember: Scenario<AskedState, AskedActions> = {
  id: 'score-or-member',
  watch: () => Object.values(KEYS),
  start(context) {
    for (const packing of PACKINGS) {
      for (const event of EVENTS) context.prepare('ZADD', KEYS[packing], ...packed(event, packing));
    }
    return askAll(context, 'user');
  },
  actions: {
    ask: { params: [oneOf(QUESTION_IDS), oneOf(PACKINGS)], run: ask },
    all: { params: [oneOf(QUESTION_IDS)], run: askAll },
    range: {
      params: [whole(1, 100), whole(1, 100)],
      continuous: true,
      run: (context, from, to) => askAll(context, 'users', [from, to]),
    },
  },
  goals: [
    {
      name: 'nobody',
      text: 'In Options, find a query that all three fail.',
      isReached: ({ state: { answers } }) => {
        const given = Object.values(answers);
        return given.length === PACKINGS.length && !given.some(isRight);
      },
    },
  ],
};
