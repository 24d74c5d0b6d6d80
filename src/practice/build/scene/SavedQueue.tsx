import type { Demo, Report } from '#engine/checker/index.ts';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { findLastDraft } from '#workbench/drafts/store.ts';
import { askSandbox } from '#workbench/sandbox/client.ts';
import { useRun, type Task } from '#workbench/sandbox/use-run.ts';
import { useEffect, type ReactNode } from 'react';
import { Scene } from './Scene.tsx';

const LAST_STEP = 6;

/** Checks a queue, because it may have changed since it passed, and records the last step that it passes. */
const CHECK_AND_RECORD: Task<ProgramFile, Report & { readonly demo: Demo }> = {
  async run(file, options) {
    const report = await askSandbox('report', { file, lastStep: LAST_STEP }, options);
    return { ...report, demo: await askSandbox('demo', { file, step: Math.max(report.stepsPassed, 1) }, options) };
  },
};

/** The queue that the reader last had open, at work. Without one, it shows ours. */
export function SavedQueue({ ours }: { readonly ours: Demo }): ReactNode {
  const { start, input, result, errors } = useRun(CHECK_AND_RECORD);
  useEffect(() => {
    const file = findLastDraft('build')?.spec.files[0];
    if (file) void start(file);
  }, [start]);
  if (!input) return <Scene demo={ours} title="What you will build: a queue that survives a crash" />;
  if (!result) return <p className="scene-placeholder">{errors[0]?.message ?? 'Checking and running your queue…'}</p>;
  const { demo, stepsPassed } = result;
  return (
    <Scene
      demo={demo}
      title={`Your queue, which passes ${stepsPassed} of ${LAST_STEP} steps`}
      hasFailed={stepsPassed === 0}
    />
  );
}
