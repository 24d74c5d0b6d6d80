import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { LEASE_SECONDS, METHODS, type MethodName } from './methods.ts';

export const STEPS = ['claim', 'charge', 'finish'] as const;
type Step = (typeof STEPS)[number];

/** Indexed by the number of steps that worker A completes. */
export const CRASH_POINTS = ['before the claim', 'before the charge', 'after the charge', 'after finishing'] as const;
/** The crash point that charges the customer twice. */
export const AFTER_CHARGE = CRASH_POINTS.indexOf('after the charge');

interface Settings {
  readonly method: MethodName;
  /** How many steps worker A completes. */
  readonly crash: number;
  readonly isIdempotent: boolean;
}

export interface CrashState extends Settings {
  /** `ready` is before the first run, and `later` starts when worker B arrives. */
  readonly phase: 'ready' | 'running' | 'crashed' | 'later';
  /** The steps that each worker completed. */
  readonly completed: readonly [a: readonly Step[], b: readonly Step[]];
  /** How many times the handler asked for the payment. */
  readonly requests: number;
  /** How many of those requests the payment service accepted. */
  readonly charges: number;
  /** Undefined until the run ends. */
  readonly outcome: 'done' | 'lost' | 'stuck' | undefined;
}

export type CrashActions = {
  crash: readonly [steps: number];
  next: readonly [];
  try: readonly [MethodName, steps: number];
  method: readonly [MethodName];
  idempotent: readonly ['on' | 'off'];
};

const STEP_MS = 1300;
const NOT_STARTED = { phase: 'running', completed: [[], []], requests: 0, charges: 0, outcome: undefined } as const;

function describeStep({ method, requests, charges }: CrashState, worker: string, step: Step): string {
  if (step === 'claim') return `Worker ${worker} claims \`pay\` ${METHODS[method].claimsBy}.`;
  if (step === 'finish') return `Worker ${worker} finishes the job.`;
  if (requests > charges) return `Worker ${worker} asks for the payment with the same key, so it is ignored.`;
  return charges > 1
    ? `Worker ${worker} charges the customer again.`
    : `Worker ${worker} charges the customer. Redis has only seen the claim.`;
}

function withStep(state: CrashState, worker: 0 | 1, step: Step): CrashState {
  const [a, b] = state.completed;
  const requests = state.requests + Number(step === 'charge');
  return {
    ...state,
    completed: worker === 0 ? [[...a, step], b] : [a, [...b, step]],
    requests,
    charges: state.isIdempotent ? Math.min(requests, 1) : requests,
  };
}

/** Runs worker A (0) or B (1) through `steps`, unless it finds no job to claim. */
function work(
  { send, moment }: ActionContext<CrashState>,
  from: CrashState,
  worker: 0 | 1,
  steps: readonly Step[],
): CrashState {
  const { claim, finish } = METHODS[from.method];
  let state = from;
  for (const step of steps) {
    if (step === 'claim' && !claim(send, worker * LEASE_SECONDS)) break;
    if (step === 'finish') finish?.(send);
    state = withStep(state, worker, step);
    // Worker B's last step is the final frame.
    if (worker === 0 || step !== 'finish')
      moment({
        state,
        sentence: describeStep(state, worker === 0 ? 'A' : 'B', step),
        time: worker * LEASE_SECONDS,
        ms: STEP_MS,
      });
  }
  return state;
}

function explain({ completed: [a, b], requests, charges, outcome }: CrashState): string {
  if (outcome === 'lost') return 'It had already removed the job from Redis, so the job is lost.';
  if (outcome === 'stuck') return 'The job stays in `active`, where no worker looks for it.';
  if (a.length === 0) return 'The job is still waiting, so worker B runs it.';
  if (b.length === 0) return 'The job is done, so worker B has nothing to do.';
  if (requests > charges) return 'The payment service ignores worker B’s repeated request.';
  return `Its lease expires, and worker B ${charges > 1 ? 'charges the customer again' : 'takes over the job'}.`;
}

function run(context: ActionContext<CrashState>): Result<CrashState> {
  const { send, prepare, moment } = context;
  const { method, crash } = context.state;
  const crashes = `Worker A crashes ${CRASH_POINTS[crash]}.`;
  prepare('DEL', 'jobs', 'active');
  const { add, look } = METHODS[method];
  add(send);
  let state: CrashState = { ...context.state, ...NOT_STARTED };
  const isRerun = context.state.phase !== 'ready';
  const sentence = isRerun ? 'A new run starts, with `pay` waiting in Redis.' : '`pay` is waiting in Redis.';
  moment({ state, sentence, time: 0, ms: isRerun ? STEP_MS : 700 });
  if (crash > 0) look?.(send, 0);
  state = { ...work(context, state, 0, STEPS.slice(0, crash)), phase: 'crashed' };
  moment({ state, sentence: crashes, time: 0, ms: 1800 });
  state = { ...state, phase: 'later' };
  const mayClaim = look?.(send, LEASE_SECONDS) ?? true;
  moment({
    state,
    sentence: `${LEASE_SECONDS} seconds later, worker B looks for a job.`,
    time: LEASE_SECONDS,
    skipped: `${LEASE_SECONDS} s skipped`,
    ms: 1300,
  });
  if (mayClaim) state = work(context, state, 1, STEPS);
  const isStuck = prepare('EXISTS', 'jobs', 'active') !== 0;
  const outcome = isStuck ? 'stuck' : state.requests === 0 ? 'lost' : 'done';
  state = { ...state, outcome };
  return { state, time: LEASE_SECONDS, sentence: `${crashes} ${explain(state)}` };
}

const change = (context: ActionContext<CrashState>, settings: Partial<Settings>): Result<CrashState> =>
  run({ ...context, state: { ...context.state, ...settings } });

export const METHOD = oneOf({ zrem: 'ZREM', lmove: 'LMOVE', lease: 'lease' });
const CRASH = whole(0, STEPS.length);

/** One worker crashes part of the way through a payment, and another looks for work later. */
export const crashPoint: Scenario<CrashState, CrashActions> = {
  id: 'crash-point',
  watch: () => ['jobs', 'active'],
  start({ send }) {
    METHODS.lease.add(send);
    return {
      state: { ...NOT_STARTED, phase: 'ready', method: 'lease', crash: 1, isIdempotent: false },
      sentence: '`pay` is waiting in Redis. It should charge the customer once.',
    };
  },
  actions: {
    crash: { params: [CRASH], continuous: true, run: (context, crash) => change(context, { crash }) },
    next: { params: [], run: (context) => change(context, { crash: (context.state.crash + 1) % CRASH_POINTS.length }) },
    try: { params: [METHOD, CRASH], run: (context, method, crash) => change(context, { method, crash }) },
    method: {
      params: [METHOD],
      run: (context, method) => change(context, { method }),
    },
    idempotent: {
      params: [oneOf(['on', 'off'])],
      run: (context, value) => change(context, { isIdempotent: value === 'on' }),
    },
  },
  goals: [
    {
      name: 'lost',
      text: 'Claim by `ZREM` in Options, and drag the crash before the charge.',
      isReached: ({ state }) => state.outcome === 'lost',
    },
    {
      name: 'paid-but-stuck',
      text: 'Claim by `LMOVE` in Options, and strand a job that was paid.',
      isReached: ({ state }) => state.outcome === 'stuck' && state.charges === 1,
    },
    {
      name: 'harmless-repeat',
      text: 'With a lease, turn on “Idempotency key”.',
      isReached: ({ state }) => state.requests > state.charges,
    },
  ],
};
