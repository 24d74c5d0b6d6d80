/** Runs a stream of jobs on plain numbers, with one worker that takes the lowest score every second. */
import { SECOND } from '#lib/time.ts';
import { code, quantity } from '#lib/words.ts';
import { compile, NotFiniteError, type Formula } from '../formula/formula.ts';
import type { Job } from './facts.ts';

export interface Day {
  /** In Unix ms. */
  readonly start: number;
  /** The last second in which jobs arrive. */
  readonly seconds: number;
  /** The kinds of the jobs that arrive in a second. */
  readonly arrivals: (second: number) => readonly string[];
  /** The longest wait that each kind accepts, in seconds, with the more urgent kind first. */
  readonly limits: Readonly<Record<string, number>>;
  readonly takesTurns?: boolean;
}

export interface StreamJob {
  readonly member: string;
  readonly kind: string;
  readonly arrival: number;
  /** In the order of {@link NAMES}. */
  readonly values: readonly number[];
  readonly score: number;
  /** Seconds from the start. */
  readonly addedAt: number;
  takenAt: number;
}

export interface Fault {
  readonly text: string;
  readonly second: number;
  readonly victim: StreamJob;
}

export interface Run {
  readonly day: Day;
  readonly jobs: readonly StreamJob[];
  readonly fault: Fault | undefined;
}

const NAMES = ['priority', 'now', 'arrival', 'previous', 'popped'];
const MAX_ID = 9999;

/** Returns a job with just the variables that the formula uses. */
export function toJob({ kind, values }: Pick<StreamJob, 'kind' | 'values'>, { names }: Formula): Job {
  return { name: kind, values: new Map(names.map((name) => [name, values[NAMES.indexOf(name)]!])) };
}

/**
 * Runs a day until the queue is empty. Members are chosen so that luck cannot help: in a tie, the `favoured` kind goes
 * first, and then the newer job. @throws {NotFiniteError}
 */
export function runStream(day: Day, formula: Formula, favoured: string): Run {
  const evaluate = compile(formula.term, NAMES);
  const kinds = Object.keys(day.limits);
  const jobs: StreamJob[] = [];
  const line: StreamJob[] = [];
  const previous = new Map<string, number>();
  let last: StreamJob | undefined;
  /** How many turns in a row one kind has had while the other was waiting. */
  let streak = 0;
  let late: Fault | undefined;
  let unfair: Fault | undefined;

  function add(kind: string, second: number, now: number): void {
    const arrival = jobs.length + 1;
    const values = [kinds.indexOf(kind) + 1, now, arrival, previous.get(kind) ?? 0, last?.score ?? 0];
    const score = evaluate(values);
    if (!Number.isFinite(score)) throw new NotFiniteError(score, toJob({ kind, values }, formula).values, kind);
    const member = `${kind === favoured ? 1 : 2}${MAX_ID - arrival}:${kind}`;
    const job = { member, kind, arrival, values, score, addedAt: second, takenAt: Infinity };
    const ahead = line.findLastIndex(
      (other) => other.score < score || (other.score === score && other.member < member),
    );
    line.splice(ahead + 1, 0, job);
    jobs.push(job);
    previous.set(kind, score);
  }

  for (let second = 0; second <= day.seconds || line.length > 0; second += 1) {
    const arrivals = second <= day.seconds ? day.arrivals(second) : [];
    arrivals.forEach((kind, index) => add(kind, second, day.start + second * SECOND + index));
    const [head] = line;
    if (!head) continue;
    const rival = line.find(({ kind }) => kind !== head.kind);
    streak = rival ? (head.kind === last?.kind ? streak : 0) + 1 : 0;
    late ??= findLate(line, jobs, second, day);
    unfair ??= findSkipped(line, second);
    if (day.takesTurns && rival && streak === 3)
      unfair ??= {
        text: `${code(head.kind)} gets three turns in a row while ${code(rival.kind)} waits.`,
        second,
        victim: rival,
      };
    head.takenAt = second;
    last = line.shift();
  }
  return { day, jobs, fault: late ?? unfair };
}

function findLate(
  line: readonly StreamJob[],
  jobs: readonly StreamJob[],
  second: number,
  { limits }: Day,
): Fault | undefined {
  const victim = line.find(({ kind, addedAt }) => second - addedAt > limits[kind]!);
  if (!victim) return undefined;
  const served = jobs.filter(({ takenAt }) => takenAt >= victim.addedAt && takenAt < second);
  const text = `A ${code(victim.kind)} job has waited more than ${limits[victim.kind]} s. ${explainWait(victim, served)}`;
  return { text: text.trim(), second, victim };
}

/** Says which of the jobs that were served during a wait are to blame for it. */
function explainWait(victim: StreamJob, served: readonly StreamJob[]): string {
  const newer = served.find(({ kind, arrival }) => kind === victim.kind && arrival > victim.arrival);
  if (newer)
    return newer.score === victim.score
      ? 'Newer ones with the same score went first, because ids decide a tie.'
      : 'Newer ones have lower scores.';
  const rivals = served.filter(({ kind, score }) => kind !== victim.kind && score < victim.score);
  return rivals[0]
    ? `Meanwhile, ${quantity(rivals.length, `${code(rivals[0].kind)} job`)} scored lower and went first.`
    : '';
}

function findSkipped(line: readonly StreamJob[], second: number): Fault | undefined {
  const head = line[0]!;
  const victim = line.find(({ kind, arrival }) => kind === head.kind && arrival < head.arrival);
  if (!victim) return undefined;
  const reason =
    victim.score === head.score ? 'Their scores tie, so their ids decide' : 'The newer one has a lower score';
  return { text: `A ${code(victim.kind)} job is stuck behind a newer one. ${reason}.`, second, victim };
}
