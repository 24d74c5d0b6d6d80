import { HOUR } from '#lib/time.ts';
import { nextSlot } from '#engine/queue/index.ts';
import { CHANGES } from './berlin.ts';
import { PATTERNS, ZONES, type CronSlots } from './schedulers.ts';

/** Computes the figure's cron slots at build time, which keeps cron-parser out of the page. */
export function cronSlots(): CronSlots {
  return mapValues(CHANGES, (change) =>
    mapValues(ZONES, (tz) => mapValues(PATTERNS, (pattern) => slotsAround(change, pattern, tz))),
  );
}

function slotsAround(change: number, pattern: string, tz: string): number[] {
  const slots: number[] = [];
  let slot = nextSlot(pattern, change - 72 * HOUR, tz);
  while (slot < change + 72 * HOUR) {
    slots.push(slot);
    slot = nextSlot(pattern, slot, tz);
  }
  return slots;
}

function mapValues<Name extends string, From, To>(
  values: Readonly<Record<Name, From>>,
  toValue: (value: From) => To,
): Record<Name, To> {
  const entries = Object.entries<From>(values).map(([name, value]) => [name, toValue(value)]);
  return Object.fromEntries(entries) as Record<Name, To>;
}
