import { addPrioritized, MAIL, MAX_PRIORITY, SCORES_PER_TIER, unpackPrioritized } from '#engine/queue/index.ts';
import { scoredMembers, type ScoredMember } from '#engine/redis/index.ts';
import { whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';

export interface PackBitsState {
  readonly tier: number;
  /** The arrival number, modulo 2³². */
  readonly counter: number;
  readonly score: number;
  /** The same jobs, scored with the small multiplier. */
  readonly cramped: readonly ScoredMember[];
}

export type PackBitsActions = {
  flip: readonly [bit: number];
  skip: readonly [];
  later: readonly [];
  tier: readonly [tier: number];
  counter: readonly [counter: number];
  fill: readonly [];
};

export const MAX_COUNTER = SCORES_PER_TIER - 1;
export const SMALL_MULTIPLIER = 1000;
/** Enough arrivals to land in the middle of the next priority. */
export const SKIP = 1500;
/** The arrival numbers at which the first overflow pauses. */
const STOPS = [
  { stop: 500, ms: 800, sentence: 'The counter keeps growing.' },
  { stop: SMALL_MULTIPLIER - 1, ms: 1100 },
  { stop: SMALL_MULTIPLIER, ms: 1700 },
];
const SCRATCH_KEY = 'times-1000';
const COUNTER_BITS = 32;
const TIER_BITS = 21;
/** The reader's job. */
export const MINE = 'mine';
const START = { tier: 2, counter: 5 };
const OTHERS = [
  { id: 'urgent', tier: 1, counter: 6 },
  { id: 'early', tier: 2, counter: 7 },
  { id: 'late', tier: 2, counter: 9 },
  { id: 'bulk', tier: 3, counter: 4 },
];

/** Adds the reader's job as `addPrioritizedJob-9` would if INCR returned `counter`. */
function pack(context: ActionContext<unknown>, tier: number, counter: number): Result<PackBitsState> {
  context.prepare('SET', MAIL.pc, counter - 1);
  addPrioritized(context.send, MAIL, { id: MINE, tier });
  return compare(context);
}

/** Has Redis order the same jobs with the small multiplier, leaving no key behind. */
function compare({ prepare }: ActionContext<unknown>): Result<PackBitsState> {
  const score = Number(prepare('ZSCORE', MAIL.prioritized, MINE));
  const { tier, arrival: counter } = unpackPrioritized(score);
  for (const job of [...OTHERS, { id: MINE, tier, counter }]) {
    prepare('ZADD', SCRATCH_KEY, job.tier * SMALL_MULTIPLIER + job.counter, job.id);
  }
  const cramped = scoredMembers(prepare('ZRANGE', SCRATCH_KEY, 0, -1, 'WITHSCORES'));
  prepare('DEL', SCRATCH_KEY);
  const state = { tier, counter, score, cramped };
  return { state, sentence: explain(state) };
}

/** The priority that a job was given. @param tier the priority of `mine` */
const priorityOf = (member: string, tier: number): number => OTHERS.find(({ id }) => id === member)?.tier ?? tier;

/** The job just ahead of `mine`, if it is less urgent. */
export function findOvertaker(jobs: readonly ScoredMember[], tier: number): string | undefined {
  const ahead = jobs[jobs.findIndex(({ member }) => member === MINE) - 1]?.member;
  return ahead && priorityOf(ahead, tier) > tier ? ahead : undefined;
}

function explain({ tier, counter, cramped }: PackBitsState): string {
  const small = `With × ${SMALL_MULTIPLIER}`;
  const excess = Math.floor(counter / SMALL_MULTIPLIER);
  if (counter === SMALL_MULTIPLIER - 1)
    return `${small}, arrival ${counter} is the last that fits. The larger multiplier has plenty of room.`;
  if (excess === 0)
    return `Arrival ${counter} fits with both multipliers, so \`mine\` scores in priority ${tier}’s range.`;
  const score = tier * SMALL_MULTIPLIER + counter;
  const tied = cramped.find((job) => job.score === score && job.member !== MINE);
  if (tied) return `${small}, \`mine\` and \`${tied.member}\` tie at ${score}, so their names decide which runs first.`;
  const overtaker = findOvertaker(cramped, tier);
  if (overtaker)
    return `${small}, \`mine\` (priority ${tier}) now runs after \`${overtaker}\` (priority ${priorityOf(overtaker, tier)}). With × 2³², it stays ahead.`;
  const cause = counter === SMALL_MULTIPLIER ? `Arrival ${counter} needs a fourth digit.` : `${small},`;
  return `${cause} \`mine\` is still priority ${tier}, but now sorts as priority ${tier + excess}.`;
}

/** Counts up by `SKIP`. If that overflows for the first time, it pauses on either side of the boundary. */
function skip(context: ActionContext<PackBitsState>): Result<PackBitsState> {
  const { tier, counter } = context.state;
  const last = counter + SKIP;
  if (counter >= SMALL_MULTIPLIER) return pack(context, tier, last);
  for (const { stop, ...moment } of STOPS)
    if (stop > counter) context.moment({ ...pack(context, tier, stop), ...moment });
  const result = pack(context, tier, last);
  // The jobs change places during this moment, so that the last sentence comes after the move that it describes.
  const score = tier * SMALL_MULTIPLIER + last;
  const sentence = `With × ${SMALL_MULTIPLIER}, arrival ${last} gives \`mine\` a score of ${score}, and Redis sorts by score alone.`;
  context.moment({ state: result.state, sentence, ms: 1050 });
  return result;
}

function flip(context: ActionContext<PackBitsState>, bit: number): Result<PackBitsState> {
  context.send('ZADD', MAIL.prioritized, String(BigInt(context.state.score) ^ (1n << BigInt(bit))), MINE);
  return compare(context);
}

/** Two numbers packed in one score, and taken out again. */
export const packBits: Scenario<PackBitsState, PackBitsActions> = {
  id: 'pack-bits',
  watch: () => [MAIL.prioritized],
  start(context) {
    const { prepare } = context;
    for (const { counter, ...job } of OTHERS) {
      prepare('SET', MAIL.pc, counter - 1);
      addPrioritized(prepare, MAIL, job);
    }
    return pack(context, START.tier, START.counter);
  },
  actions: {
    skip: { params: [], run: skip },
    // Only released links use `flip` and `later`.
    flip: { params: [whole(0, COUNTER_BITS + TIER_BITS - 1)], run: flip },
    later: {
      params: [],
      run(context) {
        const { tier, counter } = context.state;
        // Skip the numbers that the other jobs already have.
        let next = counter + 1;
        while (OTHERS.some((other) => other.counter === next)) next += 1;
        return pack(context, tier, next);
      },
    },
    tier: {
      params: [whole(1, MAX_PRIORITY)],
      continuous: true,
      run: (context, tier) => pack(context, tier, context.state.counter),
    },
    counter: {
      params: [whole(1, MAX_COUNTER)],
      continuous: true,
      run: (context, counter) => pack(context, context.state.tier, counter),
    },
    fill: {
      params: [],
      run: (context) => pack(context, MAX_PRIORITY, MAX_COUNTER),
    },
  },
  goals: [
    {
      name: 'collide',
      text: 'With × 1000, use Options to tie `mine` with `bulk` at 3004.',
      isReached: ({ state: { tier, counter } }) =>
        OTHERS.some((job) => job.tier !== tier && (job.tier - tier) * SMALL_MULTIPLIER === counter - job.counter),
    },
    {
      name: 'urgent-last',
      text: 'Give `mine` priority 1 in Options, and make it last with × 1000.',
      isReached: ({ state }) => state.tier === 1 && state.cramped.at(-1)?.member === MINE,
    },
  ],
};
