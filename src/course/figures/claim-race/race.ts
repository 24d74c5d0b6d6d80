import { queueCommands, type CommandTable, type Reply, type Send } from '#engine/redis/index.ts';
import type { Arg } from '#engine/replay/index.ts';

/** Workers that claim from one delayed set, one command at a time. */

/** Whether a worker checks ZREM’s reply, ignores it, or reads and removes in one script. */
export type Rule = 'obey' | 'ignore' | 'script';

export interface Worker {
  readonly turns: number;
  /** Jobs it has read but not yet tried to remove. */
  readonly toRemove: readonly string[];
  /** The jobs that it runs, in the order in which it took them. */
  readonly runs: readonly string[];
}

/** One command and its outcome. */
export interface Turn {
  /** Counted from 0. */
  readonly worker: number;
  readonly command: readonly Arg[];
  readonly reply: Reply;
  /** The jobs that the worker runs as a result. */
  readonly runs: readonly string[];
}

export interface Race {
  readonly rule: Rule;
  readonly jobs: number;
  readonly workers: readonly Worker[];
  /** What has happened so far. */
  readonly turns: readonly Turn[];
}

export const PAYMENT = 'pay';
export const KEY = 'delayed_queue';
/** Unix time in s: 2024-01-30 21:10:00 UTC. */
export const NOW = 1_706_649_000;
const LIMIT = 10;
/** The jobs, both due. */
export const JOBS = [
  { id: PAYMENT, due: NOW - 2 },
  { id: 'sms', due: NOW - 1 },
];

/** Reads and removes the due jobs atomically. */
export const SCRIPT = [
  "local due = redis.call('ZRANGEBYSCORE', KEYS[1],",
  "  '-inf', ARGV[1], 'LIMIT', 0, ARGV[2])",
  'if #due > 0 then',
  "  redis.call('ZREM', KEYS[1], unpack(due))",
  'end',
  'return due',
].join('\n');

/** `EVAL` emulates `SCRIPT` so that the page need not load Lua. real-race.test.ts compares it with Redis. */
export const raceCommands: CommandTable = {
  ...queueCommands,
  eval: {
    arity: 6,
    run({ call }, [, , key = '', now = '', limit = '']) {
      const due = call('ZRANGEBYSCORE', key, '-inf', now, 'LIMIT', '0', limit) as string[];
      if (due.length > 0) call('ZREM', key, ...due);
      return due;
    },
  },
};

function add(send: Send, jobs: readonly { readonly id: string; readonly due: number }[]): void {
  if (jobs.length > 0) send('ZADD', KEY, ...jobs.flatMap(({ id, due }) => [due, id]));
}

/** Resets the jobs and the workers. */
export function startRace(send: Send, { workers, jobs, rule }: { workers: number; jobs: number; rule: Rule }): Race {
  send('DEL', KEY);
  add(send, JOBS.slice(0, jobs));
  const worker: Worker = { turns: 0, toRemove: [], runs: [] };
  return { rule, jobs, workers: Array.from({ length: workers }, () => worker), turns: [] };
}

/** Turns per worker: one read plus one ZREM per job, or a single script. */
export function turnsEach({ rule, jobs }: Pick<Race, 'rule' | 'jobs'>): number {
  return rule === 'script' ? 1 : 1 + jobs;
}

export function hasTurn(race: Race, worker: number): boolean {
  return (race.workers[worker]?.turns ?? Infinity) < turnsEach(race);
}

/** The worker for each remaining turn, in round-robin order. */
export function remainingTurns(race: Race): number[] {
  return Array.from({ length: turnsEach(race) }, (_, round) =>
    race.workers.flatMap(({ turns }, worker) => (turns <= round ? [worker] : [])),
  ).flat();
}

export function isOver(race: Race): boolean {
  return race.turns.length === race.workers.length * turnsEach(race);
}

/** Sends a worker’s next command. It must have a turn left. */
export function takeTurn(send: Send, race: Race, index: number): Race {
  const worker = race.workers[index]!;
  const command = nextCommand(race.rule, worker);
  const reply = send(...command);
  const runs = jobsToRun(race.rule, command, reply);
  const [, ...rest] = worker.toRemove;
  const after: Worker = {
    turns: worker.turns + 1,
    toRemove: command[0] === 'ZRANGEBYSCORE' ? (reply as string[]) : rest,
    runs: [...worker.runs, ...runs],
  };
  return {
    ...race,
    workers: race.workers.with(index, after),
    turns: [...race.turns, { worker: index, command, reply, runs }],
  };
}

/** Restores the jobs that the last turn removed. */
export function undoTurn(send: Send, { turns }: Race): void {
  const { command, reply } = turns.at(-1)!;
  const [name, , job] = command;
  const removed = name === 'EVAL' ? (reply as string[]) : name === 'ZREM' && reply === 1 ? [job] : [];
  add(
    send,
    JOBS.filter(({ id }) => removed.includes(id)),
  );
}

/** A worker with nothing left to remove reads again. */
export function nextCommand(rule: Rule, { toRemove: [job] }: Worker): readonly Arg[] {
  if (rule === 'script') return ['EVAL', SCRIPT, 1, KEY, NOW, LIMIT];
  return job === undefined ? ['ZRANGEBYSCORE', KEY, '-inf', NOW, 'LIMIT', 0, LIMIT] : ['ZREM', KEY, job];
}

function jobsToRun(rule: Rule, [name, , job]: readonly Arg[], reply: Reply): readonly string[] {
  if (name === 'EVAL') return reply as string[];
  return name === 'ZREM' && (reply === 1 || rule === 'ignore') ? [String(job)] : [];
}

/** Run counts of the jobs that ran more than once. */
export function runTwice({ workers }: Race): ReadonlyMap<string, number> {
  const times = new Map<string, number>();
  for (const job of workers.flatMap(({ runs }) => runs)) times.set(job, (times.get(job) ?? 0) + 1);
  return new Map([...times].filter(([, count]) => count > 1));
}
