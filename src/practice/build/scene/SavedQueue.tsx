import { STEP_COUNT, type Demo, type Report } from '#engine/checker/index.ts';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { Prose } from '#ui/Prose.tsx';
import { findLastDraft } from '#workbench/drafts/store.ts';
import { askSandbox } from '#workbench/sandbox/client.ts';
import { useRun, type Task } from '#workbench/sandbox/use-run.ts';
import { useEffect, type ReactNode } from 'react';
import { Scene } from './Scene.tsx';
import { hidesFailure, tellStory } from './story.ts';

/**
 * Checks a queue, because it may have changed since it passed, and records the last step that it passes. If it passes
 * none, this records the case that failed.
 */
const CHECK_AND_RECORD: Task<ProgramFile, Report & { readonly demo?: Demo }> = {
  async run(file, options) {
    const report = await askSandbox('report', { file, lastStep: STEP_COUNT }, options);
    const { stepsPassed, failure } = report;
    if (stepsPassed === 0 && !failure?.replay) return report;
    const request = stepsPassed > 0 ? { file, step: stepsPassed } : { file, step: 1, replay: failure?.replay };
    const demo = await askSandbox('demo', request, options);
    return hidesFailure(tellStory(demo)) ? report : { ...report, demo };
  },
};

/** The queue that the reader last had open, at work. Without one, it shows ours. */
export function SavedQueue({ ours }: { readonly ours: Demo }): ReactNode {
  const { start, input, result, errors } = useRun(CHECK_AND_RECORD);
  useEffect(() => {
    const file = findLastDraft('build')?.spec.files[0];
    if (file) void start(file);
  }, [start]);
  if (!input) return <Scene demo={ours} isOurs title="What you will build: a queue that survives a crash" />;
  if (!result) return <p className="scene-placeholder">{errors[0]?.message ?? 'Checking and running your queue…'}</p>;
  const { demo, stepsPassed, failure } = result;
  const title = `Your queue, which passes ${stepsPassed} of ${STEP_COUNT} steps`;
  if (demo)
    return <Scene demo={demo} title={failure && stepsPassed > 0 ? `${title}, running step ${stepsPassed}` : title} />;
  return (
    <div className="scene-placeholder">
      <p>
        <Prose text={`Your queue doesn’t pass step 1 yet. ${failure?.message ?? ''}`} />
      </p>
    </div>
  );
}
