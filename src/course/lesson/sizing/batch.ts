/** A batch has no new arrivals, and its jobs run in rounds. Times are in seconds. */

/** Divides without the error that makes 0.3 / 0.1 less than 3, so that the result can be rounded down. */
export const divide = (a: number, b: number): number => Number((a / b).toPrecision(12));

/** The fewest slots with which the last job starts within `target`. */
export const fewestBatchSlots = (jobs: number, duration: number, target: number): number =>
  Math.ceil(jobs / (Math.floor(divide(target, duration)) + 1));

export const timeToFinish = (jobs: number, slots: number, duration: number): number =>
  Math.ceil(jobs / slots) * duration;
