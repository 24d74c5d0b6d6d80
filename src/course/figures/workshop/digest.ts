import { HOUR, MINUTE, WEEK } from '#lib/time.ts';
import type { Scheduler } from '#engine/queue/index.ts';

/** A Monday at 00:00 UTC, in Unix ms. */
const A_MONDAY = Date.UTC(2026, 10, 30);

interface Schedule {
  readonly label: string;
  /** The interval in ms. Cron schedules have none. */
  readonly every?: number;
  /** On Mondays at this hour, UTC. */
  readonly hour?: number;
}

export const SCHEDULES = {
  monday9: { label: 'Mondays 09:00', hour: 9 },
  monday8: { label: 'Mondays 08:00', hour: 8 },
  every60: { label: 'every 60 s', every: MINUTE },
  every90: { label: 'every 90 s', every: 1.5 * MINUTE },
} as const satisfies Readonly<Record<string, Schedule>>;

export type ScheduleName = keyof typeof SCHEDULES;

export const DIGEST = 'digest';

/** The scheduler that a server upserts when it starts at `now` (Unix ms). */
export function declared(name: ScheduleName, now: number): Scheduler {
  const { every, hour }: Schedule = SCHEDULES[name];
  const scheduler = { id: DIGEST, tier: 0 };
  return every === undefined ? { ...scheduler, slot: mondayAfter(now, hour!) } : { ...scheduler, every };
}

/** The first Monday at `hour` UTC after `now`, in Unix ms. */
export function mondayAfter(now: number, hour: number): number {
  const first = A_MONDAY + hour * HOUR;
  return first + (Math.floor((now - first) / WEEK) + 1) * WEEK;
}
