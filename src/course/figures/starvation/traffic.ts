import type { Send } from '#engine/redis/index.ts';

export const TIERS = ['high', 'low'] as const;
export type Tier = (typeof TIERS)[number];
export type Policy = 'strict' | 'ageing' | 'separate';

// All times are in minutes, and times of day count from midnight.
export const HOUR = 60;
export const OPENS = 9 * HOUR;
export const CLOSES = 12 * HOUR;
/** The producers start before the workers, so the figure opens with a backlog. */
export const FIRST_ARRIVAL = OPENS - 20;
export const WORKER_STARTS = [OPENS - 5, OPENS] as const;
export const JOB_MINUTES = 10;
/** What ageing adds to a job's arrival time. */
export const PENALTY: Readonly<Record<Tier, number>> = { high: 0, low: 30 };

export interface Settings {
  readonly policy: Policy;
  /** Jobs an hour. */
  readonly rates: Readonly<Record<Tier, number>>;
  readonly now: number;
}

export interface Arrival {
  readonly id: string;
  readonly tier: Tier;
  readonly addedAt: number;
}

export interface Run extends Arrival {
  readonly worker: number;
  readonly startedAt: number;
}

export interface Traffic {
  /** Oldest first. */
  readonly waiting: readonly Arrival[];
  readonly runs: readonly Run[];
}

const keyOf = (policy: Policy, tier: Tier): string => (policy === 'separate' ? `jobs:${tier}` : 'jobs');
export const keysOf = (policy: Policy): string[] => [...new Set(TIERS.map((tier) => keyOf(policy, tier)))];

function scoreOf(policy: Policy, { tier, addedAt }: Arrival): number {
  if (policy === 'strict') return TIERS.indexOf(tier) + 1;
  return policy === 'ageing' ? addedAt + PENALTY[tier] : addedAt;
}

/** The job that a worker is running at that minute, if any. */
export function runningAt(runs: readonly Run[], worker: number, minute: number): Run | undefined {
  return runs.find((run) => run.worker === worker && run.startedAt <= minute && minute < run.startedAt + JOB_MINUTES);
}

/** The same traffic at an earlier minute. */
export function trafficAt({ waiting, runs }: Traffic, minute: number): Traffic {
  return {
    waiting: [...runs.filter(({ startedAt }) => startedAt > minute), ...waiting]
      .filter(({ addedAt }) => addedAt <= minute)
      .toSorted((a, b) => a.addedAt - b.addedAt),
    runs: runs.filter(({ startedAt }) => startedAt <= minute),
  };
}

export const countLow = (jobs: readonly Arrival[]): number => jobs.filter(({ tier }) => tier === 'low').length;

/** Runs evenly spaced arrivals and two workers until `now`, on empty keys. `senderAt` supplies each minute's `Send`. */
export function runTraffic({ policy, rates, now }: Settings, senderAt: (minute: number) => Send): Traffic {
  const waiting = new Map<string, Arrival>();
  const runs: Run[] = [];
  for (let minute = FIRST_ARRIVAL; minute <= now; minute += 1) {
    const send = senderAt(minute);
    for (const tier of TIERS) {
      if (((minute - FIRST_ARRIVAL) * rates[tier]) % HOUR >= rates[tier]) continue;
      // Padded ids make tied jobs sort in arrival order, as BullMQ's counter does.
      const id = `${String(waiting.size + runs.length + 1).padStart(2, '0')}-${tier}`;
      const job = { id, tier, addedAt: minute };
      send('ZADD', keyOf(policy, tier), scoreOf(policy, job), id);
      waiting.set(id, job);
    }
    for (const [worker, start] of WORKER_STARTS.entries()) {
      if (minute < start || runningAt(runs, worker, minute)) continue;
      const key = keyOf(policy, TIERS[worker]!);
      // An idle worker sleeps instead of polling.
      if (![...waiting.values()].some(({ tier }) => keyOf(policy, tier) === key)) continue;
      const [id] = send('ZPOPMIN', key) as [string, string];
      runs.push({ ...waiting.get(id)!, worker, startedAt: minute });
      waiting.delete(id);
    }
  }
  return { waiting: [...waiting.values()], runs };
}
