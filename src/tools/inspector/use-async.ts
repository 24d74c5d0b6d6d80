import { useEffect, useEffectEvent, useState } from 'react';

/** Runs `task` once, when the component mounts. Returns its value or error, or undefined while it is pending. */
export function useAsync<T>(task: () => Promise<T>): T | Error | undefined {
  const [outcome, setOutcome] = useState<T | Error>();
  const run = useEffectEvent(task);
  useEffect(() => void run().then(setOutcome, setOutcome), []);
  return outcome;
}
