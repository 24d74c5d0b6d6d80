/** The steps of "Build a queue", in order. The names identify them in saved progress, so they must not change. */
export const STEP_NAMES = ['run-later', 'two-workers', 'sleep', 'priority', 'fifo', 'crashes'] as const;

export type StepName = (typeof STEP_NAMES)[number];

export const STEP_COUNT: number = STEP_NAMES.length;

/** Returns the name of a step. Steps are numbered from 1. */
export const nameOfStep = (step: number): StepName => STEP_NAMES[step - 1]!;
