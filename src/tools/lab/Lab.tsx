import { useEffect, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { Workspace } from './workspace/workspace.ts';
import { ProgramBar, type ExampleGroups } from './ProgramBar.tsx';
import { ProgramPanel } from './ProgramPanel.tsx';
import '#workbench/console.css';
import '#workbench/editor/editor.css';
import '#workbench/timeline/timeline.css';
import './lab.css';

export function Lab({ examples }: { readonly examples: ExampleGroups }): ReactNode {
  const [workspace] = useState(() => new Workspace());
  const state = useSyncExternalStore(workspace.subscribe, workspace.getState, workspace.getState);
  useEffect(() => workspace.connect(), [workspace]);
  const { notice } = state;
  const message = useRef<HTMLParagraphElement>(null);

  function undo(): void {
    notice?.undo?.();
    message.current?.focus();
  }

  return (
    <div className="lab-page not-content" translate="no">
      <ProgramBar workspace={workspace} state={state} examples={examples} />
      <div className="lab-notice" data-problem={notice?.isProblem}>
        <p ref={message} role="status" tabIndex={-1}>
          {notice ? (
            <b>{notice.text}</b>
          ) : (
            'Each tab is a process, unless another tab imports it. Your edits are saved in this browser.'
          )}
        </p>
        {notice?.undo && <Button onClick={undo}>Undo</Button>}
      </div>
      <ProgramPanel key={state.generation} state={state} workspace={workspace} />
    </div>
  );
}
