import { useEffect, useMemo, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import { withoutBase } from '#lib/base-path.ts';
import { isSolved, markSolved } from '#progress/exercises.ts';
import { getProgress, updateProgress, watchProgress } from '#progress/progress-store.ts';
import { CodeLines } from '#ui/CodeLines.tsx';
import { Button } from '#ui/controls/buttons.tsx';
import { Prose } from '#ui/Prose.tsx';
import { DraftStatus } from '#workbench/drafts/DraftControls.tsx';
import { useDraft } from '#workbench/drafts/use-draft.ts';
import { formatDayAndTime } from '#lib/time.ts';
import { DEFAULT_SETTINGS } from '#engine/runtime/index.ts';
import { askSandbox, runInSandbox } from '#workbench/sandbox/client.ts';
import { Console } from '#workbench/Console.tsx';
import type { LineMark } from '#workbench/editor/code-view.ts';
import { Editor } from '#workbench/editor/Editor.tsx';
import { OpenFile } from '#workbench/editor/OpenFile.tsx';
import { readFiles } from '#workbench/program/open-files.ts';
import { StaleNote } from '#workbench/StaleNote.tsx';
import type { Focus } from '#workbench/timeline/focus.ts';
import { RunView } from '#workbench/timeline/RunView.tsx';
import { useRun, type Run, type Task } from '#workbench/sandbox/use-run.ts';
import { checkExercise, type Verdict } from './check.ts';
import type { Exercise } from './exercise.ts';
import { Findings } from './Findings.tsx';
import { Help } from './Help.tsx';

interface Attempt {
  readonly exercise: Exercise;
  readonly source: string;
}

/** A check's progress is the index of its trial, or this. */
const SEARCHING = -1;

const CHECK: Task<Attempt, Verdict> = {
  run: ({ exercise, source }, { signal, onProgress }) =>
    checkExercise(
      exercise,
      source,
      (spec, trial) => {
        onProgress?.(trial);
        return runInSandbox(spec, { signal });
      },
      (file) => {
        onProgress?.(SEARCHING);
        return askSandbox('race', file, { signal });
      },
    ),
  getErrors: ({ result }) => result.errors,
  sandboxes: 3,
};

interface ExplainedVerdict extends Verdict {
  readonly mark?: LineMark;
  readonly focus?: Focus;
}

interface ExercisePanelProps {
  /** Progress and the draft are stored under this name. */
  readonly name: string;
  readonly exercise: Exercise;
  readonly canOpenFile?: boolean;
  /** Adds detail to a verdict before it is shown. */
  readonly explain?: (verdict: Verdict) => ExplainedVerdict;
}

/** An opened exercise: the editor, the verdict, help, and the run that was judged. */
export function ExercisePanel({ name, exercise, canOpenFile, explain }: ExercisePanelProps): ReactNode {
  const { starter, harness, replicas = [starter.name] } = exercise;
  const draft = useDraft(`exercise/${name}`, starter);
  const { source } = draft.file;
  const run = useRun(CHECK);
  const { state, result } = run;
  const verdict = useMemo<ExplainedVerdict | undefined>(
    () => (result && explain ? explain(result) : result),
    [result, explain],
  );
  const [isOpening, setOpening] = useState(false);
  const hasSolved = useSyncExternalStore(
    watchProgress,
    () => isSolved(getProgress(), name),
    () => false,
  );
  const isStale = run.input !== undefined && run.input.source !== source && state !== 'running';
  const current = isStale ? undefined : verdict;
  // What went wrong is still useful while the reader is fixing it.
  const report = isStale && verdict?.passed ? undefined : verdict;
  const errorLine = current?.result.errors.find(({ process = '' }) => replicas.includes(process))?.line;
  const verdictBox = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const box = verdictBox.current!;
    // Show the rest of a verdict that begins on screen. A reader who has scrolled away is left alone.
    const { top } = box.getBoundingClientRect();
    if (verdict && top > 0 && top < innerHeight) box.scrollIntoView({ block: 'nearest' });
  }, [verdict]);
  // Typing should not redraw the timeline.
  const output = useMemo(
    () =>
      verdict && (
        <>
          <Console lines={verdict.result.lines} errors={verdict.result.errors} />
          <RunView spec={verdict.spec} result={verdict.result} focus={verdict.focus} />
        </>
      ),
    [verdict],
  );

  async function openFile(chosen: readonly File[]): Promise<void> {
    setOpening(true);
    try {
      const file = (await readFiles(chosen))[0]!;
      draft.store.add(file.name, { ...starter, source: file.source });
    } catch (error) {
      draft.store.reportError(error);
    }
    setOpening(false);
  }

  async function check(): Promise<void> {
    const outcome = await run.start({ exercise, source });
    if (outcome?.passed) updateProgress((progress) => markSolved(progress, withoutBase(location.pathname), name));
  }

  return (
    <div className="exercise-panel" data-lab-state={state}>
      <Editor
        file={draft.file}
        isSaved={draft.isSaved}
        onChange={draft.store.edit}
        onFocus={run.prepare}
        mark={errorLine === undefined ? current?.mark : { line: errorLine }}
      />
      <div>
        <div className="exercise-actions">
          <Button
            main
            data-early-press
            disabled={state === 'running' || isOpening}
            onFocus={run.prepare}
            onPointerEnter={run.prepare}
            onClick={() => void check()}
          >
            Check
          </Button>
          <Button disabled={state !== 'running'} onClick={run.stop}>
            Stop
          </Button>
          <Button disabled={source === starter.source} onClick={draft.store.reset}>
            Reset code
          </Button>
          {canOpenFile && <OpenFile onOpen={(chosen) => void openFile(chosen)} />}
        </div>
        <DraftStatus {...draft} />
      </div>
      <div
        ref={verdictBox}
        className="exercise-verdict"
        role="status"
        aria-label="Result"
        data-passed={current?.passed}
      >
        {isStale ? (
          <StaleNote button="Check" hasFailure={report !== undefined} />
        ) : (
          <p>{describeCheck(exercise, run)}</p>
        )}
        {report && <Findings findings={report.findings} />}
        {report?.race && (
          <>
            <p>When we tried other orders of the pollers’ commands:</p>
            <Findings findings={[report.race]} />
          </>
        )}
        {current?.passed && (
          <div>
            <strong>What we tried:</strong> <Prose text={exercise.coverage} />
          </div>
        )}
      </div>
      {hasSolved && (
        <p>
          <strong>Why our fix works:</strong> <Prose text={exercise.explanation} />
        </p>
      )}
      <Help task={exercise} before={starter.source}>
        <details>
          <summary>How your code is tested</summary>
          <p>
            <code>{harness.name}</code> runs alongside your code and reports what happened.
            {exercise.hasRaceSearch &&
              ' We then run two copies of your code many more times, changing the order in which their commands reach Redis.'}
          </p>
          <pre translate="no">
            <CodeLines source={harness.source} />
          </pre>
        </details>
      </Help>
      {verdict && (
        <p className="exercise-output-title">
          <strong>Output of {isStale ? 'your earlier code' : 'this run'}.</strong>{' '}
          {describeTimes(verdict.spec.startTime)}
        </p>
      )}
      {output}
    </div>
  );
}

/** Findings give clock times when an exercise sets its own start, so the reader needs that start to compare them. */
function describeTimes(startTime: number): string {
  const start = startTime === DEFAULT_SETTINGS.startTime ? '' : ` (${formatDayAndTime(startTime)} UTC)`;
  return `Each line shows the time elapsed since the run began${start}.`;
}

function describeCheck(
  { trials }: Exercise,
  { state, input, progress, errors, result }: Run<Attempt, Verdict>,
): string {
  const nameTrial = (index: number): string =>
    [`run ${index + 1} of ${trials.length}`, trials[index]?.conditions].filter(Boolean).join(', ');
  if (state === 'running') return progress === SEARCHING ? 'Searching for a race…' : `Checking ${nameTrial(progress)}…`;
  if (result?.passed) return `Solved. Your fix passed all ${trials.length} runs. In the last one:`;
  if (result?.findings.every(({ passed }) => passed))
    return `Not fixed yet. Your fix passed all ${trials.length} runs, but not the search that follows them. In the last run:`;
  if (result) return `Not fixed yet. In ${nameTrial(result.trial)}:`;
  return errors[0]?.message ?? (input ? 'Stopped.' : 'Edit the code, or press Check first to see it go wrong.');
}
