import { useCallback, useEffect, useRef, useState } from 'react';
import type { ConsoleLine, RunError, RunResult } from '../runtime/run-result.ts';
import type { RunSpec } from '../runtime/run-spec.ts';
import { runInSandbox } from '../sandbox/client.ts';

interface Snapshot {
  /** A stopped run is `idle` again, with its spec and its output so far. */
  readonly state: 'idle' | 'running' | 'done' | 'error';
  readonly spec: RunSpec | undefined;
  readonly lines: readonly ConsoleLine[];
  readonly errors: readonly RunError[];
  /** Undefined unless the runtime itself ended the run. */
  readonly result: RunResult | undefined;
}

export interface Run extends Snapshot {
  /** Replaces any run in progress. */
  readonly start: (spec: RunSpec) => void;
  readonly stop: () => void;
}

const IDLE: Snapshot = { state: 'idle', spec: undefined, lines: [], errors: [], result: undefined };
/** New lines are rendered in batches, so that a noisy program cannot delay a press on Stop. */
const RENDER_INTERVAL_MS = 200;

/** Runs programs in the sandbox, one at a time. Unmounting stops the run. */
export function useRun(): Run {
  const [snapshot, setSnapshot] = useState(IDLE);
  const latest = useRef<AbortController>(undefined);

  const stop = useCallback((): void => latest.current?.abort(), []);
  useEffect(() => stop, [stop]);

  const start = useCallback((spec: RunSpec): void => {
    latest.current?.abort();
    const controller = new AbortController();
    latest.current = controller;
    void followRun(spec, controller.signal, (next) => {
      if (latest.current === controller) setSnapshot({ ...IDLE, spec, ...next });
    });
  }, []);

  return { ...snapshot, start, stop };
}

async function followRun(spec: RunSpec, signal: AbortSignal, show: (next: Partial<Snapshot>) => void): Promise<void> {
  const lines: ConsoleLine[] = [];
  let at = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const showLines = (): void => {
    timer = undefined;
    show({ state: 'running', lines: [...lines] });
  };
  showLines();
  try {
    const result = await runInSandbox(spec, {
      signal,
      onProgress: (time) => (at = time),
      onLine: (line) => {
        at = line.at;
        lines.push(line);
        timer ??= setTimeout(showLines, RENDER_INTERVAL_MS);
      },
    });
    show({ state: result.errors.length > 0 ? 'error' : 'done', lines: result.lines, errors: result.errors, result });
  } catch (error) {
    if (signal.aborted) show({ lines });
    else show({ state: 'error', lines, errors: [{ at, message: (error as Error).message }] });
  } finally {
    clearTimeout(timer);
  }
}
