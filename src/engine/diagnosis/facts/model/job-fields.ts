import type { PastedKey } from './pasted-key.ts';

/** The options that diagnoses use. Times are in ms, and a missing option is 0. */
interface JobOptions {
  readonly delay: number;
  readonly attempts: number;
  /** When a scheduled job was due. */
  readonly prevMillis: number;
}

/** Returns the first of these fields that is a finite number other than 0. */
export function numberField(hash: PastedKey, ...names: string[]): number | undefined {
  return names.map((name) => toNumber(hash.field(name))).find(Boolean);
}

/** Returns undefined if `opts` is missing or abbreviated. */
export function parseOptions(json: string | null | undefined): JobOptions | undefined {
  const options = json?.startsWith('{') && (parseJson(json) as Record<string, unknown> | undefined);
  if (!options) return undefined;
  const { delay, attempts, prevMillis } = options;
  return { delay: toNumber(delay), attempts: toNumber(attempts), prevMillis: toNumber(prevMillis) };
}

/** Counts the errors in `stacktrace`. Returns 0 if it is missing or abbreviated. */
export function countTraces(json: string | null | undefined): number {
  const traces = parseJson(json ?? '');
  // Node prints one trace as several strings joined with `+`.
  return Array.isArray(traces) ? traces.filter((item, at) => item !== '+' && traces[at - 1] !== '+').length : 0;
}

function toNumber(value: unknown): number {
  return typeof value !== 'object' && Number.isFinite(Number(value)) ? Number(value) : 0;
}

/** Returns undefined if the text is not valid JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns the `name:jobId` of an older repeat key, which has the form `name:jobId:endDate:tz:pattern`. */
export const repeatedJob = (key: string): string | undefined => /^([^:]+:[^:]*):\d*:[^:]*:[\d*][^:]*$/.exec(key)?.[1];
