import { nameOfStep, type Demo, type StepName } from '#engine/checker/index.ts';

/** What a step's scene draws and says. */
interface Traits {
  readonly hasTwoWorkers?: boolean;
  /** Whether workers ask at the same moment, so that jobs may run in any order. */
  readonly hasRaces?: boolean;
  /** Whether the worker sleeps until `nextDue()`. */
  readonly hasSleeps?: boolean;
  /** Whether a job is done only once `finish()` has returned. */
  readonly hasLeases?: boolean;
  /** Whether the order of arrival matters more than the time. */
  readonly isAboutArrival?: boolean;
  /** The picture before the first check: how many jobs have reached a worker in it, and its caption. */
  readonly goal: { readonly taken: number; readonly text: string };
  /** The outcome of a run in which nothing went wrong. */
  readonly success: string;
}

const TRAITS: Readonly<Record<StepName, Traits>> = {
  'run-later': {
    goal: { taken: 2, text: 'Each job waits until it is due, and then `take()` gives it to the worker.' },
    success: 'Each job ran once, when it was due.',
  },
  'two-workers': {
    hasTwoWorkers: true,
    hasRaces: true,
    goal: { taken: 2, text: 'Two workers ask at the same moment, and each job goes to only one of them.' },
    success: 'Each job went to exactly one worker.',
  },
  sleep: {
    hasSleeps: true,
    goal: { taken: 2, text: 'The worker sleeps until the time that `nextDue()` gives it.' },
    success: 'The worker woke in time for each job.',
  },
  priority: {
    goal: { taken: 2, text: '`reset` overtakes `backup`. `alert` is the most urgent, but it isn’t due yet.' },
    success: 'The most urgent due job ran first, and `alert` waited until it was due.',
  },
  fifo: {
    isAboutArrival: true,
    goal: { taken: 3, text: 'The urgent job runs first, and the others keep their order of arrival.' },
    success: 'The urgent job ran first, and the others ran in order of arrival.',
  },
  crashes: {
    hasTwoWorkers: true,
    hasLeases: true,
    goal: { taken: 3, text: 'Worker A crashes with `invoice`, and worker B gets it 30 seconds later.' },
    success: 'Worker A crashed, and its job came back for worker B.',
  },
};

export const traitsOf = ({ step }: Pick<Demo, 'step'>): Traits => TRAITS[nameOfStep(step)];
