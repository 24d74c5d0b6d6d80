import { useMemo, useState, type ReactNode } from 'react';
import { withoutBase } from '#base-path.ts';
import { markSolved } from '#reader/exercises.ts';
import { updateProgress } from '#reader/progress-store.ts';
import { Button } from '#ui/controls/buttons.tsx';
import { Prose } from '#ui/Prose.tsx';
import { DraftStatus } from '../drafts/DraftStatus.tsx';
import { useDraft } from '../drafts/use-draft.ts';
import { runInSandbox } from '../sandbox/client.ts';
import { Console } from '../ui/Console.tsx';
import { Editor } from '../ui/Editor.tsx';
import { RunView } from '../ui/timeline/RunView.tsx';
import { useRun, type Run, type Task } from '../ui/use-run.ts';
import { checkExercise, SEEDS, type Verdict } from './check.ts';
import type { Exercise, Finding } from './exercise.ts';

interface Attempt {
  readonly exercise: Exercise;
  readonly source: string;
}

const CHECK: Task<Attempt, Verdict> = {
  run: ({ exercise, source }, { signal, onProgress }) =>
    checkExercise(exercise, source, (spec) => {
      onProgress?.(SEEDS.indexOf(spec.seed));
      return runInSandbox(spec, { signal });
    }),
  getErrors: ({ result }) => result.errors,
};

interface ExercisePanelProps {
  /** Progress and the draft are stored under this name. */
  readonly name: string;
  readonly exercise: Exercise;
}

/** An opened exercise: the editor, the verdict, help, and the run that was judged. */
export function ExercisePanel({ name, exercise }: ExercisePanelProps): ReactNode {
  const { starter, harness } = exercise;
  const draft = useDraft(`exercise/${name}`, starter);
  const { source } = draft.file;
  const [discarded, setDiscarded] = useState<string>();
  const run = useRun(CHECK);
  const { state, result: verdict } = run;
  const isUnchanged = source === starter.source;
  const canUndoReset = isUnchanged && discarded !== undefined;
  const errorLine = verdict?.result.errors.find(({ process }) => process !== harness.name)?.line;
  // Typing should not redraw the timeline.
  const output = useMemo(
    () =>
      verdict && (
        <>
          <Console lines={verdict.result.lines} errors={verdict.result.errors} />
          <RunView spec={verdict.spec} result={verdict.result} />
        </>
      ),
    [verdict],
  );

  async function check(): Promise<void> {
    const outcome = await run.start({ exercise, source });
    if (outcome?.passed) updateProgress((progress) => markSolved(progress, withoutBase(location.pathname), name));
  }
  function toggleReset(): void {
    draft.store.edit(canUndoReset ? discarded : starter.source);
    setDiscarded(canUndoReset ? undefined : source);
  }

  return (
    <div className="exercise-panel" data-lab-state={state}>
      <Editor
        file={draft.file}
        onChange={draft.store.edit}
        mark={errorLine === undefined ? undefined : { line: errorLine }}
      />
      <DraftStatus {...draft} />
      <div className="exercise-actions">
        <Button main disabled={state === 'running'} onClick={() => void check()}>
          Check
        </Button>
        <Button disabled={state !== 'running'} onClick={run.stop}>
          Stop
        </Button>
        <Button disabled={isUnchanged && !canUndoReset} onClick={toggleReset}>
          {canUndoReset ? 'Undo reset' : 'Reset code'}
        </Button>
      </div>
      <div className="exercise-verdict" role="status" aria-label="Result" data-passed={verdict?.passed}>
        <p>{describeCheck(run)}</p>
        {verdict && <Findings findings={verdict.findings} />}
        {verdict?.passed && (
          <div className="exercise-explanation">
            <Prose text={exercise.explanation} />
          </div>
        )}
      </div>
      <Help exercise={exercise} />
      {output}
    </div>
  );
}

function describeCheck({ state, input, progress, errors, result }: Run<Attempt, Verdict>): string {
  if (state === 'running') return `Checking run ${progress + 1} of ${SEEDS.length}…`;
  if (result?.passed) return `Solved. Your fix passed all ${SEEDS.length} runs. In the last one:`;
  if (result) return `Not fixed yet. In run ${SEEDS.indexOf(result.spec.seed) + 1} of ${SEEDS.length}:`;
  return errors[0]?.message ?? (input ? 'Stopped.' : 'Edit the code, or press Check first to see it go wrong.');
}

function Findings({ findings }: { readonly findings: readonly Finding[] }): ReactNode {
  return (
    <ul>
      {findings.map(({ passed, text }) => (
        <li key={text}>
          <span role="img" aria-label={passed ? 'Passed:' : 'Failed:'} data-passed={passed}>
            {passed ? '✓' : '✗'}
          </span>
          <span>
            <Prose text={text} />
          </span>
        </li>
      ))}
    </ul>
  );
}

function Help({
  exercise: { hints, explanation, solution, starter, harness },
}: {
  readonly exercise: Exercise;
}): ReactNode {
  const original = new Set(starter.source.split(/^/m));
  return (
    <div className="exercise-help">
      {hints.map((hint, index) => (
        <details key={hint}>
          <summary>Hint {index + 1}</summary>
          <p>
            <Prose text={hint} />
          </p>
        </details>
      ))}
      <details>
        <summary>Solution</summary>
        <p>
          <Prose text={explanation} />
        </p>
        <pre translate="no">
          {solution.split(/^/m).map((line) => (original.has(line) ? line : <ins key={line}>{line}</ins>))}
        </pre>
      </details>
      <details>
        <summary>How your code is tested</summary>
        <p>
          <code>{harness.name}</code> runs alongside your code, with a different random seed each time.
        </p>
        <pre translate="no">{harness.source}</pre>
      </details>
    </div>
  );
}
