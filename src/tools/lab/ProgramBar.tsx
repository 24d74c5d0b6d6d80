import { useState, type ReactNode } from 'react';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { Button, Field, Menu } from '#ui/controls/index.ts';
import { download } from '#ui/download.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { useHydrated } from '#ui/use-page.ts';
import { DraftPicker } from '#workbench/drafts/DraftControls.tsx';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { encodeLink } from './share/link.ts';
import { SCENARIOS } from './share/scenarios.ts';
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

  function createLink(): Promise<string> {
    const link = encodeLink(spec).then((text) => `${location.origin}${location.pathname}#${text}`);
    link.catch(workspace.reportError);
    return link;
  }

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
      <Menu label="Share">
        <CopyText what="link" text={createLink} />
        {spec.files.map((file) => (
          <Button key={file.name} onClick={(event) => downloadFile(file, spec.files, event.currentTarget)}>
            Download {file.name}
          </Button>
        ))}
        <p className="control-label">
          To use a real Redis server, install bullmq and ioredis, then start each downloaded file with Node.
        </p>
      </Menu>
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

function downloadFile(file: ProgramFile, tabs: readonly ProgramFile[], button: Element): void {
  void fetchCode(
    button,
    () => import('#workbench/program/node-file.ts'),
    ({ toNodeFile }) => {
      const { name, source } = toNodeFile(file, tabs);
      download(name, source, 'application/octet-stream');
    },
  );
}
