import { promote } from 'bullmq/dist/esm/scripts/promote-9.js';
import { addDelayed, addPrioritized, jobKey, MAIL, scriptKeys } from '#engine/queue/index.ts';
import { Scripting } from '#engine/lua/index.ts';
import { commands as everyCommand, ErrorReply, type Reply, type Send } from '#engine/redis/index.ts';
import { whole, type ActionContext, type Frame, type Result, type Scenario } from '#engine/replay/index.ts';
import { code } from '#lib/words.ts';
import { DELAYED, RANKED, WAITING } from '../shared/scenarios/delayed-jobs.ts';
import { IN_SCRIPT } from '../shared/scenarios/locks.ts';

/** The job to promote. */
const JOB = DELAYED.find(({ id }) => id === 'alert')!;

/** The KEYS that EchoMQ 1.3.0 passes in `Scripts.promote/3`, without their prefix. The last is the job’s hash. */
const GIVEN = ['delayed', 'wait', 'pc', 'prioritized', 'paused', 'marker', 'events', 'meta', 'alert'] as const;

export type KeyName = (typeof GIVEN)[number];

export const fullName = (name: string): string => MAIL[''] + name;
export const shortName = (key: string): string => key.slice(MAIL[''].length);

/** The KEYS that `promote-9` expects. */
export const EXPECTED = scriptKeys('promote', MAIL, {}).map(shortName);

/** The positions that decide where the job ends up: the key it leaves, the first one checked and the key it joins. */
export const ROUTE = ['delayed', 'meta', 'prioritized'].map((name) => EXPECTED.indexOf(name) + 1);

export interface Outcome {
  /** Undefined while the script is running. */
  readonly reply: Reply | undefined;
  /** The key that now holds the job, if any. */
  readonly holder: string | undefined;
  /** The position in KEYS, from 1, that the script is using. */
  readonly reading: number | undefined;
  /** The position that made the script fail. */
  readonly brokeAt: number | undefined;
}

export interface KeyOrderState {
  /** The keys in the caller’s order. */
  readonly given: readonly KeyName[];
  /** Undefined before the call. */
  readonly outcome: Outcome | undefined;
}

/** Positions count from 1. The actions named after keys move one key, and are used by released links. */
export type KeyOrderActions = Readonly<Record<KeyName, readonly [place: number]>> & {
  readonly run: readonly [];
  readonly swap: readonly [from: number, to: number];
};

/** Restores the queue to its state before the call. */
function resetQueue(send: Send): void {
  send('DEL', ...GIVEN.map(fullName));
  addDelayed(send, MAIL, JOB);
  send('HSET', jobKey(MAIL, JOB.id), 'priority', JOB.priority);
  addPrioritized(send, MAIL, RANKED);
  send('LPUSH', MAIL.wait, WAITING);
  send('HSET', MAIL.meta, 'opts.maxLenEvents', 10_000);
  send('XADD', MAIL.events, '1-1', 'event', 'delayed', 'jobId', JOB.id);
}

function roleOf(given: readonly KeyName[], place: number): string {
  const [name, expected] = [given[place - 1]!, EXPECTED[place - 1]!];
  return `\`KEYS[${place}]\` is now ${code(name)}, ${name === expected ? 'as the script expects' : `but the script expects ${code(expected)}`}.`;
}

function reorder(
  { prepare, send }: ActionContext<KeyOrderState>,
  given: readonly KeyName[],
  place: number,
): Result<KeyOrderState> {
  resetQueue(prepare);
  send('ZRANGE', MAIL.delayed, 0, -1);
  return { state: { given, outcome: undefined }, sentence: roleOf(given, place) };
}

function swap(context: ActionContext<KeyOrderState>, from: number, to: number): Result<KeyOrderState> {
  const { given } = context.state;
  return reorder(context, given.with(from - 1, given[to - 1]!).with(to - 1, given[from - 1]!), to);
}

const scripting = new Scripting();

function run({ state: { given }, prepare, send, moment }: ActionContext<KeyOrderState>): Result<KeyOrderState> {
  const keys = given.map(fullName);
  resetQueue(prepare);
  const { traces } = scripting.record(() => prepare('EVAL', promote.content, keys.length, ...keys, MAIL[''], JOB.id));
  const { commands, reply } = traces[0]!;
  // Replay the commands one by one, so that they appear in the log.
  resetQueue(prepare);
  let outcome: Outcome = { reply: undefined, holder: MAIL.delayed, reading: undefined, brokeAt: undefined };
  send('ZRANGE', MAIL.delayed, 0, -1);
  moment({
    state: { given, outcome },
    sentence: 'The script knows its nine keys only by position.',
    ms: 900,
    lock: IN_SCRIPT,
  });
  for (const { words, reply: got } of commands) {
    send(...words);
    // The script finds the job's hash through ARGV, so these don't use a position.
    if (words[0] === 'HGET' || words[0] === 'HSET') continue;
    const reading = keys.indexOf(words[1]!) + 1;
    const movesJob = got === 1 && words.at(-1) === JOB.id;
    outcome = {
      reply: undefined,
      reading,
      holder: !movesJob ? outcome.holder : words[0] === 'ZREM' ? undefined : words[1],
      brokeAt: got instanceof ErrorReply ? reading : undefined,
    };
    if (!outcome.brokeAt && !ROUTE.includes(reading)) continue;
    const effect = outcome.brokeAt
      ? 'fails with `WRONGTYPE`'
      : movesJob
        ? `${words[0] === 'ZREM' ? 'removes' : 'adds'} \`alert\``
        : `sends ${code(words[0]!)}`;
    moment({
      state: { given, outcome },
      sentence: `${describeRead(given, reading)} The script ${effect}.`,
      ms: movesJob || outcome.brokeAt ? 1700 : 800,
      lock: IN_SCRIPT,
    });
  }
  outcome = { ...outcome, reply, reading: undefined };
  return { state: { given, outcome }, sentence: sentenceFor(outcome, given) };
}

function describeRead(given: readonly KeyName[], place: number): string {
  const [name, expected] = [given[place - 1]!, EXPECTED[place - 1]!];
  return `\`KEYS[${place}]\` is ${code(name)}, ${name === expected ? 'as expected' : `not ${code(expected)}`}.`;
}

function sentenceFor({ reply, holder, brokeAt }: Outcome, given: readonly KeyName[]): string {
  const where = code(shortName(holder ?? ''));
  if (brokeAt) {
    const result = holder
      ? `That leaves \`alert\` in ${where}.`
      : 'It had already removed `alert`, so the job is lost.';
    return `The script read ${code(given[brokeAt - 1]!)} as ${code(EXPECTED[brokeAt - 1]!)} and failed. ${result}`;
  }
  if (reply !== 0)
    return `The script looked for \`alert\` in ${code(given[0]!)}, found nothing and returned −3 (“not delayed”).`;
  return holder === MAIL.prioritized
    ? 'The script succeeded, and `alert` is ready in `prioritized`.'
    : `The script reported success, but put \`alert\` in ${where}, where no worker will find it.`;
}

const POSITION = whole(1, GIVEN.length);

const moving = (name: KeyName) => ({
  params: [POSITION] as const,
  continuous: true as const,
  run: (context: ActionContext<KeyOrderState>, place: number) =>
    reorder(context, context.state.given.filter((other) => other !== name).toSpliced(place - 1, 0, name), place),
});
const moves = Object.fromEntries(GIVEN.map((name) => [name, moving(name)])) as Record<
  KeyName,
  ReturnType<typeof moving>
>;

/** The jobs in a sorted set or list, in order. */
export function jobsIn({ keys }: Frame<unknown>, name: KeyName): readonly { member: string; score?: number }[] {
  const key = fullName(name);
  return [...keys.sortedSet(key), ...keys.list(key).map((member) => ({ member }))];
}

/** Runs the real `promote-9` with its keys in any order. */
export const keyOrder: Scenario<KeyOrderState, KeyOrderActions> = {
  id: 'key-order',
  // A script may call any command.
  commands: () => ({ ...everyCommand, ...scripting.commands }),
  watch: () => GIVEN.map(fullName),
  start({ prepare, send }) {
    resetQueue(prepare);
    send('ZRANGE', MAIL.delayed, 0, -1);
    return {
      state: { given: GIVEN, outcome: undefined },
      sentence: 'The script should move `alert` to `prioritized`. A key’s shape shows its Redis type.',
    };
  },
  actions: { ...moves, swap: { params: [POSITION, POSITION], run: swap }, run: { params: [], run } },
  goals: [
    {
      name: 'tier',
      text: 'Swap keys in Options to promote `alert`.',
      isReached: ({ state: { outcome } }) => outcome?.reply === 0 && outcome.holder === MAIL.prioritized,
    },
    {
      name: 'silent',
      text: 'Lose `alert` without causing an error.',
      isReached: ({ state: { outcome } }) => outcome?.reply === 0 && outcome.holder !== MAIL.prioritized,
    },
  ],
};
