/** How a server declares the hourly `digest` schedule when it boots. */
import { MAIL, upsertScheduler } from '#engine/queue/index.ts';
import type { Send } from '#engine/redis/index.ts';
import type { ActionContext } from '#engine/replay/index.ts';
import { HOUR, MINUTE } from '#lib/time.ts';
import { FIRST, nextAtMinute } from '../data/hours.ts';
import { hiding } from './hiding.ts';

/** When the first server boots, in Unix ms. */
export const FIRST_BOOT = FIRST - 15 * MINUTE;

/** The schedules the app can declare: an interval in ms, or the minute of an hourly cron pattern. */
export const CODES = {
  hour: { every: HOUR },
  longer: { every: 1.5 * HOUR },
  full: { minute: 0 },
  past: { minute: 30 },
} as const satisfies Record<string, { readonly every: number } | { readonly minute: number }>;
export type CodeName = keyof typeof CODES;

/** The creation of one job, by a server's upsert or by the worker. Times are in Unix ms. */
export interface Creation {
  readonly time: number;
  /** The server's number, from 1. Undefined for the worker. */
  readonly server?: number | undefined;
  /** The slot of the job it created. */
  readonly slot: number;
  /** The slot of the job it deleted, if any. */
  readonly replaced?: number | undefined;
}

/** Whether a boot replaced a due job with a future one. */
export function hasLostRun({ time, slot, replaced }: Creation): boolean {
  return replaced !== undefined && replaced <= time && slot > time;
}

/** Hides bookkeeping commands from the log. */
export function shown(context: ActionContext<unknown>): Send {
  return hiding(context, 'HGET', 'HSET', 'HMGET', 'EXISTS', 'HEXISTS', 'ZREVRANGEBYSCORE', 'ZPOPMIN', 'DEL');
}

/** Upserts the `digest` schedule. @param now in Unix ms */
export function declare(send: Send, name: CodeName, now: number): ReturnType<typeof upsertScheduler> {
  const code = CODES[name];
  const timing = 'every' in code ? code : { slot: nextAtMinute(code.minute, now) };
  return upsertScheduler(send, MAIL, { id: 'digest', tier: 0, ...timing }, now);
}
