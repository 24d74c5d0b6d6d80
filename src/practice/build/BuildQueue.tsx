import { useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { markStepPassed } from '#progress/build-steps.ts';
import { updateProgress } from '#progress/progress-store.ts';
import { Help } from '#practice/exercises/Help.tsx';
import { Button } from '#ui/controls/buttons.tsx';
import type { CheckRequest, Replay, Report } from '#engine/checker/index.ts';
import { useDraft } from '#workbench/drafts/use-draft.ts';
import { askSandbox } from '#workbench/sandbox/client.ts';
import type { LineMark } from '#workbench/editor/code-view.ts';
import { useRun, type Task as SandboxTask } from '#workbench/sandbox/use-run.ts';
import { CheckBar } from './CheckBar.tsx';
import { CodePanel } from './CodePanel.tsx';
import { Ending } from './ending/Ending.tsx';
import { Onward } from './Onward.tsx';
import { ReaderScene } from './scene/ReaderScene.tsx';
import { StepList } from './StepList.tsx';
import { fileBefore, STEPS } from './steps/index.ts';
import { Task } from './StepText.tsx';
import { ENDING, useSteps } from './use-steps.ts';
import { loadPlayer, Verdict, type CheckRun } from './Verdict.tsx';
import '#workbench/exercise.css';
import '#workbench/editor/editor.css';
import './build-queue.css';

const CHECK: SandboxTask<CheckRequest, Report> = {
  run: (request, options) => askSandbox('report', request, options),
  preload: loadPlayer,
};

interface BuildQueueProps {
  /** A picture of what each step asks for, rendered at build time. */
  readonly stills?: ReactNode;
  /** The part of the ending that does not depend on the reader's code. */
  readonly children: ReactNode;
}

export function BuildQueue({ stills, children }: BuildQueueProps): ReactNode {
  const { current, passed, select } = useSteps();
  const draft = useDraft('build', fileBefore(1));
  const run = useRun(CHECK);
  const heading = useRef<HTMLHeadingElement>(null);
  const lastFailure = useRef<Replay>(undefined);
  const [playhead, setPlayhead] = useState<LineMark>();
  const [isOpening, setOpening] = useState(false);
  const { file, store } = draft;
  const isStale = run.input !== undefined && run.input.file.source !== file.source && run.state !== 'running';
  const fault = run.result?.failure?.mark;

  async function check(which: 'step' | 'all'): Promise<void> {
    const lastStep = which === 'all' ? STEPS.length : current;
    const report = await run.start({ file, lastStep, replay: lastFailure.current });
    if (!report) return;
    lastFailure.current = report.failure && (report.failure.replay ?? lastFailure.current);
    // A reader who starts from our code has not earned the steps before it.
    const earned = STEPS.slice(which === 'all' ? 0 : current - 1, report.stepsPassed);
    if (earned.length > 0)
      updateProgress((progress) => earned.reduce((sum, { name }) => markStepPassed(sum, name), progress));
    if (which === 'all') select(report.failure?.step || STEPS.length);
  }
  function goTo(step: number): void {
    flushSync(() => select(step));
    heading.current?.focus();
  }

  // Another step's result would be misread as this one's.
  const isForThisStep = run.input?.lastStep === current || run.state === 'running' || isAllSteps(run, current);
  // A pass says nothing about changed code, but what went wrong is still useful while the reader is fixing it.
  const isWithdrawn = isStale && !run.result?.failure;
  const shown: CheckRun = isForThisStep ? { ...run, ...(isWithdrawn && NO_OUTCOME) } : { ...run, ...NO_RUN };
  const { failure, stepsPassed } = shown.result ?? {};
  const hasPassed = shown.result !== undefined && !failure;
  // A file that cannot be loaded has nothing to play.
  const playedStep = failure ? failure.replay && failure.step : stepsPassed;
  const hasFailed = failure !== undefined || shown.errors.length > 0;
  const scene = playedStep ? (
    <ReaderScene file={run.input!.file} step={playedStep} replay={failure?.replay} />
  ) : (
    <div hidden={hasFailed} style={{ [`--still-${current}`]: 'block' }}>
      {stills}
    </div>
  );
  return (
    <div className="build not-content" data-steps-passed={isStale ? undefined : countStepsPassed(run)}>
      <div className="build-nav">
        <StepList current={current} passed={passed} onSelect={select} />
        <div className="build-onward">
          <Onward
            after={Math.min(current, STEPS.length)}
            label={current === ENDING || passed.includes(current) ? 'Continue with' : 'Skip to'}
            onSelect={goTo}
          />
        </div>
      </div>
      {current !== ENDING && (
        <div className="build-workspace">
          <Task ref={heading} step={STEPS[current - 1]!} />
          <CodePanel
            step={current}
            draft={draft}
            mark={
              isStale || !isForThisStep ? undefined : (playhead ?? (fault && { line: fault.line, note: fault.text }))
            }
            onCheck={() => void check('step')}
            onEditorFocus={run.prepare}
            setOpening={setOpening}
          >
            <CheckBar run={run} hasPassed={hasPassed} disabled={isOpening} onCheck={(which) => void check(which)} />
          </CodePanel>
          <div className="build-result">
            <Verdict run={shown} isStale={isStale && isForThisStep} onMark={setPlayhead} onNext={goTo}>
              {scene}
            </Verdict>
            <Help
              key={current}
              task={STEPS[current - 1]!}
              before={fileBefore(current).source}
              action={
                <Button onClick={() => store.add(`Our solution to step ${current}`, fileBefore(current + 1))}>
                  Open this solution
                </Button>
              }
            />
          </div>
        </div>
      )}
      <div className="build-ending" hidden={current !== ENDING}>
        {current === ENDING && <Ending ref={heading} file={file} />}
        {children}
      </div>
    </div>
  );
}

const NO_OUTCOME = { errors: [], result: undefined } as const;
const NO_RUN = { ...NO_OUTCOME, state: 'idle', input: undefined } as const;

/** Whether the run checked every step and stopped at this one, or could not finish. */
function isAllSteps({ input, result }: CheckRun, step: number): boolean {
  return input?.lastStep === STEPS.length && (!result || result.failure?.step === step);
}

/** Undefined until a check of all the steps has ended. */
function countStepsPassed({ state, input, result, progress }: CheckRun): number | undefined {
  if (input?.lastStep !== STEPS.length) return undefined;
  return state === 'error' ? Math.max(progress - 1, 0) : result?.stepsPassed;
}
