import type { ReactNode } from 'react';
import { Button } from '#ui/controls/buttons.tsx';
import { DraftStatus } from '#workbench/drafts/DraftControls.tsx';
import type { OpenDraft } from '#workbench/drafts/use-draft.ts';
import { readFiles } from '#workbench/program/open-files.ts';
import type { LineMark } from '#workbench/editor/code-view.ts';
import { Editor } from '#workbench/editor/Editor.tsx';
import { OpenFile } from '#workbench/editor/OpenFile.tsx';
import { fileBefore } from './steps/index.ts';

interface CodePanelProps {
  readonly step: number;
  readonly draft: OpenDraft;
  readonly mark: LineMark | undefined;
  readonly onCheck: () => void;
  readonly onEditorFocus: () => void;
  /** Called with true while a file is being read. */
  readonly setOpening: (isOpening: boolean) => void;
  /** Shown directly under the editor. */
  readonly children: ReactNode;
}

/** The reader's file and its earlier versions. */
export function CodePanel({
  step,
  draft,
  mark,
  onCheck,
  onEditorFocus,
  setOpening,
  children,
}: CodePanelProps): ReactNode {
  const { file, store } = draft;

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
          onCheck();
        }}
      >
        <div className="build-file-bar">
          <b translate="no">{file.name}</b>
          <OpenFile onOpen={(chosen) => void openFile(chosen)} />
          {/* Before the first step, our code is only the stub that the editor opens with. */}
          {step > 1 && (
            <Button onClick={() => store.add(`Our code for step ${step}`, fileBefore(step))}>
              Start from our code
            </Button>
          )}
        </div>
        <div>
          <Editor file={file} mark={mark} isSaved={draft.isSaved} onChange={store.edit} onFocus={onEditorFocus} />
          {children}
        </div>
      </section>
      <DraftStatus {...draft} />
    </div>
  );
}
