import { useState, type ReactNode } from 'react';
import { withBase } from '#lib/base-path.ts';
import { Button } from '#ui/controls/buttons.tsx';
import { DraftStatus } from '#workbench/drafts/DraftControls.tsx';
import type { OpenDraft } from '#workbench/drafts/use-draft.ts';
import { Help } from '#practice/exercises/Help.tsx';
import { readFiles } from '#workbench/program/open-files.ts';
import type { LineMark } from '#workbench/editor/code-view.ts';
import { Editor } from '#workbench/editor/Editor.tsx';
import { OpenFile } from '#workbench/editor/OpenFile.tsx';
import { fileBefore, STEPS } from './steps/index.ts';

interface CodePanelProps {
  readonly step: number;
  readonly draft: OpenDraft;
  readonly mark: LineMark | undefined;
  readonly isRunning: boolean;
  readonly onCheck: (which: 'step' | 'all') => void;
  readonly onStop: () => void;
}

/** The reader's file, the buttons that check it, and help. */
export function CodePanel({ step, draft, mark, isRunning, onCheck, onStop }: CodePanelProps): ReactNode {
  const { file, store } = draft;
  const [isOpening, setOpening] = useState(false);
  const { lesson } = STEPS[step - 1]!;

  async function openFile(chosen: readonly File[]): Promise<void> {
    setOpening(true);
    try {
      const { name, source } = (await readFiles(chosen))[0]!;
      store.add(name, { name: /\.[cm]?ts$/.test(name) ? 'queue.ts' : 'queue.js', source });
    } catch (error) {
      store.reportError(error);
    }
    setOpening(false);
  }

  return (
    <div className="build-code">
      <section
        className="build-card"
        aria-label="Your queue"
        onKeyDownCapture={(event) => {
          if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
          event.preventDefault();
          onCheck('step');
        }}
      >
        <div className="build-file-bar">
          <b translate="no">{file.name}</b>
          <OpenFile onOpen={(chosen) => void openFile(chosen)} />
          <Button onClick={() => store.add(`Our code for step ${step}`, fileBefore(step))}>Start from our code</Button>
        </div>
        <Editor file={file} mark={mark} isSaved={draft.isSaved} onChange={store.edit} />
        <div className="build-actions">
          <Button
            main
            disabled={isOpening}
            aria-keyshortcuts="Control+Enter Meta+Enter"
            onClick={() => onCheck('step')}
          >
            Check
          </Button>
          <Button disabled={isOpening} onClick={() => onCheck('all')}>
            Check all steps
          </Button>
          <Button disabled={!isRunning} onClick={onStop}>
            Stop
          </Button>
          <a href={withBase(lesson.url)}>Lesson: {lesson.title}</a>
        </div>
      </section>
      <DraftStatus {...draft} />
      <Help
        key={step}
        task={STEPS[step - 1]!}
        before={fileBefore(step).source}
        action={
          <Button onClick={() => store.add(`Our solution to step ${step}`, fileBefore(step + 1))}>
            Open this solution
          </Button>
        }
      />
    </div>
  );
}
