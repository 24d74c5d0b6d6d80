/** A job's outline and faces as SVG path data, with the origin between its feet. */

/** A job's size at a scale of 1, in px. */
export const JOB_SIZE = { width: 52, height: 50 } as const;

/**
 * `ready` is due, next or running. `kept` has been passed over, `late` is late or failed, and `starved` is very late.
 * `absent` is the outline of a job that was or will be there.
 */
export type JobState = 'waiting' | 'ready' | 'kept' | 'late' | 'starved' | 'finished' | 'lost' | 'absent';

export const BODY = 'M-15-49h30a10 10 0 0 1 10 10v24a10 10 0 0 1-10 10h-30a10 10 0 0 1-10-10v-24a10 10 0 0 1 10-10z';
export const FLAP = 'M-21-45L0-35L21-45';
export const LEGS = 'M-9-5v4h-4M9-5v4h-4';

const EYES = 'M-12-23a3 3 0 1 0 6 0a3 3 0 1 0-6 0M4-23a3 3 0 1 0 6 0a3 3 0 1 0-6 0';
const GRIN = 'M-7-17h12a6 6 0 0 1-12 0';

/** Each face has lines and filled shapes. */
export const FACES: Readonly<Record<JobState, readonly [lines: string, shapes: string]>> = {
  waiting: ['M-5-15q4 3 8 0', EYES],
  ready: ['', EYES + GRIN],
  kept: ['M-5-14h8', EYES],
  late: ['M-14-28l7-3M12-28l-7-3M-6-12q5-5 10 0', EYES],
  starved: ['M-14-31l8 4M12-31l-8 4', `${EYES}M-5-16h8a3 3 0 0 1 0 6h-8a3 3 0 0 1 0-6`],
  finished: ['M-14-22q4.5-6 9 0M3-22q4.5-6 9 0', GRIN],
  lost: ['M-13-27l8 8m0-8l-8 8M3-27l8 8m0-8l-8 8M-5-12h8', ''],
  absent: ['', ''],
};
