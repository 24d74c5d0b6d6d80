export const NO_TEMPORAL =
  'This browser doesn’t have `Temporal`, so the lab can’t offer it, although Node does. Use `Date`, or a browser that has it.';

/** `Temporal` with the given clock (Unix ms) and local time zone, or nothing if the browser lacks it. */
export function createTemporalGlobal(now: () => number, zone: () => string): { Temporal?: object } {
  const { Temporal: native } = globalThis as { Temporal?: typeof Temporal };
  if (!native) return {};
  const instant = (): Temporal.Instant => native.Instant.fromEpochMilliseconds(Math.floor(now()));
  const zoned = (timeZone: Temporal.TimeZoneLike = zone()): Temporal.ZonedDateTime =>
    instant().toZonedDateTimeISO(timeZone);
  const Now: Omit<typeof Temporal.Now, symbol> = {
    instant,
    timeZoneId: () => zoned().timeZoneId,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (timeZone) => zoned(timeZone).toPlainDateTime(),
    plainDateISO: (timeZone) => zoned(timeZone).toPlainDate(),
    plainTimeISO: (timeZone) => zoned(timeZone).toPlainTime(),
  };
  return { Temporal: Object.assign(Object.create(native), { Now }) };
}
