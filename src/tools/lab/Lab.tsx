import { useEffect, useState, useSyncExternalStore, type ReactNode } from 'react';
import { DraftNotice } from '#workbench/drafts/DraftControls.tsx';
import { Workspace } from './workspace/workspace.ts';
import { ProgramBar, type ExampleGroups } from './ProgramBar.tsx';
import { ProgramPanel } from './ProgramPanel.tsx';
import '#workbench/console.css';
import '#workbench/editor/editor.css';
import './lab.css';

export function Lab({ examples }: { readonly examples: ExampleGroups }): ReactNode {
  const [workspace] = useState(() => new Workspace());
  const state = useSyncExternalStore(workspace.subscribe, workspace.getState, workspace.getState);
  useEffect(() => workspace.connect(), [workspace]);

  return (
    <div className="lab-page not-content" translate="no">
      <ProgramBar workspace={workspace} state={state} examples={examples} />
      <DraftNotice notice={state.notice}>
        Each tab is a process, unless another tab imports it. Your edits are saved in this browser.
      </DraftNotice>
      <ProgramPanel key={state.generation} state={state} workspace={workspace} />
    </div>
  );
}
