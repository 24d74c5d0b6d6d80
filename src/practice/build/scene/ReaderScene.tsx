import type { Demo, DemoRequest } from '#engine/checker/index.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { askSandbox } from '#workbench/sandbox/client.ts';
import { useRun, type Task } from '#workbench/sandbox/use-run.ts';
import { useEffect, useRef, useState, type ReactNode } from 'react';

const RECORD: Task<DemoRequest, Demo> = { run: (request, options) => askSandbox('demo', request, options) };

/** Runs a queue that has just been checked through a step's workload or the case that it failed, and plays the run. */
export function ReaderScene({ file, step, replay }: DemoRequest): ReactNode {
  const { start, result, errors } = useRun(RECORD);
  const [code, setCode] = useState<typeof import('./Scene.tsx')>();
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => void start({ file, step, replay }), [start, file, step, replay]);
  useEffect(() => void fetchCode(element.current, () => import('./Scene.tsx'), setCode), []);
  return (
    <div ref={element}>
      {code && result ? (
        <code.Scene demo={result} title="Your queue at work" />
      ) : (
        !replay && <p className="scene-placeholder">{errors[0]?.message ?? 'Running your queue…'}</p>
      )}
    </div>
  );
}
