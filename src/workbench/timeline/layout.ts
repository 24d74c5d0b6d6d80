import { bisectRight, range, tickStep } from 'd3-array';
import { DAY } from '#lib/time.ts';
import {
  decodeWrite,
  type Fault,
  type JobRecord,
  type Run,
  type RunResult,
  type Span,
  type Write,
} from '#engine/runtime/index.ts';
import { visibleHolds } from './holds.ts';

/** In ms since the start of the run. */
export type Period = readonly [from: number, to: number];

/** Heights in px. */
export const ROW = { job: 30, counts: 52, slot: 24, faults: 20, gap: 6 } as const;

/** The closest zoom, in ms. */
export const MIN_PERIOD = 5;

/** About how many positions the playhead has across the view. */
export const PLAYHEAD_STEPS = 200;

export function isFinished({ state }: Span): boolean {
  return state === 'completed' || state === 'failed';
}

export function faultEnd(fault: Fault): number {
  return fault.kind === 'freeze' || fault.kind === 'disconnect' ? fault.at + fault.ms : fault.at;
}

export function wholeRun({ endedAt }: RunResult): Period {
  return [0, Math.max(Math.ceil(endedAt), MIN_PERIOD)];
}

/** The last moment at which the states of jobs are known. */
export function recordEnd({ record, endedAt }: RunResult): number {
  return record.jobsEndAt ?? endedAt;
}

/** The part of a run in which something happened, without the idle time around it. */
export function activePeriod({ spec, result }: Run): Period {
  const { jobs, writes } = result.record;
  const [, end] = wholeRun(result);
  let [first, last] = [Infinity, -Infinity];
  function include(at: number): void {
    first = Math.min(first, at);
    last = Math.max(last, Math.min(at, end));
  }
  for (const span of jobs.flatMap((job) => job.spans)) {
    include(span.from);
    if (!isFinished(span)) include(span.to ?? (span.state === 'active' ? end : span.from));
    // Leave room after the due time of a job that nothing promoted, to show that it is overdue.
    if (span.to === undefined && span.dueAt !== undefined && span.dueAt > span.from && span.dueAt <= end) {
      include(span.dueAt + (span.dueAt - span.from) / 2);
    }
  }
  for (const hold of visibleHolds(result.record)) include(hold.from);
  if (jobs.length === 0) for (const write of [writes[0], writes.at(-1)]) if (write) include(decodeWrite(write).at);
  for (const fault of spec.faults) if (fault.at <= end) [fault.at, faultEnd(fault)].forEach(include);
  if (first >= last) return [0, end];
  const length = Math.max(last - first, MIN_PERIOD);
  const from = first < length ? 0 : Math.floor(first - length * 0.03);
  return [from, Math.min(Math.ceil(first + length * 1.03), end)];
}

/** A moment at which the keys are worth seeing: midway through the first stretch with the most unfinished jobs. */
export function busiestMoment({ record }: RunResult, [from, to]: Period): number {
  const times = multiplesIn([from, to], timeStep([from, to], PLAYHEAD_STEPS));
  if (record.jobs.length === 0) {
    // Programs often clean up after themselves, so look before that.
    const write = record.writes.findLast((encoded) => !/DEL|UNLINK|FLUSH|REM|POP/.test(decodeWrite(encoded).words[0]!));
    return write ? Math.ceil(decodeWrite(write).at) : to;
  }
  const counts = times.map(counter(record.jobs.flatMap((job) => job.spans.filter((span) => !isFinished(span)))));
  const most = Math.max(...counts);
  const start = counts.indexOf(most);
  const end = [...counts, -1].findIndex((count, i) => i > start && count < most);
  return times[Math.floor((start + end - 1) / 2)]!;
}

/** The most spans that overlap between each of the ascending `times` and the next, so that no short burst is missed. */
export function peaksFrom(spans: readonly Pick<Span, 'from' | 'to'>[], times: readonly number[]): number[] {
  const countAt = counter(spans);
  const peaks = times.map(countAt);
  for (const { from } of spans) {
    const i = bisectRight(times, from) - 1;
    if (i >= 0 && i < times.length - 1) peaks[i] = Math.max(peaks[i]!, countAt(from));
  }
  return peaks;
}

/** Returns a function that counts the spans covering a moment. */
function counter(spans: readonly Pick<Span, 'from' | 'to'>[]): (at: number) => number {
  const starts = Float64Array.from(spans, ({ from }) => from).toSorted();
  const ends = Float64Array.from(spans, ({ to }) => to ?? Infinity).toSorted();
  return (at) => bisectRight(starts, at) - bisectRight(ends, at);
}

const CLOCK_STEPS = [15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200].map((s) => s * 1000);

/** A round interval, in ms, that divides a period into at most about `count` parts. */
export function timeStep([from, to]: Period, count: number): number {
  const least = (to - from) / count;
  if (least <= 10_000) return Math.max(1, tickStep(0, least * 1.3, 1));
  return CLOCK_STEPS.find((step) => step >= least) ?? Math.ceil(least / DAY) * DAY;
}

export function multiplesIn([from, to]: Period, step: number): number[] {
  return range(Math.ceil(from / step), Math.floor(to / step) + 1).map((i) => i * step);
}

export interface Attempt {
  readonly job: JobRecord;
  readonly span: Span;
  readonly from: number;
  /** When the attempt or its process ended, whichever came first. */
  readonly to: number;
  readonly slot: number;
}

export interface ProcessRow {
  readonly name: string;
  readonly attempts: readonly Attempt[];
  /** The most jobs that it held at once, up to `MAX_SLOTS + 1`. */
  readonly slots: number;
  /** Only in a run without jobs, where there is nothing else to draw. */
  readonly writes: readonly Write[];
}

/** A process that holds more jobs than this at once is drawn as a count. */
export const MAX_SLOTS = 5;

export function processRows({ spec, result }: Run): ProcessRow[] {
  const active = result.record.jobs
    .flatMap((job) => job.spans.filter(({ state }) => state === 'active').map((span) => ({ job, span })))
    .toSorted((a, b) => a.span.order - b.span.order);
  const writes = result.record.jobs.length === 0 ? result.record.writes.map(decodeWrite) : [];
  return spec.files.map(({ name }) => {
    const busyUntil: number[] = [];
    const attempts = active
      .filter(({ span }) => span.process === name)
      .map(({ job, span }) => {
        const life = result.processes.findLast((process) => process.name === name && process.startedAt <= span.from);
        const to = Math.max(span.from, Math.min(span.to ?? Infinity, life?.endedAt ?? result.endedAt));
        const free = busyUntil.findIndex((until) => until <= span.from);
        const slot = free === -1 ? Math.min(busyUntil.length, MAX_SLOTS) : free;
        busyUntil[slot] = to;
        return { job, span, from: span.from, to, slot };
      });
    return { name, attempts, slots: busyUntil.length, writes: writes.filter(({ process }) => process === name) };
  });
}
