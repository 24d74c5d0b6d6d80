import { useEffect, useMemo, useState } from 'react';
import type { Problem } from './formula/parse.ts';
import { judgeText, type Level } from './levels/levels.ts';
import type { Outcome } from './levels/outcome.ts';

export interface Judgement {
  /** The text that `result` is about, which lags behind the field while the reader types. */
  readonly judged: string;
  readonly result: Outcome | Problem;
  /** The last result that had a picture. */
  readonly outcome: Outcome;
}

/** How long typing must pause before the formula is judged, in ms. */
export const PAUSE_MS = 220;

/** Judges a level's text, after a pause if it was typed and immediately otherwise. */
export function useJudgement(level: Level, text: string, isTyped: boolean): Judgement {
  const [judged, setJudged] = useState(text);
  if (!isTyped && judged !== text) setJudged(text);
  useEffect(() => {
    const timer = setTimeout(() => setJudged(text), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  const result = useMemo(() => judgeText(level, judged), [level, judged]);
  const [outcome, setOutcome] = useState(() =>
    'fault' in result ? result : (judgeText(level, level.starter) as Outcome),
  );
  if ('fault' in result && result !== outcome) setOutcome(result);
  return { judged, result, outcome };
}
