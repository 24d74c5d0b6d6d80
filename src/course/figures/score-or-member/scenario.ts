import { oneOf, whole, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { EVENTS, KEYS, PACKINGS, packed, type Packing } from './events.ts';
import { QUESTION_IDS, questionOf, type QuestionId, type Users } from './questions.ts';

/** The members that a query returned, and those it should have. */
export interface Answer {
  readonly returned: readonly string[];
  readonly wanted: readonly string[];
}

/** A layout that can be drawn under the first one. */
export type Alternative = Exclude<Packing, 'score'>;

export interface AskedState {
  /** The latest query. */
  readonly id: QuestionId;
  /** Replaces that query with a range of users. */
  readonly users?: Users | undefined;
  /** The reply from each set queried so far. */
  readonly answers: Readonly<Partial<Record<Packing, Answer>>>;
  readonly compared: Alternative | undefined;
}

export type AskedActions = {
  ask: readonly [QuestionId, Packing];
  all: readonly [QuestionId];
  range: Users;
  compare: readonly [Alternative];
};

const NAMES = { score: 'Both in the score', member: 'Both in the member', hybrid: 'One in each' };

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
      compared: packing === 'score' ? state?.compared : packing,
    },
    sentence: verdict(packing, answer, attempt.but),
  };
}

function askAll(context: Context, id: QuestionId, users?: Users): Result<AskedState> {
  // The card shows the last command, so the layout that the sentence explains goes last.
  const { attempts } = questionOf({ id, users });
  const explained = PACKINGS.find((packing) => attempts[packing].but) ?? 'member';
  const state = [...PACKINGS.filter((packing) => packing !== explained), explained].reduce<AskedState | undefined>(
    (asked, packing) => ask({ ...context, state: asked }, id, packing, users).state,
    undefined,
  )!;
  const wrong = PACKINGS.filter((packing) => !isRight(state.answers[packing]!));
  if (!wrong[0]) return { state, sentence: 'All three layouts return exactly the right events.' };
  const attempt = attempts[wrong[0]];
  const summary = [`Only “${NAMES[wrong[0]]}” fails.`, 'Two layouts fail.', 'All three layouts fail.'][
    wrong.length - 1
  ]!;
  return { state, sentence: attempt.but ? `${summary} ${attempt.but}` : summary };
}

/** Shows the current query in another layout. A pop that it has already answered is not repeated. */
function compare(context: ActionContext<AskedState>, packing: Alternative): Result<AskedState> {
  const { state, send } = context;
  const answer = state.answers[packing];
  if (state.id !== 'pop' || !answer) return ask(context, state.id, packing, state.users);
  send('ZCARD', KEYS[packing]);
  return {
    state: { ...state, compared: packing },
    sentence: verdict(packing, answer, questionOf(state).attempts[packing].but),
  };
}

/** Whether a read returned what was asked for, and nothing else. */
export function isRight({ returned, wanted }: Answer): boolean {
  return returned.length === wanted.length && wanted.every((member) => returned.includes(member));
}

function verdict(packing: Packing, answer: Answer, but: string | undefined): string {
  const name = `“${NAMES[packing]}”`;
  if (!isRight(answer)) return `${name} fails. ${but ?? ''}`.trim();
  if (answer.wanted.length === 0) return `${name} returns nothing, because no matching events are left.`;
  return but === undefined ? `${name} gives the right answer.` : `${name} is only right by luck. ${but}`;
}

/** The same events under three keys, and what a read can find in each. */
export const scoreOrMember: Scenario<AskedState, AskedActions> = {
  id: 'score-or-member',
  watch: () => Object.values(KEYS),
  start(context) {
    for (const packing of PACKINGS) {
      for (const event of EVENTS) context.prepare('ZADD', KEYS[packing], ...packed(event, packing));
    }
    return {
      ...ask(context, 'users', 'score'),
      sentence: 'Scores sort as numbers, so one range finds the events of users 9 to 99.',
    };
  },
  actions: {
    ask: { params: [oneOf(QUESTION_IDS), oneOf(PACKINGS)], run: ask },
    all: { params: [oneOf(QUESTION_IDS)], run: askAll },
    compare: { params: [oneOf({ member: NAMES.member, hybrid: NAMES.hybrid })], run: compare },
    range: {
      params: [whole(1, 100), whole(1, 100)],
      continuous: true,
      run: (context, from, to) => askAll(context, 'users', [from, to]),
    },
  },
  goals: [
    {
      name: 'nobody',
      text: 'In Options, find a query that fails in every layout.',
      isReached: ({ state: { answers } }) => {
        const given = Object.values(answers);
        return given.length === PACKINGS.length && !given.some(isRight);
      },
    },
  ],
};
