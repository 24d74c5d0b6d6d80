import { useEffect, useState } from 'react';
import type { Formula } from '../formula/formula.ts';
import type { Problem } from '../formula/parse.ts';
import type { Ordering } from '../search/ordering.ts';
import { check, type Answer } from './check.ts';

export interface Checked {
  readonly formula: Formula | Problem;
  readonly ordering: Ordering;
  readonly answer: Answer;
}

/** How long typing must pause before a check starts, and how long it runs before yielding to the browser. */
const PAUSE_MS = 220;
const SLICE_MS = 12;

/** Checks a formula in time slices. Returns the last finished check, which may be about earlier arguments. */
export function useAnswer(formula: Formula | Problem, ordering: Ordering): Checked | undefined {
  const [checked, setChecked] = useState<Checked>();
  useEffect(() => {
    const steps = check(formula, ordering);
    let timer = setTimeout(work, PAUSE_MS);
    function work(): void {
      const deadline = performance.now() + SLICE_MS;
      let step = steps.next();
      while (!step.done && performance.now() < deadline) step = steps.next();
      if (step.done) setChecked({ formula, ordering, answer: step.value });
      else timer = setTimeout(work);
    }
    return () => clearTimeout(timer);
  }, [formula, ordering]);
  return checked;
}
