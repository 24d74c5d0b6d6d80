/** A batch has no new arrivals, and its jobs run in rounds. Times are in seconds. */

/** Divides without the error that makes 0.3 / 0.1 less than 3, so that the result can be rounded down. */
export const divide = (a: number, b: number): number => Number((a / b).toPrecision(12));

/** The fewest slots with which the last job finishes by `deadline`. Returns Infinity if one job takes longer than that. */
export const fewestBatchSlots = (jobs: number, duration: number, deadline: number): number =>
  Math.ceil(jobs / Math.floor(divide(deadline, duration)));

export const timeToFinish = (jobs: number, slots: number, duration: number): number =>
  Math.ceil(jobs / slots) * duration;
