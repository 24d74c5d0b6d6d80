import { LIMITS } from './limits.ts';
import { DEFAULT_SETTINGS, type Fault, type ProgramFile, type RunSpec } from './run-spec.ts';

const LATEST_START = Date.UTC(2200, 0);

/**
 * Returns a copy of an untrusted spec without unknown fields. Missing settings get their defaults.
 * @throws {Error} with a message for the reader if anything is invalid or over a limit
 */
export function validateSpec(value: unknown): RunSpec {
  const spec: Record<string, unknown> = { ...DEFAULT_SETTINGS, ...readObject(value, 'A run') };
  const files = readList(spec.files, 'files', LIMITS.files).map(readFile);
  const names = files.map(({ name }) => name);
  if (files.length === 0) throw new Error('A run needs at least one file.');
  if (new Set(names).size < names.length) throw new Error('Each file needs a different name.');
  return {
    files,
    faults: readList(spec.faults, 'faults', LIMITS.faults).map((fault) => readFault(fault, names)),
    duration: readInteger(spec.duration, 'The duration in ms', 1),
    startTime: readInteger(spec.startTime, 'The start time in Unix ms', 0, LATEST_START),
    timeZone: readTimeZone(spec.timeZone),
    seed: readInteger(spec.seed, 'The seed', 0, 2 ** 32 - 1),
  };
}

function readFile(value: unknown): ProgramFile {
  const { name, source, startAt } = readObject(value, 'A file');
  if (typeof name !== 'string' || !name.trim() || name.length > LIMITS.nameLength || /[\p{Cc}\p{Cs}]/u.test(name)) {
    throw new Error(`A file needs a name of 1 to ${LIMITS.nameLength} printable characters.`);
  }
  if (typeof source !== 'string') throw new Error(`${name} must contain text.`);
  if (source.length > LIMITS.sourceLength) {
    throw new Error(`${name} is over the limit of ${LIMITS.sourceLength.toLocaleString('en')} characters.`);
  }
  return {
    name,
    source,
    ...(startAt !== undefined && { startAt: readInteger(startAt, `The start of ${name} in ms`, 0) }),
  };
}

function readFault(value: unknown, names: readonly string[]): Fault {
  const { kind, process, ms, at: time } = readObject(value, 'A fault');
  if (typeof process !== 'string' || !names.includes(process)) throw new Error('A fault must name one of the files.');
  const at = readInteger(time, 'The time of a fault in ms', 0);
  if (kind === 'start' || kind === 'kill' || kind === 'sigterm') return { at, process, kind };
  if (kind === 'freeze' || kind === 'disconnect')
    return { at, process, kind, ms: readInteger(ms, 'The length of a fault in ms', 0) };
  if (kind === 'skew') return { at, process, kind, ms: readInteger(ms, 'Clock skew in ms', -LIMITS.skew, LIMITS.skew) };
  throw new Error('A fault must be start, kill, sigterm, freeze, disconnect or skew.');
}

function readTimeZone(timeZone: unknown): string {
  try {
    if (typeof timeZone === 'string' && new Intl.DateTimeFormat('en', { timeZone }).format(0)) return timeZone;
  } catch {
    // Reported below.
  }
  throw new Error('The time zone must be an IANA name, such as Europe/Berlin.');
}

function readObject(value: unknown, label: string): Record<string, unknown> {
  if (typeof value !== 'object' || value === null) throw new Error(`${label} must be an object.`);
  return value as Record<string, unknown>;
}

function readList(value: unknown, label: string, max: number): unknown[] {
  if (!Array.isArray(value)) throw new Error(`A run needs a list of ${label}.`);
  if (value.length > max) throw new Error(`The run is over the limit of ${max} ${label}.`);
  return value;
}

function readInteger(value: unknown, label: string, min: number, max: number = LIMITS.duration): number {
  if (typeof value === 'number' && Number.isInteger(value) && min <= value && value <= max) return value;
  throw new Error(`${label} must be a whole number from ${min.toLocaleString('en')} to ${max.toLocaleString('en')}.`);
}
