import { describeZone, fromWallTime, offsetAt } from './time-zone.ts';

const FIELDS = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'] as const;
const ISO_DATE = /^\d{4}(?:-\d\d){0,2}$/;
const EXPLICIT_ZONE = /\dZ|\b(?:Z|UTC?|GMT|[ECMP][SD]T)\b|:\d\d(?:\.\d+)?\s*[+-]\d/i;
/** Fixed, so that output does not depend on the browser's language. */
const LOCALE = 'en-US';

/** `Date` and `Intl` with the given clock (Unix ms) and local time zone. */
export function createDateGlobals(now: () => number, zone: () => string): { Date: object; Intl: object } {
  /** A date whose UTC fields are the local fields of `date`. */
  const toWall = (date: Date): Date => new Date(date.getTime() + offsetAt(date.getTime(), zone()));
  const withZone = (options?: Intl.DateTimeFormatOptions): Intl.DateTimeFormatOptions => ({
    ...options,
    timeZone: options?.timeZone ?? zone(),
  });

  function parse(value: unknown): number {
    const text = String(value);
    const parsed = Date.parse(text);
    if (Number.isNaN(parsed) || ISO_DATE.test(text) || EXPLICIT_ZONE.test(text)) return parsed;
    return fromWallTime(Date.parse(text + (/\d-\d\d[T ]\d\d:[\d:.]+$/.test(text) ? 'Z' : ' UTC')), zone());
  }

  function toTime(args: unknown[]): unknown {
    if (args.length === 0) return now();
    if (args.length > 1) return fromWallTime(Reflect.apply(Date.UTC, Date, args), zone());
    return typeof args[0] === 'string' ? parse(args[0]) : args[0];
  }

  class LocalDate extends Date {
    static override now = now;
    static override parse = parse;

    /** Built-ins such as structuredClone return native dates. */
    static override [Symbol.hasInstance](value: unknown): boolean {
      return value instanceof Date;
    }

    constructor(...args: unknown[]) {
      super(toTime(args) as number);
    }

    override getTimezoneOffset(): number {
      return (this.getTime() - toWall(this).getTime()) / 60_000;
    }

    override toDateString(): string {
      return toWall(this)
        .toUTCString()
        .replace(/^(\w+), (\d+) (\w+) (\S+).*/, '$1 $3 $2 $4');
    }

    override toTimeString(): string {
      if (Number.isNaN(this.getTime())) return super.toString();
      return `${toWall(this).toUTCString().slice(-12, -4)} ${describeZone(this.getTime(), zone())}`;
    }

    override toString(): string {
      return Number.isNaN(this.getTime()) ? super.toString() : `${this.toDateString()} ${this.toTimeString()}`;
    }
  }

  const define = (name: string, value: (this: Date, ...args: never[]) => unknown): void => {
    Object.defineProperty(LocalDate.prototype, name, { value, writable: true, configurable: true });
  };
  for (const field of [...FIELDS, 'Day'] as const) {
    define(`get${field}`, function () {
      return toWall(this)[`getUTC${field}`]();
    });
  }
  for (const field of FIELDS) {
    define(`set${field}`, function (...args: [number]) {
      return this.setTime(fromWallTime(toWall(this)[`setUTC${field}`](...args), zone()));
    });
  }
  for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'] as const) {
    define(name, function (locale: string = LOCALE, options?: Intl.DateTimeFormatOptions) {
      return Date.prototype[name].call(this, locale, withZone(options));
    });
  }
  Object.defineProperty(LocalDate, 'name', { value: 'Date' });

  function createFormat([locale = LOCALE, options]: Parameters<typeof Intl.DateTimeFormat>): Intl.DateTimeFormat {
    const format = new Intl.DateTimeFormat(locale, withZone(options));
    for (const name of ['format', 'formatToParts'] as const) {
      const original = format[name].bind(format);
      Object.defineProperty(format, name, { value: (date = now()) => original(date) });
    }
    return format;
  }

  // Both constructors can also be called without `new`.
  const DateTimeFormat = new Proxy(Intl.DateTimeFormat, {
    construct: (_, args) => createFormat(args as []),
    apply: (_, _this, args) => createFormat(args as []),
  });
  return {
    Date: new Proxy(LocalDate, { apply: () => new LocalDate().toString() }),
    Intl: Object.assign(Object.create(Intl), { DateTimeFormat }),
  };
}
