import { useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '#ui/controls/index.ts';
import {
  LIMITS,
  validateSpec,
  type Fault,
  type ProgramFile,
  type RunError,
  type RunSpec,
} from '#engine/runtime/index.ts';
import { withFiles } from '#workbench/program/edit-spec.ts';
import type { WorkspaceState } from './workspace/state.ts';
import type { Workspace } from './workspace/workspace.ts';
import { CompletionOffer } from './CompletionOffer.tsx';
import { Editor, type EditorHandle } from '#workbench/editor/Editor.tsx';
import { FaultList } from './FaultList.tsx';
import { ProcessTabs } from './ProcessTabs.tsx';
import { loadViews, Results } from './Results.tsx';
import { Settings } from './Settings.tsx';
import { SpanField } from '#workbench/program/SpanField.tsx';
import { RUN_PROGRAM, useRun } from '#workbench/sandbox/use-run.ts';

const RUN = { ...RUN_PROGRAM, preload: loadViews };

interface ProgramPanelProps {
  readonly state: WorkspaceState;
  readonly workspace: Workspace;
}

/** Edits and runs one program. */
export function ProgramPanel({ state, workspace }: ProgramPanelProps): ReactNode {
  const { spec, isOpening } = state;
  const { save } = workspace;
  const run = useRun(RUN);
  const editor = useRef<EditorHandle>(null);
  const [tab, setTab] = useState(0);
  const selected = Math.min(tab, spec.files.length - 1);
  const file = spec.files[selected]!;
  const isUnchanged = run.input?.files.some(({ source }) => source === file.source);
  const errorLine = isUnchanged ? run.errors.find(({ process }) => process === file.name)?.line : undefined;

  function start(next: RunSpec): void {
    save(next);
    void run.start(next);
  }
  function startOnShortcut(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || isOpening) return;
    event.preventDefault();
    start(spec);
  }
  function addFault(fault: Fault): void {
    try {
      start(validateSpec({ ...spec, faults: [...spec.faults, fault] }));
    } catch (error) {
      workspace.reportError(error);
    }
  }
  function runFor(duration: number): void {
    start({ ...spec, duration: Math.min(Math.ceil(duration), LIMITS.duration) });
  }
  function complete(files: readonly ProgramFile[]): void {
    const isChanged = files.map(({ source }, index) => source !== spec.files[index]?.source);
    if (!isChanged[selected]) setTab(isChanged.indexOf(true));
    workspace.keepVersion();
    start(withFiles(spec, files));
  }
  function undoCompletion(files: readonly ProgramFile[]): void {
    workspace.keepVersion();
    save(withFiles(spec, files));
  }
  function goToError({ process, line = 1 }: RunError): void {
    const index = spec.files.findIndex(({ name }) => name === process);
    if (index === -1) return;
    flushSync(() => setTab(index));
    editor.current?.goToLine(line);
  }

  return (
    <div className="lab-bench" aria-busy={isOpening} data-lab-state={run.state} onKeyDownCapture={startOnShortcut}>
      <section aria-label="Program">
        <ProcessTabs
          spec={spec}
          selected={selected}
          onChange={save}
          onSelect={setTab}
          onRemove={workspace.removeProcess}
        >
          <Editor
            ref={editor}
            file={file}
            mark={errorLine === undefined ? undefined : { line: errorLine }}
            isSaved={state.isSaved}
            onFocus={run.prepare}
            onChange={(source, details) => workspace.editSource(file.name, source, details)}
          />
        </ProcessTabs>
        <FaultList spec={spec} onChange={save} />
      </section>
      <section aria-label="Results">
        <div className="lab-run-bar">
          <Button
            main
            disabled={isOpening}
            // If a program failed to open, this would run a different one.
            data-early-press={!state.notice?.isProblem || undefined}
            aria-keyshortcuts="Control+Enter Meta+Enter"
            onFocus={run.prepare}
            onPointerEnter={run.prepare}
            onClick={() => start(spec)}
          >
            Run
          </Button>
          <Button data-early-press disabled={run.state !== 'running'} onClick={run.stop}>
            Stop
          </Button>
          <SpanField
            label="Duration"
            min={1}
            value={spec.duration}
            onChange={(duration) => save({ ...spec, duration })}
          />
          <Settings spec={spec} onChange={save} />
        </div>
        <CompletionOffer
          title={state.title}
          files={spec.files}
          isActive={state.isTouched && state.example === undefined && run.state !== 'running'}
          onComplete={complete}
          onUndo={undoCompletion}
        />
        <Results
          run={run}
          isStale={run.input !== spec}
          onAddFault={addFault}
          onSelectError={goToError}
          onRunFor={runFor}
          onRetry={() => start(spec)}
        />
      </section>
    </div>
  );
}
