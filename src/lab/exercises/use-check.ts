import { useEffect, useRef, useState } from 'react';
import { runInSandbox } from '../sandbox/client.ts';
import { checkExercise, SEEDS, type Verdict } from './check.ts';
import type { Exercise } from './exercise.ts';

interface Snapshot {
  readonly state: 'idle' | 'running' | 'done' | 'error';
  readonly status: string;
  readonly verdict?: Verdict;
}

interface Check extends Snapshot {
  /** Must not be called while a check is running. Never rejects. */
  readonly start: (source: string) => Promise<void>;
  readonly stop: () => void;
}

const describeRun = (seed: number): string => `run ${SEEDS.indexOf(seed) + 1} of ${SEEDS.length}`;

/** Checks the reader's code in the sandbox. Unmounting stops the check. */
export function useCheck(exercise: Exercise, onSolved: () => void): Check {
  const [snapshot, setSnapshot] = useState<Snapshot>({ state: 'idle', status: '' });
  const controller = useRef<AbortController>(undefined);
  useEffect(() => () => controller.current?.abort(), []);

  async function start(source: string): Promise<void> {
    controller.current = new AbortController();
    const { signal } = controller.current;
    try {
      const verdict = await checkExercise(exercise, source, (spec) => {
        setSnapshot({ state: 'running', status: `Checking ${describeRun(spec.seed)}…` });
        return runInSandbox(spec, { signal });
      });
      const status = verdict.passed
        ? `Solved. Your fix passed all ${SEEDS.length} runs. In the last one:`
        : `Not fixed yet. In ${describeRun(verdict.spec.seed)}:`;
      setSnapshot({ state: verdict.result.errors.length > 0 ? 'error' : 'done', status, verdict });
      if (verdict.passed) onSolved();
    } catch (error) {
      setSnapshot(
        signal.aborted ? { state: 'idle', status: 'Stopped.' } : { state: 'error', status: (error as Error).message },
      );
    }
  }

  return { ...snapshot, start, stop: () => controller.current?.abort() };
}
