import type { LabState } from '../shared/scenarios/lab-scenario.ts';
import { TIMES, type Settings, type Wait } from './simulation.ts';

export type MonitorState = LabState<Settings, readonly Wait[]>;
export type Metric = 'count' | 'age';

/** The jobs in the wait list at a given second, oldest first. */
export function waitingAt(run: readonly Wait[], second: number): Wait[] {
  return run.filter(([, from, to]) => from <= second * 1000 && second * 1000 < (to ?? Infinity));
}

/** How long a job has waited, in whole seconds. */
export function ageAt([, from]: Wait, second: number): number {
  return Math.floor(second - from / 1000);
}

interface Alert {
  /** The metric at each second of the run. */
  readonly values: readonly number[];
  /** Whether it fired while the worker was alive. */
  readonly hasFalseAlarm: boolean;
  /** Seconds from the worker's death until it fired, or undefined if it never did. */
  readonly caughtAfter: number | undefined;
}

/** Samples a metric once a second and compares it with its threshold. */
export function evaluateAlert({ run, settings }: MonitorState, metric: Metric): Alert {
  const values = Array.from({ length: TIMES.end + 1 }, (_, second) => {
    const waiting = waitingAt(run, second);
    if (metric === 'count') return waiting.length;
    return waiting[0] ? ageAt(waiting[0], second) : 0;
  });
  const firing = values.map((value) => value > settings[metric]);
  const death = settings.isKilled ? TIMES.kill : Infinity;
  const delay = firing.slice(death).indexOf(true);
  return { values, hasFalseAlarm: firing.slice(0, death).includes(true), caughtAfter: delay < 0 ? undefined : delay };
}
