import { Simulator, type Send } from '#engine/redis/index.ts';
import { raceCommands, runTwice, startRace, takeTurn, turnsEach, undoTurn, type Race, type Rule } from './race.ts';

/** The worker’s index for each turn. */
export type Order = readonly number[];

/** Yields all (workers × turns)! / (turns!)^workers interleavings. */
export function* interleavings(workers: number, turns: number): Generator<Order> {
  const left = Array.from({ length: workers }, () => turns);
  const order: number[] = [];
  function* extend(): Generator<Order> {
    if (order.length === workers * turns) yield [...order];
    for (let worker = 0; worker < workers; worker += 1) {
      if (left[worker] === 0) continue;
      left[worker]! -= 1;
      order.push(worker);
      yield* extend();
      order.pop();
      left[worker]! += 1;
    }
  }
  yield* extend();
}

export interface Tried {
  /** Every interleaving. */
  readonly orders: readonly Order[];
  /** Those in which a job runs more than once. */
  readonly bad: readonly Order[];
}

/** The outcome of every interleaving under each rule. */
export type Survey = Readonly<Record<Rule, Tried>>;

const surveys = new Map<string, Survey>();

/** Runs every interleaving under each rule on the simulator. Results are cached. */
export function survey(workers: number, jobs: number): Survey {
  const name = `${workers} × ${jobs}`;
  const known = surveys.get(name);
  if (known) return known;
  const made: Survey = {
    ignore: tryAll(workers, jobs, 'ignore'),
    obey: tryAll(workers, jobs, 'obey'),
    script: tryAll(workers, jobs, 'script'),
  };
  surveys.set(name, made);
  return made;
}

/** Reruns a race in another order, on a simulator of its own. */
export function raceInOrder({ workers, jobs, rule }: Race, order: Order): Race {
  const send = connect();
  const start = startRace(send, { workers: workers.length, jobs, rule });
  return order.reduce((race, worker) => takeTurn(send, race, worker), start);
}

function connect(): Send {
  const redis = new Simulator({ commands: raceCommands });
  return (...words) => redis.call(...words.map(String));
}

function tryAll(workers: number, jobs: number, rule: Rule): Tried {
  const send = connect();
  const orders = [...interleavings(workers, turnsEach({ rule, jobs }))];
  /** The state after each turn, so that consecutive orders can share their common prefix. */
  const races = [startRace(send, { workers, jobs, rule })];
  const bad = orders.filter((order, index) => {
    const other = orders[index - 1]?.findIndex((worker, turn) => worker !== order[turn]) ?? 0;
    for (const raced of races.splice(other + 1).toReversed()) undoTurn(send, raced);
    for (const worker of order.slice(races.length - 1)) races.push(takeTurn(send, races.at(-1)!, worker));
    return runTwice(races.at(-1)!).size > 0;
  });
  return { orders, bad };
}
