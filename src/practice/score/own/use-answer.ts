import { useEffect, useState } from 'react';
import type { Formula } from '../formula/formula.ts';
import type { Problem } from '../formula/parse.ts';
import type { Ordering } from '../search/ordering.ts';
import { PAUSE_MS } from '../use-judgement.ts';
import { check, type Answer } from './check.ts';

export interface Checked {
  readonly formula: Formula | Problem;
  readonly ordering: Ordering;
  readonly answer: Answer;
}

/** How long a check runs before yielding to the browser, in ms. */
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
