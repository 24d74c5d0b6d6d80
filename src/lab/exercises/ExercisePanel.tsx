import { useMemo, useState, type ReactNode } from 'react';
import { withoutBase } from '#base-path.ts';
import { markSolved } from '#reader/exercises.ts';
import { updateProgress } from '#reader/progress-store.ts';
import { Button } from '#ui/controls/buttons.tsx';
import { Prose } from '#ui/Prose.tsx';
import { Console } from '../ui/Console.tsx';
import { Editor } from '../ui/Editor.tsx';
import { RunView } from '../ui/timeline/RunView.tsx';
import { EXERCISES } from './catalogue.ts';
import type { Exercise, Finding } from './exercise.ts';
import { useCheck } from './use-check.ts';
import { useDraft } from './use-draft.ts';

/** An opened exercise: the editor, the verdict, help, and the run that was judged. */
export function ExercisePanel({ name }: { readonly name: string }): ReactNode {
  const exercise = EXERCISES.get(name)!;
  const { starter, harness } = exercise;
  const { source, isSaved, setSource } = useDraft(name, starter.source);
  const [discarded, setDiscarded] = useState<string>();
  const { state, status, verdict, start, stop } = useCheck(exercise, () =>
    updateProgress((progress) => markSolved(progress, withoutBase(window.location.pathname), name)),
  );
  const isUnchanged = source === starter.source;
  const canUndoReset = isUnchanged && discarded !== undefined;
  const error = verdict?.result.errors.find(({ process }) => process !== harness.name);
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

  function toggleReset(): void {
    setSource(canUndoReset ? discarded : starter.source);
    setDiscarded(canUndoReset ? undefined : source);
  }

  return (
    <div className="exercise-panel" data-lab-state={state}>
      <Editor file={{ name: starter.name, source }} onChange={setSource} errorLine={error?.line} />
      {!isSaved && <p role="alert">This browser could not save your draft. Copy your code before you leave.</p>}
      <div className="exercise-actions">
        <Button main disabled={state === 'running'} onClick={() => void start(source)}>
          Check
        </Button>
        <Button disabled={state !== 'running'} onClick={stop}>
          Stop
        </Button>
        <Button disabled={isUnchanged && !canUndoReset} onClick={toggleReset}>
          {canUndoReset ? 'Undo reset' : 'Reset code'}
        </Button>
      </div>
      <div className="exercise-verdict" role="status" aria-label="Result" data-passed={verdict?.passed}>
        <p>{status || 'Edit the code, or press Check first to see it go wrong.'}</p>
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
