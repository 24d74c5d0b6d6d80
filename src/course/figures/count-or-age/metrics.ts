import type { LabState } from '../shared/scenarios/lab-scenario.ts';
import { TIMES, type Settings, type Wait } from './simulation.ts';

export type MonitorState = LabState<Settings, readonly Wait[]>;
export const METRICS = ['count', 'age'] as const;
export type Metric = (typeof METRICS)[number];

/** The jobs in the wait list at a given second, oldest first. */
export function waitingAt(run: readonly Wait[], second: number): Wait[] {
  return run.filter(([, from, to]) => from <= second * 1000 && second * 1000 < (to ?? Infinity));
}

/** How long a job has waited, in whole seconds. */
export function ageAt([, from]: Wait, second: number): number {
  return Math.floor(second - from / 1000);
}

/** A metric at each second of the whole run. */
export function sample(run: readonly Wait[], metric: Metric): number[] {
  return Array.from({ length: TIMES.end + 1 }, (_, second) => {
    const waiting = waitingAt(run, second);
    if (metric === 'count') return waiting.length;
    return waiting[0] ? ageAt(waiting[0], second) : 0;
  });
}

interface Alert {
  /** The second at which it first fired while the worker was alive, or undefined if it has not. */
  readonly falseAlarmAt: number | undefined;
  /** Seconds from the worker's death until it fired, or undefined if it has not. */
  readonly caughtAfter: number | undefined;
}

/** Compares a metric with its threshold once a second, as far as the playhead. */
export function evaluateAlert({ run, settings }: MonitorState, metric: Metric): Alert {
  const values = sample(run, metric).slice(0, settings.now + 1);
  const firstFiring = (period: readonly number[]): number | undefined => {
    const index = period.findIndex((value) => value > settings[metric]);
    return index < 0 ? undefined : index;
  };
  const death = settings.isKilled ? TIMES.kill : Infinity;
  return { falseAlarmAt: firstFiring(values.slice(0, death)), caughtAfter: firstFiring(values.slice(death)) };
}
