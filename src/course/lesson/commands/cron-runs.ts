import { nextSlot } from '#engine/queue/index.ts';

export interface CronRequest {
  readonly pattern: string;
  /** Whose clock the pattern goes by, such as `Europe/Berlin`. */
  readonly tz: string;
}

/** How many runs are listed. */
const RUNS = 4;

/**
 * The next runs of a pattern as cron-parser gives them, one a line, by the clock of its time zone and in UTC.
 * @param after in Unix ms
 * @returns a sentence in their place for what is no pattern, or no time zone
 */
export function cronRuns({ pattern, tz }: CronRequest, after: number): string {
  try {
    const hasSeconds = pattern.trim().split(/\s+/).length > 5;
    const [there, utc] = [tz, 'UTC'].map((zone) => clockOf(zone, hasSeconds));
    const lines: string[] = [];
    for (let slot = after; lines.length < RUNS;) {
      slot = nextSlot(pattern, slot, tz);
      lines.push(`${there!(slot)}   ${utc!(slot).slice(hasSeconds ? -8 : -5)} UTC`);
    }
    return lines.join('\n');
  } catch (error) {
    return `Invalid schedule: ${(error as Error).message}.`;
  }
}

/** Writes moments by the clock of a time zone: `Sun 2026-03-29 03:30`, with seconds where a pattern names them. */
function clockOf(timeZone: string, hasSeconds: boolean): (ms: number) => string {
  // Sweden writes dates as ISO 8601 has them.
  const date = new Intl.DateTimeFormat('sv-SE', {
    timeZone,
    dateStyle: 'short',
    timeStyle: hasSeconds ? 'medium' : 'short',
  });
  const day = new Intl.DateTimeFormat('en-GB', { timeZone, weekday: 'short' });
  return (ms) => `${day.format(ms)} ${date.format(ms)}`;
}
