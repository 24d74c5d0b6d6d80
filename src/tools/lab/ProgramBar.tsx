import { useState, type ReactNode } from 'react';
import { Button, Field } from '#ui/controls/index.ts';
import { useHydrated } from '#ui/use-page.ts';
import { DraftPicker } from '#workbench/drafts/DraftControls.tsx';
import { SCENARIOS } from './share/scenarios.ts';
import { ShareMenu } from './share/ShareMenu.tsx';
import type { WorkspaceState } from './workspace/state.ts';
import type { Workspace } from './workspace/workspace.ts';
import { OpenFile } from '#workbench/editor/OpenFile.tsx';

/** Names of files in `examples/`, by the heading they appear under. */
export type ExampleGroups = Readonly<Record<string, readonly string[]>>;

interface ProgramBarProps {
  readonly workspace: Workspace;
  readonly state: WorkspaceState;
  readonly examples: ExampleGroups;
}

/** Opens and shares programs. */
export function ProgramBar({ workspace, state, examples }: ProgramBarProps): ReactNode {
  const { spec, example } = state;
  const isHydrated = useHydrated();
  const [showsDrafts, setShowsDrafts] = useState(false);

  return (
    <div className="lab-program-bar">
      <Field label="Examples">
        <select
          value={example ?? ''}
          disabled={!isHydrated}
          onChange={(event) => workspace.openExample(event.currentTarget.value)}
        >
          <option value="" disabled>
            Choose an example
          </option>
          <optgroup label="Scenarios">
            {Object.entries(SCENARIOS).map(([name, { title }]) => (
              <option key={name} value={name}>
                {title}
              </option>
            ))}
          </optgroup>
          {Object.entries(examples).map(([label, names]) => (
            <optgroup key={label} label={label}>
              {names.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </optgroup>
          ))}
        </select>
      </Field>
      <OpenFile multiple onOpen={(files) => workspace.openFiles(files)} />
      <ShareMenu spec={spec} generation={state.generation} onError={workspace.reportError} />
      <Button data-quiet data-early-press aria-expanded={showsDrafts} onClick={() => setShowsDrafts(!showsDrafts)}>
        Drafts
      </Button>
      {showsDrafts && (
        <div className="lab-row">
          <DraftPicker noun="draft" session={workspace} state={state} />
          <Button onClick={() => workspace.createProgram()}>New program</Button>
        </div>
      )}
    </div>
  );
}
