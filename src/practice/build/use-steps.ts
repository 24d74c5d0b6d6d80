import { useEffect, useState, useSyncExternalStore } from 'react';
import { isStepPassed } from '#progress/build-steps.ts';
import { getProgress, watchProgress } from '#progress/progress-store.ts';
import { STEPS } from './steps/index.ts';

/** The ending comes after the last step. */
export const ENDING = STEPS.length + 1;

export const anchorOf = (step: number): string => (step === ENDING ? 'ending' : `step-${step}`);

interface Steps {
  /** From 1 to {@link ENDING}. */
  readonly current: number;
  readonly passed: readonly number[];
  readonly select: (step: number) => void;
}

const NUMBERS = STEPS.map((_, index) => index + 1);

/** A string, because a snapshot must be comparable. */
const readPassed = (): string => NUMBERS.filter((step) => isStepPassed(getProgress(), STEPS[step - 1]!.name)).join('');

const readAddress = (): number | undefined =>
  [...NUMBERS, ENDING].find((step) => location.hash === `#${anchorOf(step)}`);

/** The open step follows the address, and defaults to the first that the reader has not passed. */
export function useSteps(): Steps {
  const passed = [...useSyncExternalStore(watchProgress, readPassed, () => '')].map(Number);
  const [current, setCurrent] = useState(1);
  useEffect(() => {
    const follow = (): void => setCurrent((step) => readAddress() ?? step);
    const open = (): void =>
      setCurrent(readAddress() ?? NUMBERS.find((step) => !readPassed().includes(String(step))) ?? STEPS.length);
    open();
    window.addEventListener('hashchange', follow);
    return () => window.removeEventListener('hashchange', follow);
  }, []);

  function select(step: number): void {
    history.replaceState(history.state, '', `#${anchorOf(step)}`);
    setCurrent(step);
  }
  return { current, passed, select };
}
